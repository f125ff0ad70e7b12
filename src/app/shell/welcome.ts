import type { SessionState } from '../../run/state/types.ts';

/** Whether the line of a first visit fits this run: a sheet, a lesson and a capture have no use for its advice. */
export function showsWelcome({ info, lesson }: SessionState): boolean {
  return !info.fixed && !info.scenario.runs && !info.scenario.source?.document['parts'] && !lesson;
}
