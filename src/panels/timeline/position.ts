/** Parses the input of "Go to": a step, or a time. */
import { parseDuration, type Nanoseconds } from '../../../workers/core/model/time.ts';
import type { Player, Session } from '../../run/state/types.ts';
import { readCount, splitUnit } from '../../../workers/core/model/quantity.ts';

export type Position = { readonly event: number } | { readonly time: Nanoseconds };

/**
 * Reads `611` or `9,730` as a step, `10.2 s`, `15ms` or a bare `10.2` (seconds) as a time; null where it is neither.
 */
export function parsePosition(written: string): Position | null {
  const [digits, unit] = splitUnit(written);
  const event = digits.includes('.') ? null : readCount(written);
  if (event !== null) return { event };
  const time = parseDuration(unit === '' ? `${digits}s` : written);
  return time === null ? null : { time };
}

export function seek(player: Player, position: Position): void {
  if ('event' in position) player.seekEvent(position.event);
  else player.seekTime(position.time);
}

/** Goes to where the rail ends: while the run is still computed, that is its horizon. */
export function seekEnd({ store, player }: Session): void {
  const { index, info } = store.getState();
  if (index && !index.computing) player.seekEvent(index.events - 1);
  else player.seekTime(Math.max(info.scenario.horizon, index?.time ?? 0));
}
