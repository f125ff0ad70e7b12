/**
 * Charts of how many members know a rumour after each round, beside the formula's prediction, and of how often members
 * accuse each other.
 */
import { isNote } from '../../../core/model/note.ts';
import type { ChartFold, Timed } from '../../../core/model/presentation/chart.ts';
import { millisecondsOf, type Nanoseconds } from '../../../core/model/time.ts';
import type { TextRef } from '../../../core/model/presentation/view.ts';
import { lastValue, withPoint, type Curve } from '../../shared/charts/curves.ts';
import { noCharts, lineChart } from '../../shared/charts/readings.ts';
import { configOf } from '../../shared/folds/access.ts';
import { isOwnVerdict } from './membership.ts';
import { gossipProtocol } from './protocol.ts';
import type { Config } from './state.ts';
import { expectedShare } from './timing.ts';
import { membersOf } from './checks.ts';
import { eachNote } from '../../shared/folds/notes.ts';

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
  name: 'gossip.rumours',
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
  name: 'gossip.accusations',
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

/** The same suspicions, by the member that raised them. */
export const accuserChart: ChartFold<readonly Curve[]> = {
  name: 'gossip.accusers',
  on: ['gossip.suspect'],
  initial: [],
  step: eachNote('gossip.suspect', (curves, args, { node, time }) => {
    if (!isOwnVerdict(args)) return curves;
    const count = lastValue(curves, node!) ?? 0;
    return withPoint(count === 0 ? withPoint(curves, node!, [0, 0]) : curves, node!, [time, count + 1]);
  }),
  read: (curves) => (curves.length === 0 ? noCharts : lineChart('accusers', 'gossip.chart.accusers', 'count', curves)),
};
