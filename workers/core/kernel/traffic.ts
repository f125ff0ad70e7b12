/**
 * The network charts that every run has, whatever its protocols: packet delay and its parts, throughput, and losses.
 */
import type { ChartFold, DelayParts, Delays, Track, TrackFigure } from '../model/presentation/chart.ts';
import type { TapeEvent } from '../model/event.ts';
import type { Fold, WorldView } from '../model/invariant.ts';
import { listMarks, listTimes, noMarks, withMark, type Marks } from '../model/presentation/marks.ts';
import type { DropReason } from '../model/packet.ts';
import { maxBy } from '../util/list.ts';
import { emptyTable, tableGet, tableSet, type Table } from '../util/table.ts';
import { noSums, withAmount, type Slices } from '../model/presentation/slices.ts';
import { millisecondsOf, SECOND, type Nanoseconds } from '../model/time.ts';

/** The state behind the network charts: sums over all arrived packets, and the losses by reason. */
type Seen = DelayParts & {
  readonly arrived: number;
  readonly bytes: number;
  readonly bits: Slices<number>;
  /** When each packet arrived, and its delay. */
  readonly arrivals: Marks;
  readonly lost: readonly (readonly [reason: DropReason, count: number])[];
  readonly losses: Marks;
  /** The number of packets lost on each link, by link id. */
  readonly lostOn: Table<number>;
};

/** The maximum number of rows, one per link direction, in the table of delays. */
const LINKS = 256;

function see(seen: Seen, { input, effects, time }: TapeEvent): Seen {
  if (input.kind === 'receive') {
    // Local messages and messages carried by another protocol are not packets of the network.
    if (input.link === null) return seen;
    const { queueing, transmission, propagation, bytes } = input;
    return {
      arrived: seen.arrived + 1,
      bytes: seen.bytes + bytes,
      queueing: seen.queueing + queueing,
      transmission: seen.transmission + transmission,
      propagation: seen.propagation + propagation,
      bits: withAmount(seen.bits, time, 8 * bytes),
      arrivals: withMark(seen.arrivals, time, queueing + transmission + propagation),
      lost: seen.lost,
      losses: seen.losses,
      lostOn: seen.lostOn,
    };
  }
  if (input.kind === 'drop') {
    return input.reason === 'connection'
      ? seen
      : lose(seen, input.reason, time, input.reason === 'queue' ? undefined : input.link);
  }
  const dropped = effects.find((effect) => effect.kind === 'lost');
  return dropped ? lose(seen, 'hand', time, dropped.link) : seen;
}

function lose(seen: Seen, reason: DropReason, time: Nanoseconds, link: string | undefined): Seen {
  const known = seen.lost.some(([other]) => other === reason);
  const lost = known
    ? seen.lost.map(([other, count]) => [other, other === reason ? count + 1 : count] as const)
    : [...seen.lost, [reason, 1] as const];
  const lostOn = link === undefined ? seen.lostOn : tableSet(seen.lostOn, link, (tableGet(seen.lostOn, link) ?? 0) + 1);
  return { ...seen, lost, lostOn, losses: withMark(seen.losses, time) };
}

const DELAY_PARTS = ['propagation', 'transmission', 'queueing'] as const;

const sumParts = ({ queueing, transmission, propagation }: DelayParts) => queueing + transmission + propagation;

function endToEnd({ arrived, queueing, transmission, propagation }: Seen): Pick<Delays, 'sum' | 'whole'> {
  const whole = {
    queueing: queueing / arrived,
    transmission: transmission / arrived,
    propagation: propagation / arrived,
  };
  const parts = {
    queueing: millisecondsOf(whole.queueing, 1000),
    transmission: millisecondsOf(whole.transmission, 1000),
    propagation: millisecondsOf(whole.propagation, 1000),
  };
  const delay = Math.round(sumParts(parts) * 1000) / 1000;
  return { sum: { key: 'network.delay.sum', args: { ...parts, delay } }, whole };
}

/** The finding sums up the rows below it, so it leaves out the waits in nodes as they do. */
function delaysOf(seen: Seen, worldView: WorldView): Delays {
  const links = linkDelays(worldView, seen.lostOn);
  const totalOf = (part: keyof DelayParts) => links.reduce((sum, link) => sum + link.packets * link[part], 0);
  const form = maxBy(DELAY_PARTS, totalOf)!;
  const whole = DELAY_PARTS.reduce((sum, part) => sum + totalOf(part), 0);
  const part = whole === 0 ? 0 : Math.round((100 * totalOf(form)) / whole);
  return { finding: { key: 'network.delay', args: { form, part } }, ...endToEnd(seen), links };
}

/** The mean delay on each link direction that has carried packets. */
function linkDelays({ links, traffic }: WorldView, lostOn: Seen['lostOn']): Delays['links'] {
  return links
    .flatMap(({ id, ends: [a, b] }, at) => {
      const [there, back] = traffic[at]!;
      return [
        { link: id, from: a, to: b, sent: there },
        { link: id, from: b, to: a, sent: back },
      ];
    })
    .filter(({ sent }) => sent.packets > 0)
    .sort((one, other) => sumParts(other.sent) - sumParts(one.sent))
    .slice(0, LINKS)
    .map(({ link, from, to, sent: { packets, bytes, queueing, transmission, propagation } }) => ({
      link,
      from,
      to,
      packets,
      bytes,
      lost: tableGet(lostOn, link) ?? 0,
      queueing: queueing / packets,
      transmission: transmission / packets,
      propagation: propagation / packets,
    }));
}

function deliveryTrack({ arrived, arrivals, lost, losses }: Seen): Track {
  const gone = lost.reduce((sum, [, count]) => sum + count, 0);
  const ended = arrived + gone;
  return {
    id: 'delivery',
    finding: { key: 'network.delivery', args: { form: gone === 0 ? 'all' : 'some', lost: gone, ended } },
    sums: [
      {
        key: 'network.delivery.sum',
        args: { arrived, lost: gone, part: Math.round((10_000 * arrived) / ended) / 100 },
      },
    ],
    lanes: [
      { kind: 'values', name: { key: 'network.lane.delay' }, unit: 'time', marks: listMarks(arrivals) },
      { kind: 'marks', name: { key: 'network.lane.lost' }, look: 'lost', marks: listTimes(losses) },
    ],
    figures: [
      { name: { key: 'network.arrived' }, value: arrived, unit: 'count' },
      ...lost.map(([reason, value]): TrackFigure => ({ name: { key: `drop.${reason}` }, value, unit: 'count' })),
      { name: { key: 'network.share' }, value: arrived / ended, unit: 'part' },
    ],
  };
}

/** A count with thousands separators, the same in both languages: `1,284`. */
function grouped(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** A rate in bits per second with its unit, the same in both languages: `2.5 Mb/s`. */
function bandwidthText(rate: number): string {
  const [unit, size]: readonly [string, number] =
    rate >= 1e9 ? ['Gb/s', 1e9] : rate >= 1e6 ? ['Mb/s', 1e6] : rate >= 1e3 ? ['kb/s', 1e3] : ['b/s', 1];
  return `${Math.round((100 * rate) / size) / 100} ${unit}`;
}

function throughputTrack({ bytes, bits }: Seen, time: Nanoseconds): Track {
  const rate = (bytes * 8 * SECOND) / time;
  return {
    id: 'throughput',
    finding: { key: 'network.throughput', args: { rate: bandwidthText(rate) } },
    sums: [
      {
        key: 'network.throughput.sum',
        args: { bytes: grouped(bytes), seconds: Math.round(time / 1000) / 1_000_000, rate: bandwidthText(rate) },
      },
    ],
    lanes: [{ kind: 'rate', name: { key: 'network.lane.throughput' }, unit: 'bits', sums: bits }],
    figures: [
      { name: { key: 'network.bytes' }, value: bytes, unit: 'bytes' },
      { name: { key: 'network.time' }, value: time, unit: 'time' },
      { name: { key: 'network.rate' }, value: rate, unit: 'bits' },
    ],
  };
}

const packetSums: Fold<Seen> = {
  on: ['receive', 'drop', 'intervention'],
  initial: {
    arrived: 0,
    bytes: 0,
    queueing: 0,
    transmission: 0,
    propagation: 0,
    bits: noSums,
    arrivals: noMarks,
    lost: [],
    losses: noMarks,
    lostOn: emptyTable<number>(),
  },
  step: see,
};

/** The charts of packet delivery and throughput. */
export const trafficChart: ChartFold<Seen> = {
  ...packetSums,
  part: 'tracks',
  read(seen, time) {
    if (seen.arrived === 0) return seen.lost.length === 0 ? {} : { tracks: [deliveryTrack(seen)] };
    return { tracks: [deliveryTrack(seen), throughputTrack(seen, Math.max(1, time))] };
  },
};

/** The delays of packets by link. */
export const delaysTable: ChartFold<Seen> = {
  ...packetSums,
  part: 'overlay',
  read: (seen, _time, worldView) => (seen.arrived === 0 ? {} : { delays: delaysOf(seen, worldView) }),
};
