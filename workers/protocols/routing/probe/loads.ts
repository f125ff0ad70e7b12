/** The current data load of each link, drawn as its width, which shows where a cut moves the traffic. */
import type { ChartFold, DataStream, LinkLoad } from '../../../core/model/presentation/chart.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import { isObject } from '../../../core/util/json.ts';
import { emptyTable, tableGet, tableSet, tableKeys, type Table } from '../../../core/util/table.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { stateOf, configOf } from '../../shared/folds/access.ts';
import { probe } from './protocol.ts';

/** Bytes of probes by link, and how many were sent in all. */
type Bytes = { readonly sent: number; readonly links: Table<number> };
type Seen = { readonly since: Nanoseconds; readonly now: Bytes; readonly before: Bytes };

/** The time window over which a load is measured. */
const WINDOW = 200 * MILLISECOND;
const nothing: Bytes = { sent: 0, links: emptyTable() };

/** The record at a later moment: bytes older than two windows no longer count. */
function later(seen: Seen, time: Nanoseconds): Seen {
  const passed = Math.floor((time - seen.since) / WINDOW);
  if (passed === 0) return seen;
  return { since: seen.since + passed * WINDOW, now: nothing, before: passed === 1 ? seen.now : nothing };
}

function see(before: Seen, { input, time, effects }: TapeEvent): Seen {
  let seen = later(before, time);
  for (const effect of effects) {
    // A hop forwards the packets of any protocol.
    if (effect.kind !== 'send' || !isObject(effect.message) || effect.message['kind'] !== 'Probe') continue;
    const { now } = seen;
    const links =
      effect.link === null
        ? now.links
        : tableSet(now.links, effect.link, (tableGet(now.links, effect.link) ?? 0) + effect.bytes);
    seen = { ...seen, now: { sent: now.sent + (input.kind === 'hop' ? 0 : effect.bytes), links } };
  }
  return seen;
}

/** The loads over a sliding window: the current interval, and a proportional part of the one before. */
function loadsAt(last: Seen, time: Nanoseconds): readonly LinkLoad[] {
  const { since, now, before } = later(last, time);
  const rest = 1 - (time - since) / WINDOW;
  const sent = now.sent + rest * before.sent;
  if (sent === 0) return [];
  return [...new Set([...tableKeys(now.links), ...tableKeys(before.links)])].map((link) => ({
    link,
    part: ((tableGet(now.links, link) ?? 0) + rest * (tableGet(before.links, link) ?? 0)) / sent,
  }));
}

/** The active streams with their rates in bytes a second. */
export function streamsNow(worldView: WorldView): readonly DataStream[] {
  const rates = worldView.nodes.flatMap((node) => {
    const state = stateOf(probe, worldView, node);
    const config = configOf(probe, worldView, node);
    if (!state || !config) return [];
    const { from, to, start, size, interval, count } = config;
    const isSending = from === node && to !== '' && worldView.time >= start && (count === 0 || state.sent < count);
    return isSending ? [{ from, to, rate: size / interval }] : [];
  });
  const whole = rates.reduce((sum, { rate }) => sum + rate, 0);
  return whole === 0 ? [] : rates.map(({ from, to, rate }) => ({ from, to, part: rate / whole }));
}

export const probeLoads: ChartFold<Seen> = {
  part: 'overlay',
  streams: streamsNow,
  on: ['hop', 'probe.sent'],
  initial: { since: 0, now: nothing, before: nothing },
  step: see,
  read: (value, time) => ({ loads: loadsAt(value, time) }),
};
