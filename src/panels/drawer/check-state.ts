import type { Check } from '../../../workers/service/contract.ts';
import { isOffAt } from '../../run/checks/violations.ts';

export type CheckState = ReturnType<typeof stateOf>;

/**
 * A check's state. Like the chips on the stage, it counts a failure only once the playhead has reached it.
 * @param rested whether the run has come to rest
 * @param failures the check's violations, and the losses that the settings allow, in the computed part of the run
 * @param playhead the event under the playhead
 * @param time the playhead's time
 */
export function stateOf(
  check: Check,
  rested: boolean,
  failures: readonly { readonly event: number }[],
  playhead: number,
  time = Infinity,
) {
  const { broken, lapsedAt, isUntried, undecided, isSometimes, since, atRest } = check;
  if (failures.some(({ event }) => event <= playhead)) return broken ? 'broken' : 'allowed';
  if (failures.length > 0) return 'later';
  if ((lapsedAt ?? Infinity) <= playhead) return 'lapsed';
  if (isOffAt(check, playhead)) return isUntried ? 'untried' : 'off';
  if (undecided) return undecided;
  if (isSometimes) return since === null || (since ?? 0) > time ? 'unreached' : 'reached';
  if ((since ?? 0) > time) return 'early';
  return !atRest ? 'holds' : rested ? 'holds-at-rest' : 'at-rest';
}
