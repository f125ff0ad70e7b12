/**
 * The chart of promises: each acceptor's highest ballot over time, the Accepts that it refused, and the overlap of two
 * majorities.
 */
import type { Notes } from '../../../core/model/note.ts';
import type { ChartFold, ChartMark, ChartReading } from '../../../core/model/presentation/chart.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import { millisecondsOf, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { TextRef } from '../../../core/model/presentation/process-view.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';
import { stateOf } from '../../shared/folds/access.ts';
import { keysOfReaders, readNote, notesIn, type NoteReaders } from '../../shared/folds/notes.ts';
import { paxos } from './protocol.ts';
import { noCharts, lineChart } from '../../shared/charts/readings.ts';

type Tally = { readonly ballot: number; readonly value: string; readonly by: readonly NodeId[] };
type Majority = { readonly ballot: number; readonly members: readonly (NodeId | null)[] };

type Stairs = {
  readonly promised: readonly Curve[];
  readonly marks: readonly ChartMark[];
  readonly ballots: number;
  /** How many acceptors a value needs. */
  readonly majority: number;
  /** The acceptors that have ever accepted in each ballot, sorted by most acceptances, then by the newer ballot. */
  readonly tallies: readonly Tally[];
  /** The start time of each ballot that is shown. `until` is the time of the last event in any of these ballots. */
  readonly begun: readonly Nanoseconds[];
  readonly until: Nanoseconds;
  /** For the last two ballots that completed phase 1: the majority of acceptors that promised. */
  readonly majorities: readonly Majority[];
  /**
   * Arguments for the chart's captions. `refused` describes the first Accept refused in the highest ballot that had a
   * refusal, and `chosen` each value that was chosen: two, if the run is unsafe.
   */
  readonly refused: Ballot | null;
  readonly chosen: readonly Notes['paxos.chosen'][];
};

const nothing: Stairs = {
  promised: [],
  marks: [],
  ballots: 0,
  majority: 0,
  tallies: [],
  begun: [],
  until: 0,
  majorities: [],
  refused: null,
  chosen: [],
};

/** The maximum number of ballots in the chart. When it is exceeded, the older half is dropped. */
const BALLOTS_SHOWN = 6;
const MARKS_MAX = 64;
const TALLIES_MAX = 64;

/** The arguments that all notes of the chart have. */
type Ballot = { readonly node: NodeId; readonly ballot: number };
type Step<Args = Ballot> = (stairs: Stairs, args: Args, time: Nanoseconds, worldView: WorldView) => Partial<Stairs>;

function withMark(
  { marks }: Stairs,
  key: string,
  args: Ballot,
  time: Nanoseconds,
  refused: boolean,
): readonly ChartMark[] {
  return [...marks, { name: args.node, time, value: args.ballot, refused, text: { key, args } }].slice(-MARKS_MAX);
}

/** A proposer that is also an acceptor promises its own ballot, without any message. */
const recordBallotStart: Step<Notes['paxos.prepare' | 'paxos.prepare-again']> = (
  { ballots, begun, promised },
  { node, ballot, majority },
  time,
  worldView,
) => {
  const state = stateOf(paxos, worldView, node);
  const isAcceptor = state?.role === 'server' && state.acceptor;
  return {
    ballots: ballots + 1,
    majority,
    begun: [...(begun.length < BALLOTS_SHOWN ? begun : begun.slice(BALLOTS_SHOWN / 2)), time],
    promised: isAcceptor ? withPoint(promised, node, [time, ballot]) : promised,
  };
};

const promise: Step = (stairs, args, time) => ({
  promised: withPoint(stairs.promised, args.node, [time, args.ballot]),
  marks: withMark(stairs, 'paxos.chart.prepares', args, time, false),
});

const accept: Step<Ballot & { readonly value: string }> = ({ tallies }, args) => {
  const { ballot, node } = args;
  const before = tallies.find((tally) => tally.ballot === ballot);
  const tally = { ballot, value: args.value, by: [...new Set([...(before?.by ?? []), node])] };
  return {
    tallies: [...tallies.filter((other) => other !== before), tally]
      .toSorted((a, b) => b.by.length - a.by.length || b.ballot - a.ballot)
      .slice(0, TALLIES_MAX),
  };
};

/**
 * Records in the chart that a proposer has promises from a majority. If the proposer is itself in that majority, it
 * also accepts its own proposal without any message, so that acceptance is recorded here too.
 */
const gather: Step<Ballot & { readonly value: string; readonly from: readonly NodeId[] }> = (
  stairs,
  args,
  time,
  worldView,
) => {
  const members = args.from;
  return {
    majorities: [...stairs.majorities.slice(-1), { ballot: args.ballot, members }],
    ...(members.includes(args.node) && accept(stairs, args, time, worldView)),
  };
};

const refuse: Step = (stairs, said, time) => {
  const outdone = stairs.promised
    .find(({ name }) => name === said.node)
    ?.points.find(([, ballot]) => ballot > said.ballot);
  // The chart shows no higher promise that would explain this refusal. That happens if the acceptor is also a proposer
  // and is backing off: it refuses all below the ballot that outdid it.
  if (!outdone) return { marks: withMark(stairs, 'paxos.chart.refused', said, time, true) };
  const args = { ...said, promised: outdone[1], late: millisecondsOf(time - outdone[0]) };
  const isNewer = said.ballot > (stairs.refused?.ballot ?? 0);
  return {
    marks: withMark(stairs, 'paxos.chart.too-late', args, time, true),
    refused: isNewer ? args : stairs.refused,
  };
};

const learn: Step<Notes['paxos.chosen']> = ({ chosen }, args) => ({
  chosen: chosen.some(({ value }) => value === args.value) ? chosen : [...chosen, args],
});

const steps: NoteReaders<Stairs, Partial<Stairs>, [Nanoseconds, WorldView]> = {
  'paxos.prepare': recordBallotStart,
  'paxos.prepare-again': recordBallotStart,
  'paxos.promise': promise,
  'paxos.promise-accepted': promise,
  'paxos.ask': gather,
  'paxos.adopt': gather,
  'paxos.accept': accept,
  'paxos.accept-refused': refuse,
  'paxos.chosen': learn,
};

/** The chart's caption on whether the run's last two majorities intersect, which is what makes Paxos safe. */
function overlapOf([one, other]: readonly Majority[]): readonly TextRef[] {
  if (!one || !other) return [];
  const shared = one.members.filter((member) => other.members.includes(member));
  const args = { ballot: one.ballot, members: one.members, next: other.ballot, others: other.members, shared };
  return [{ key: shared.length > 0 ? 'paxos.chart.overlap' : 'paxos.chart.disjoint', args }];
}

/**
 * The chart's captions on the outcome. A value is chosen once a majority has accepted it, even before any node knows
 * that.
 */
function outcomeOf({ ballots, majority, tallies, refused, chosen }: Stairs): readonly TextRef[] {
  if (chosen.length > 0) {
    const known = chosen.map((args) => {
      const won = tallies.filter(({ value, by }) => value === args.value && by.length >= majority);
      const ballot = Math.min(args.ballot, ...won.map((each) => each.ballot));
      if (ballot === args.ballot) return { key: 'paxos.chart.chosen', args };
      return { key: 'paxos.chart.chosen-twice', args: { ...args, ballot, again: args.ballot } };
    });
    const other = tallies.find(
      ({ value, by }) => by.length >= majority && chosen.every((args) => args.value !== value),
    );
    return other ? [...known, { key: 'paxos.chart.also', args: { value: other.value, ballot: other.ballot } }] : known;
  }
  const [tally] = tallies;
  const most = tally && { ballot: tally.ballot, value: tally.value, accepts: tally.by.length };
  if (most && most.accepts >= majority) return [{ key: 'paxos.chart.unlearned', args: most }];
  return [
    { key: 'paxos.chart.open', args: { count: ballots } },
    ...(refused ? [{ key: 'paxos.chart.reason', args: refused }] : []),
    ...(most ? [{ key: 'paxos.chart.short', args: { ...most, majority } }] : []),
  ];
}

function chartOf(stairs: Stairs): ChartReading {
  const { promised, marks, begun, until, majorities } = stairs;
  if (promised.length === 0) return noCharts;
  return lineChart('promises', 'paxos.chart.promises', 'count', promised, {
    period: { from: begun[0] ?? 0, until },
    marks: { title: { key: 'paxos.chart.late' }, points: marks },
    findings: [...outcomeOf(stairs), ...overlapOf(majorities)],
  });
}

export const stairsChart: ChartFold<Stairs> = {
  on: keysOfReaders(steps),
  initial: nothing,
  step(value, event, worldView) {
    let stairs = { ...value, until: event.time };
    for (const note of notesIn(event)) stairs = { ...stairs, ...readNote(steps, stairs, note, event.time, worldView) };
    return stairs;
  },
  read: chartOf,
};
