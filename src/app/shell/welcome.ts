import type { SessionState } from '../../run/state/types.ts';

/** Whether the line of a first visit fits this run: a blank sheet, a story and a capture have no use for its advice. */
export function showsWelcome({ info, story }: SessionState): boolean {
  return !info.fixed && !info.scenario.runs && !story;
}
