/** The health states of a group's work, or a run's; the worst first. */
export const workStates = ['stalled', 'failing', 'falling-behind', 'healthy', 'idle'] as const;
export type WorkState = (typeof workStates)[number];

/** Whether a state shows no problem: healthy or idle. */
export function isWell(state: WorkState): boolean {
  return state === 'healthy' || state === 'idle';
}
