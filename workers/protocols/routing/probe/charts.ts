/** Charts of the probe stream: delays, losses, and the outages without a route. */
import { notesOf } from '../../shared/folds/notes.ts';
import type { ChartFold, Track } from '../../../core/model/presentation/chart.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import { joinNames } from '../../../core/util/names.ts';
import { listMarks, listTimes, noMarks, withMark, type Marks } from '../../../core/model/presentation/marks.ts';
import { senderOfPacket } from '../../../core/model/packet.ts';
import { millisecondsOf, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { isEventOf } from '../../shared/folds/access.ts';
import { probeLoads } from './loads.ts';
import { probe } from './protocol.ts';
import { probeRoute } from './route.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import { isObject } from '../../../core/util/json.ts';

/** A time, and the last probe sent by then. The arrival of a later probe proves that there is a route. */
type Moment = { readonly at: Nanoseconds; readonly number: number };
type Outage = { readonly from: Nanoseconds; readonly until: Nanoseconds };

type Seen = {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sent: number;
  /** The probes sent before the sender last restarted, and so numbered from 1 again. */
  readonly earlier: number;
  readonly lost: number;
  /** The last intervention, until a probe sent after it has arrived. */
  readonly action: Moment | null;
  readonly failing: Moment | null;
  readonly outages: readonly Outage[];
  /** When each probe arrived, and how long it took. */
  readonly arrivals: Marks;
  readonly losses: Marks;
};

const OUTAGES = 96;
/** The maximum number of streams that are tracked separately. */
const STREAMS = 12;

function newStream(from: NodeId, to: NodeId): Seen {
  return {
    from,
    to,
    sent: 0,
    earlier: 0,
    lost: 0,
    action: null,
    failing: null,
    outages: [],
    arrivals: noMarks,
    losses: noMarks,
  };
}

/** A stream is tracked from its first probe on, so it ignores earlier interventions. */
function seeAll(streams: readonly Seen[], event: TapeEvent, { lastDropped }: WorldView): readonly Seen[] {
  const { input, process, node, effects } = event;
  const message = input.kind === 'receive' ? input.message : input.kind === 'drop' && lastDropped?.message;
  if (isObject(message) && message['kind'] !== 'Probe') return streams;
  const sent =
    process === 'probe' && input.kind !== 'receive' ? effects.find((effect) => effect.kind === 'send') : undefined;
  const isNew = sent && streams.length < STREAMS && !streams.some(({ from, to }) => from === node && to === sent.to);
  const known = isNew ? [...streams, newStream(node!, sent.to)] : streams;
  return known.map((seen) => see(seen, event, (id) => known.some(({ from }) => from === id)));
}

function see(seen: Seen, event: TapeEvent, isNode: (id: NodeId) => boolean): Seen {
  const { input, node, time } = event;
  if (input.kind === 'intervention') return { ...seen, action: { at: time, number: seen.sent } };
  if (input.kind === 'drop') {
    if (input.to !== seen.to || senderOfPacket(input.packet, isNode) !== seen.from) return seen;
    return {
      ...seen,
      lost: seen.lost + 1,
      losses: withMark(seen.losses, time),
      failing: seen.failing ?? seen.action ?? { at: time, number: seen.sent },
    };
  }
  if (!isEventOf(probe, event)) return seen;
  if (event.input.kind === 'receive') {
    const { from, message, queueing, transmission, propagation } = event.input;
    if (node !== seen.to || from !== seen.from) return seen;
    const number = seen.earlier + message.number;
    const arrivals = withMark(seen.arrivals, time, queueing + transmission + propagation);
    const { failing, action } = seen;
    const isBack = failing !== null && number > failing.number;
    return {
      ...seen,
      arrivals,
      action: action && number > action.number ? null : action,
      failing: isBack ? null : failing,
      outages: isBack ? [...seen.outages, { from: failing.at, until: time }].slice(-OUTAGES) : seen.outages,
    };
  }
  const sent = node === seen.from && notesOf(event, 'probe.sent').find(({ to }) => to === seen.to);
  if (!sent) return seen;
  return { ...seen, sent: seen.sent + 1, earlier: seen.sent + 1 - sent.number };
}

/** @param isOne this is the only stream, so it needs no name */
function trackOf(
  { from, to, sent, lost, failing, outages, arrivals, losses }: Seen,
  now: Nanoseconds,
  isOne: boolean,
): Track {
  const known = [...outages, ...(failing ? [{ from: failing.at, until: now }] : [])];
  const last = known.at(-1);
  const name = isOne ? {} : { form: 'named', from, to };
  return {
    id: isOne ? 'probes' : joinNames(['probes', from, to]),
    finding: last
      ? { key: 'probe.way.none', args: { time: millisecondsOf(last.until - last.from), ...name } }
      : { key: 'probe.way.found', args: name },
    sums: [{ key: 'probe.way.sum', args: { lost, sent, part: Math.round((1000 * lost) / sent) / 10 } }],
    lanes: [
      { kind: 'values', name: { key: 'probe.lane.delay' }, unit: 'time', marks: listMarks(arrivals) },
      { kind: 'marks', name: { key: 'probe.lane.lost' }, look: 'lost', marks: listTimes(losses) },
    ],
    figures: [
      { name: { key: 'metric.probesSent' }, value: sent, unit: 'count' },
      { name: { key: 'metric.probesLost' }, value: lost, unit: 'count' },
      ...(last ? [{ name: { key: 'probe.way.last' }, value: last.until - last.from, unit: 'time' } as const] : []),
    ],
    outages: known,
  };
}

const streamChart: ChartFold<readonly Seen[]> = {
  part: 'tracks',
  on: ['receive', 'drop', 'intervention', 'probe.sent'],
  initial: [],
  step: seeAll,
  read: (value, time) => ({
    tracks: value.map((seen, _at, all) => trackOf(seen, time, all.length === 1)),
  }),
};

export const probeCharts: readonly ChartFold[] = [streamChart, probeLoads, probeRoute];
