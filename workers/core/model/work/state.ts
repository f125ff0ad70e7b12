/** How a group's work, or a run's, is going; the worst first. */
export const workStates = ['stalled', 'failing', 'falling-behind', 'healthy', 'idle'] as const;
export type WorkState = (typeof workStates)[number];

/** Whether nobody is known to suffer. */
export function isWell(state: WorkState): boolean {
  return state === 'healthy' || state === 'idle';
}
