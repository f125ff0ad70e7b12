/**
 * Charts for any protocol with an elected leader and a log: the time without a leader, the commit rate, and the latency
 * of entries.
 */
import { isNote, type NoteKey } from '../../../core/model/note.ts';
import type { ChartFold, Lane, Track, TrackFigure } from '../../../core/model/presentation/chart.ts';
import type { NoteArgs, TapeEvent } from '../../../core/model/event.ts';
import { listMarks, noMarks, withMark, type Marks } from '../../../core/model/presentation/marks.ts';
import { noSums, withAmount, type Slices } from '../../../core/model/presentation/slices.ts';
import { millisecondsOf, MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { AccountReading } from '../../../core/model/work/reading.ts';
import { delayAt, noDelays, withDelay, type DelaySamples } from '../../../core/model/work/delays.ts';

/** The keys of the notes by which a protocol reports its elections and its log. */
export type Election = {
  /** A server asks for votes (`stands`), wins (`leads`, with the term in the slot `term`), steps down (`leaves`). */
  readonly stands: readonly NoteKey[];
  readonly leads: NoteKey;
  readonly term: 'term' | 'ballot' | 'view';
  readonly leaves: readonly NoteKey[];
  /** An entry is proposed (`proposes`) and applied (`applies`), with its log index in the slot `index`. */
  readonly proposes: NoteKey;
  readonly applies: NoteKey;
  readonly index: string;
  /** The note argument that distinguishes two proposals for the same log index. */
  readonly tells: string;
};

type Leader = {
  readonly node: NodeId;
  readonly term: number;
  readonly from: Nanoseconds;
  readonly until: Nanoseconds | null;
};

type Gap = { readonly from: Nanoseconds; readonly until: Nanoseconds };

type Seen = {
  readonly leaders: readonly Leader[];
  readonly leader: Leader | null;
  /** When the last leader was lost, and when the first candidacy since then began. */
  readonly lostAt: Nanoseconds | null;
  readonly stoodAt: Nanoseconds | null;
  /** How long the last election took. Null if the previous leader still acted as one. */
  readonly election: Nanoseconds | null;
  readonly elected: number;
  readonly firstElectedAt: Nanoseconds | null;
  /** Entries that are not applied yet, and when they were proposed. */
  readonly waiting: readonly { readonly entry: string; readonly at: Nanoseconds }[];
  /** The highest log index that any server has applied, and the number of applied entries. */
  readonly applied: number;
  readonly entries: number;
  /**
   * When the first and the last command were applied, and the longest pause between two. A new leader's no-op serves no
   * client, and only some protocols write one.
   */
  readonly commits: { readonly first: Nanoseconds; readonly last: Nanoseconds; readonly pause: Nanoseconds } | null;
  readonly latencies: DelaySamples;
  /** When each entry was first applied, and its latency. */
  readonly decisions: Slices<number>;
  readonly took: Marks;
};

const nothing: Seen = {
  leaders: [],
  leader: null,
  lostAt: 0,
  stoodAt: null,
  election: null,
  elected: 0,
  firstElectedAt: null,
  waiting: [],
  applied: 0,
  entries: 0,
  commits: null,
  latencies: noDelays,
  decisions: noSums,
  took: noMarks,
};

/** How many terms are drawn, and how many pending entries are remembered. */
const [LEADERS, WAITING] = [96, 256];

function leave(seen: Seen, time: Nanoseconds): Seen {
  const { leader } = seen;
  if (leader === null) return seen;
  const leaders = [...seen.leaders, { ...leader, until: time }].slice(-LEADERS);
  return { ...seen, leader: null, leaders, lostAt: time, stoodAt: null };
}

function lead(before: Seen, node: NodeId, term: number, time: Nanoseconds): Seen {
  // The previous leader may not know yet that it was replaced.
  const seen = leave(before, time);
  const lostAt = seen.lostAt ?? time;
  // If no candidacy came after the leader was lost, the winner's own candidacy has ended the last term.
  const stoodAt = seen.stoodAt ?? lostAt;
  return {
    ...seen,
    leader: { node, term, from: time, until: null },
    lostAt: null,
    stoodAt: null,
    election: time === lostAt ? null : time - stoodAt,
    elected: seen.elected + 1,
    firstElectedAt: seen.firstElectedAt ?? time,
  };
}

function apply(seen: Seen, index: number, entry: string, time: Nanoseconds): Seen {
  if (index <= seen.applied) return seen;
  const proposed = seen.waiting.find((each) => each.entry === entry);
  const after = {
    ...seen,
    applied: index,
    entries: seen.entries + 1,
    decisions: withAmount(seen.decisions, time, 1),
  };
  if (!proposed) return after;
  const took = time - proposed.at;
  const { first = time, last = time, pause = 0 } = seen.commits ?? {};
  const commits = { first, last: time, pause: Math.max(pause, time - last) };
  return {
    ...after,
    commits,
    waiting: seen.waiting.filter((each) => each !== proposed),
    latencies: withDelay(seen.latencies, took),
    took: withMark(seen.took, time, took),
  };
}

function see(value: Seen, { node, time, effects }: TapeEvent, words: Election): Seen {
  let seen = value;
  const entryOf = (args: NoteArgs): string => `${String(args[words.index])} ${String(args[words.tells])}`;
  for (const effect of effects) {
    const isGone = (effect.kind === 'node' && !effect.up) || effect.kind === 'removed-node';
    if (isGone && effect.node === seen.leader?.node) seen = leave(seen, time);
    if (!isNote(effect)) continue;
    const { key, args }: { key: NoteKey; args: NoteArgs } = effect;
    if (words.stands.includes(key)) seen = seen.stoodAt === null ? { ...seen, stoodAt: time } : seen;
    else if (key === words.leads) seen = lead(seen, node!, Number(args[words.term]), time);
    else if (words.leaves.includes(key) && node === seen.leader?.node) seen = leave(seen, time);
    else if (key === words.proposes) {
      seen = { ...seen, waiting: [...seen.waiting, { entry: entryOf(args), at: time }].slice(-WAITING) };
    } else if (key === words.applies) seen = apply(seen, Number(args[words.index]), entryOf(args), time);
  }
  return seen;
}

/** The periods without a working leader after the first election, as the live metrics have them. */
function outagesOf({ firstElectedAt }: Seen, { unavailable, time }: AccountReading): readonly Gap[] {
  return unavailable.flatMap(({ from, to }) => {
    const outage = { from: Math.max(from, firstElectedAt ?? Infinity), until: to ?? time };
    return outage.from < (to ?? Infinity) ? [outage] : [];
  });
}

/** @param gap the last period without a working leader */
function describeGap({ leader, election }: Seen, gap: Gap, isOver: boolean): Pick<Track, 'finding' | 'sums'> {
  const length = gap.until - gap.from;
  const args = { gap: millisecondsOf(length) };
  if (!isOver || !leader) return { finding: { key: 'leadership.none', args }, sums: [] };
  // The leader has got its majority back, without an election.
  if (gap.until > leader.from) return { finding: { key: 'leadership.found', args }, sums: [] };
  if (election === null) return { finding: { key: 'leadership.replaced', args }, sums: [] };
  const parts = { silence: millisecondsOf(length - election), election: millisecondsOf(election) };
  const whole = Math.round(10 * (parts.silence + parts.election)) / 10;
  return {
    finding: { key: 'leadership.found', args: { gap: whole } },
    sums: [{ key: 'leadership.gap', args: { ...parts, gap: whole } }],
  };
}

function leaderTrack(seen: Seen, work: AccountReading, { term }: Election): Track {
  const { leader, elected, firstElectedAt } = seen;
  const known = [...seen.leaders, ...(leader ? [leader] : [])];
  const spans = known.map((each) => ({
    from: each.from,
    until: each.until,
    look: 'solid' as const,
    text: { key: `leadership.${term}`, args: { node: each.node, term: each.term } },
  }));
  const outages = outagesOf(seen, work);
  const gaps = [{ from: 0, until: firstElectedAt ?? work.time }, ...outages];
  const lengths = gaps.map(({ from, until }) => until - from);
  return {
    id: 'leader',
    ...describeGap(seen, gaps.at(-1)!, Boolean(work.agreement?.value)),
    lanes: [{ kind: 'spans', name: { key: 'leadership.lane.leader' }, spans }],
    figures: [
      { name: { key: 'leadership.elected' }, value: elected, unit: 'count' },
      { name: { key: 'leadership.without' }, value: lengths.reduce((sum, length) => sum + length), unit: 'time' },
      { name: { key: 'leadership.last-gap' }, value: lengths.at(-1)!, unit: 'time' },
    ],
    outages: outages.slice(-LEADERS),
  };
}

function commitTracks(seen: Seen, now: Nanoseconds): readonly Track[] {
  const { entries, commits, decisions } = seen;
  if (entries === 0) return [];
  const rate = (entries * SECOND) / now;
  const rounded = Math.round(100 * rate) / 100;
  const seconds = Math.round(now / MILLISECOND) / 1000;
  const times: readonly TrackFigure[] = commits
    ? [
        { name: { key: 'leadership.first' }, value: commits.first, unit: 'time' },
        { name: { key: 'leadership.pause' }, value: commits.pause, unit: 'time' },
      ]
    : [];
  const speed: Track = {
    id: 'commits',
    finding: { key: 'leadership.rate', args: { rate: rounded } },
    sums: [{ key: 'leadership.rate.sum', args: { entries, seconds, rate: rounded } }],
    lanes: [{ kind: 'rate', name: { key: 'leadership.lane.commits' }, unit: 'rate', sums: decisions }],
    figures: [
      ...times,
      { name: { key: 'leadership.entries' }, value: entries, unit: 'count' },
      { name: { key: 'leadership.rate.name' }, value: rate, unit: 'rate' },
    ],
  };
  return [speed, ...latencyTracks(seen)];
}

function latencyTracks({ latencies, took }: Seen): readonly Track[] {
  if (latencies.histogram.count === 0) return [];
  const latencyAt = (percent: number): Nanoseconds => delayAt(latencies, percent)!;
  const [median, p99] = [latencyAt(50), latencyAt(99)];
  const lane: Lane = {
    kind: 'values',
    name: { key: 'leadership.lane.latency' },
    unit: 'time',
    marks: listMarks(took),
    levels: [
      { name: 'p50', value: median },
      { name: 'p99', value: p99 },
    ],
  };
  const args = { median: millisecondsOf(median), p99: millisecondsOf(p99) };
  const figures = [50, 90, 99, 99.9].map((percent): TrackFigure => ({
    name: { key: 'leadership.percentile', args: { percent } },
    value: latencyAt(percent),
    unit: 'time',
  }));
  const finding = { key: 'leadership.latency', args: { median: args.median } };
  return [{ id: 'latency', finding, sums: [{ key: 'leadership.latency.sum', args }], lanes: [lane], figures }];
}

/** The charts of a protocol that reports its elections and its log by these notes. */
export function leadershipCharts(words: Election): ChartFold<Seen> {
  return {
    part: 'tracks',
    on: ['intervention', ...words.stands, words.leads, ...words.leaves, words.proposes, words.applies],
    initial: nothing,
    step: (value, event) => see(value, event, words),
    read: (value, time, _worldView, work) => ({
      tracks: [leaderTrack(value, work(), words), ...commitTracks(value, Math.max(1, time))],
    }),
  };
}
