/** The health states of a run, or of one group of its clients or consumers, from worst to best. */
export const workStates = ['stalled', 'failing', 'falling-behind', 'healthy', 'idle'] as const;
export type WorkState = (typeof workStates)[number];

/** Whether a state shows no problem: healthy or idle. */
export function isWell(state: WorkState): boolean {
  return state === 'healthy' || state === 'idle';
}

/** So much pending work is worth a word beside "Healthy", if little is being done. */
export const BACKLOG_MIN = 5;
