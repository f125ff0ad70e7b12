/**
 * Charts of how many members know a rumour after each round, beside the formula's prediction, and of how often members
 * accuse each other.
 */
import { isNote } from '../../../core/model/note.ts';
import type { ChartFold, Timed, Track } from '../../../core/model/presentation/chart.ts';
import { millisecondsOf, type Nanoseconds } from '../../../core/model/time.ts';
import type { TextRef } from '../../../core/model/presentation/process-view.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';
import { noCharts, lineChart } from '../../shared/charts/readings.ts';
import { configOf } from '../../shared/folds/access.ts';
import { isOwnVerdict } from './membership.ts';
import { gossipProtocol } from './protocol.ts';
import type { Config } from './state.ts';
import { expectedShare } from './timing.ts';
import { membersOf } from './checks.ts';
import { durationInNote, eachNote, notesOf } from '../../shared/folds/notes.ts';

type Rumour = { readonly event: string; readonly began: Nanoseconds; readonly heard: readonly Nanoseconds[] };

/** The maximum number of members that a chart counts individually. */
const HEARD_MAX = 1000;

/** After this many rounds the formula expects the rumour to have reached all of 100,000 members. */
const ROUNDS_MAX = 50;
const ROUNDS_SHOWN = 5;
/** With jitter, the last member may hear a rumour early by this fraction of a round. */
const EARLY = 0.25;

/**
 * When round 0 ended: rounds follow the members' timers, so the first one is when the second member hears the rumour.
 */
function originOf({ began, heard }: Rumour, { gossipInterval }: Config): Nanoseconds {
  return Math.min(began, (heard[1] ?? Infinity) - gossipInterval);
}

/** The formula's prediction for each round that has passed. */
function expectedPoints(rumour: Rumour, config: Config, members: number, time: Nanoseconds): readonly Timed[] {
  const { gossipInterval, gossipNodes } = config;
  const origin = originOf(rumour, config);
  const rounds = Math.min(ROUNDS_MAX, Math.floor((time - origin) / gossipInterval));
  return Array.from({ length: rounds + 1 }, (_item, round) => [
    Math.max(rumour.began, origin + round * gossipInterval),
    expectedShare(round, members, gossipNodes),
  ]);
}

/** The formula with the numbers of this run, up to the round in which the last member heard the rumour. */
function findingsOf(rumour: Rumour, config: Config, members: number, time: Nanoseconds): readonly TextRef[] {
  const { began, heard } = rumour;
  const { gossipInterval, gossipNodes } = config;
  const end = heard.length < members ? time : heard.at(-1)!;
  const rounds = (end - originOf(rumour, config)) / gossipInterval;
  const round = Math.floor(heard.length < members ? rounds : rounds + EARLY);
  const share = Math.round(1000 * expectedShare(round, members, gossipNodes)) / 10;
  return [
    { key: 'gossip.chart.reached', args: { heard: heard.length, members, time: millisecondsOf(end - began) } },
    { key: 'gossip.chart.formula' },
    { key: 'gossip.chart.sum', args: { members, fanout: gossipNodes, round, share } },
  ];
}

export const rumourCharts: ChartFold<Rumour | null> = {
  on: ['gossip.event'],
  initial: null,
  step: eachNote('gossip.event', (rumour, { event, form }, { time }) => {
    if (form === 'own') return { event, began: time, heard: [time] };
    const isCounted = rumour?.event === event && rumour.heard.length < HEARD_MAX;
    return isCounted ? { ...rumour, heard: [...rumour.heard, time] } : rumour;
  }),
  read(rumour, time, worldView) {
    const nodes = membersOf(worldView);
    const members = nodes.length;
    if (rumour === null || members === 0) return noCharts;
    const config = configOf(gossipProtocol, worldView, nodes[0]!)!;
    const measured = rumour.heard.map((heard, at): Timed => [heard, (at + 1) / members]);
    const expected = expectedPoints(rumour, config, members, time);
    const until = Math.max(rumour.heard.at(-1)!, rumour.began + ROUNDS_SHOWN * config.gossipInterval);
    const lines = [
      { name: 'measured', title: { key: 'gossip.chart.measured' }, points: measured },
      { name: 'expected', title: { key: 'gossip.chart.expected' }, points: expected },
    ];
    return lineChart('rumour', { key: 'gossip.chart.rumour', args: { event: rumour.event } }, 'part', lines, {
      period: { from: rumour.began, until },
      findings: findingsOf(rumour, config, members, time),
    });
  },
};

/**
 * The running totals of the suspicions and deaths that members declared themselves, which Lifeguard aims to keep low.
 */
export const accusationChart: ChartFold<readonly Curve[]> = {
  on: ['gossip.suspect', 'gossip.dead'],
  // The second line of a chart is orange, as a suspicion is on the stage.
  initial: [
    { name: 'dead', points: [[0, 0]] },
    { name: 'suspect', points: [[0, 0]] },
  ],
  step(value, { effects, time }) {
    let curves = value;
    for (const effect of effects) {
      if (!isNote(effect) || !isOwnVerdict(effect.args)) continue;
      const curve = curves.find(({ name }) => effect.key === `gossip.${name}`);
      if (curve) curves = withPoint(curves, curve.name, [time, curve.points.at(-1)![1] + 1]);
    }
    return curves;
  },
  read(value) {
    const lines = value.map((curve) => ({
      ...curve,
      title: { key: `gossip.chart.${curve.name}` },
    }));
    if (lines.every(({ points }) => points.length === 1)) return noCharts;
    const [deaths = 0, suspicions = 0] = lines.map(({ points }) => points.at(-1)![1]);
    const findings = [{ key: 'gossip.chart.totals', args: { suspicions, deaths } }];
    return lineChart('accusations', 'gossip.chart.accusations', 'count', lines, { findings });
  },
};

type Wait = { readonly node: string; readonly from: Nanoseconds; readonly until: Nanoseconds };

const WAITS_MAX = 128;

/** How long a member has waited for each unanswered probe before it suspected the target. Lifeguard lengthens that. */
function patienceTrack(node: string, waits: readonly Wait[]): Track {
  const spans = waits.map(({ from, until }) => ({
    from,
    until,
    look: 'tries' as const,
    text: { key: 'gossip.track.wait', args: { seconds: Math.round(millisecondsOf(until - from)) / 1000 } },
  }));
  const longest = Math.max(...waits.map(({ from, until }) => until - from));
  return {
    id: 'patience',
    finding: { key: 'gossip.track.patience', args: { node } },
    sums: [],
    lanes: [
      { kind: 'spans', name: { key: 'gossip.lane.waits', args: { node } }, spans },
      { kind: 'marks', name: { key: 'gossip.lane.suspects' }, look: 'lost', marks: waits.map(({ until }) => until) },
    ],
    figures: [{ name: { key: 'gossip.figure.wait' }, value: longest, unit: 'time' }],
  };
}

/** Shows the member that has lately waited in vain for the longest time. A wait has no length until it ends in a suspicion. */
export const patienceChart: ChartFold<readonly Wait[]> = {
  part: 'tracks',
  on: ['gossip.indirect', 'gossip.suspect'],
  initial: [],
  step(waits, event) {
    const node = event.node!;
    const [unansweredProbe] = notesOf(event, 'gossip.indirect');
    if (unansweredProbe) {
      const from = event.time - durationInNote(Number(unansweredProbe.timeout));
      return [...waits, { node, from, until: from }].slice(-WAITS_MAX);
    }
    if (!notesOf(event, 'gossip.suspect').some(isOwnVerdict)) return waits;
    const last = waits.findLast((wait) => wait.node === node);
    return waits.map((wait) => (wait === last ? { ...wait, until: event.time } : wait));
  },
  read(waits) {
    const ofMember = (member: string) => waits.filter(({ node, from, until }) => node === member && until > from);
    const total = (member: string): number => ofMember(member).reduce((sum, { from, until }) => sum + until - from, 0);
    const members = [...new Set(waits.map(({ node }) => node))].filter((member) => total(member) > 0);
    const [first] = members.toSorted((a, b) => total(b) - total(a));
    return { tracks: first === undefined ? [] : [patienceTrack(first, ofMember(first))] };
  },
};
