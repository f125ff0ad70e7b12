// One test for each rule of RFC 2453 (RIP version 2), and the rounds of Kurose & Ross, Computer Networking, section
// 5.2.
import { describe, expect, test } from 'vitest';
import type { AddressedIntervention } from '../../../core/model/intervention.ts';
import { defaultsOf } from '../../../core/model/setting.ts';
import { tableForEach, tableGet } from '../../../core/util/table.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { link } from '../../shared/scenarios/topology.ts';
import { badNews } from '../scenarios/bad-news.ts';
import { plainNode, routingScenario } from '../scenarios/build.ts';
import { countToInfinity } from '../scenarios/count-to-infinity.ts';
import { loopOfThree } from '../scenarios/loop-of-three.ts';
import { Recorder } from '../testing/recorder.ts';
import { at, notes, received, run, violations, type Run } from '../../../dev/testing/run.ts';
import { distanceVector as protocol } from './protocol.ts';
import { distanceVectorSettings } from './settings.ts';
import type { Config, Message, State, Timer } from './state.ts';

type Edge = readonly [a: string, b: string, cost?: number];

function network(edges: readonly Edge[], config: Partial<Config> = {}) {
  const ids = [...new Set(edges.flatMap(([a, b]) => [a, b]))].sort();
  return routingScenario({
    id: 'routing-test',
    text: { en: { title: '', watch: '', try: '' }, zh: { title: '', watch: '', try: '' } },
    nodes: ids.map(plainNode),
    links: edges.map(([a, b, cost = 1]) => link(a, b, { cost, latency: 10 * MILLISECOND })),
    processes: [{ protocol: 'distance-vector', nodes: 'all', config }],
  });
}

function distances({ kernel }: Run, node: string): { [to: string]: number } {
  const found: { [to: string]: number } = {};
  tableForEach(kernel.worldView.routes(node), ({ cost }, to) => void (found[to] = cost));
  return found;
}

function messages(
  result: Run,
): readonly { readonly time: number; readonly from: string; readonly to: string | null; readonly message: Message }[] {
  return received(result, 'Response').map(({ time, node, input }) => ({
    time,
    from: input.from,
    to: node,
    message: input.message as Message,
  }));
}

describe('3.9.2, response messages', () => {
  test('the metric is that of the neighbour plus the cost of the link, and the lowest one is taken', () => {
    const result = run(
      network([
        ['a', 'b', 2],
        ['b', 'c', 3],
        ['a', 'c', 9],
      ]),
      20 * SECOND,
    );
    expect([distances(result, 'a'), distances(result, 'c')]).toEqual([
      { b: 2, c: 5 },
      { a: 5, b: 3 },
    ]);
  });

  test('what the next hop says counts, also when it is worse than what was known', () => {
    const cut = at(20 * SECOND, { kind: 'cut', link: 'c-d' });
    const edges: readonly Edge[] = [
      ['a', 'b'],
      ['b', 'c'],
      ['c', 'd'],
      ['b', 'd', 5],
    ];
    const result = run(network(edges), 200 * SECOND, [cut]);
    expect([distances(result, 'a')['d'], violations(result)]).toEqual([6, []]);
    const wrong = run({ ...network(edges), bugs: ['only-better-believed'] }, 600 * SECOND, [cut]);
    expect(violations(wrong)[0]).toContain('distance-vector.routes-optimal');
  });

  test('16 means infinity: what is farther than 15 is not reachable', () => {
    const line = Array.from({ length: 17 }, (_item, index): Edge => [`r${10 + index}`, `r${11 + index}`]);
    const result = run(network(line), 120 * SECOND);
    expect([distances(result, 'r10')['r25'], distances(result, 'r10')['r26']]).toEqual([15, undefined]);
    expect(violations(result)).toEqual([]);
  });
});

describe('3.8, timers', () => {
  const lonely = network(
    [
      ['a', 'b'],
      ['b', 'c'],
    ],
    { updateJitter: 0 },
  );

  test('every 30 seconds a router sends its whole table to all its neighbours', () => {
    const regular = messages(run(lonely, 100 * SECOND)).filter(
      ({ from, to, message, time }) =>
        from === 'a' && to === 'b' && message.kind === 'Response' && !message.triggered && time > SECOND,
    );
    expect(regular.map(({ time }) => Math.floor(time / SECOND))).toEqual([30, 60, 90]);
  });

  test('a route that nobody confirms for 180 seconds is given up, and forgotten 120 seconds later', () => {
    // B hears nothing more, and no carrier tells it so.
    const deaf = at(61 * SECOND, { kind: 'set-link', link: 'b-c', set: { loss: 1 } });
    const result = run(lonely, 400 * SECOND, [deaf]);
    const [lost] = notes(result, 'distance-vector.timeout').filter(({ node }) => node === 'b');
    const [forgotten] = notes(result, 'distance-vector.forgotten').filter(({ node }) => node === 'b');
    expect([Math.floor(lost!.time / SECOND), Math.floor(forgotten!.time / SECOND)]).toEqual([240, 360]);
    expect(tableGet((result.kernel.worldView.state('b', 'distance-vector') as State).entries, 'c')).toBeUndefined();
  });
});

describe('3.10.1, triggered updates', () => {
  test('a change is told at once; the next one waits for 1 to 5 seconds, and holds only what changed', () => {
    const cuts: AddressedIntervention[] = [
      at(40 * SECOND, { kind: 'cut', link: 'b-c' }),
      at(40 * SECOND + 200 * MILLISECOND, { kind: 'cut', link: 'b-d' }),
    ];
    const told = messages(
      run(
        network(
          [
            ['a', 'b'],
            ['b', 'c'],
            ['b', 'd'],
            ['a', 'e'],
          ],
          { updateInterval: 1000 * SECOND, updateJitter: 0 },
        ),
        60 * SECOND,
        cuts,
      ),
    )
      .filter(({ from, to, time }) => from === 'b' && to === 'a' && time >= 40 * SECOND)
      .map(({ time, message }) => [time - 40 * SECOND, message.kind === 'Response' && message.routes] as const);
    expect(told.map(([, routes]) => routes)).toEqual([[['c', 16]], [['d', 16]]]);
    const [[first], [second]] = [told[0]!, told[1]!];
    expect([
      first < 200 * MILLISECOND,
      second - first >= SECOND - 200 * MILLISECOND,
      second - first <= 5 * SECOND,
    ]).toEqual([true, true, true]);
  });
});

/** A router beside b, which draws the lowest numbers or the highest. */
function timersOf(draw: (below: number) => number): { readonly update: number; readonly trigger: number } {
  const self = Object.assign(
    new Recorder<Config, Message, Timer>('a', defaultsOf(distanceVectorSettings), [
      { link: 'a-b', neighbour: 'b', cost: 1, up: true },
    ]),
    { random: draw },
  );
  const state = protocol.start(self, self.config);
  protocol.receive(self, state, 'b', { kind: 'Response', routes: [['c', 1]], triggered: false }, 'a-b');
  return { update: self.timers.get('update')! / SECOND, trigger: self.timers.get('trigger')! / SECOND };
}

test('3.8 and 3.10.1: regular updates are 25 to 35 seconds apart, triggered ones at least 1 to 5', () => {
  expect([timersOf(() => 0), timersOf((below) => below - 1)]).toEqual([
    { update: 25, trigger: 1 },
    { update: 35, trigger: 5 },
  ]);
});

describe('3.4.3, split horizon', () => {
  const toldBack = (splitHorizon: Config['splitHorizon']) => {
    const result = run(
      network(
        [
          ['a', 'b'],
          ['b', 'c'],
        ],
        { splitHorizon },
      ),
      70 * SECOND,
    );
    const last = messages(result).findLast(({ from, to }) => from === 'a' && to === 'b')!.message;
    return last.kind === 'Response' ? last.routes : [];
  };

  test('simple: a router leaves out what it learnt from the neighbour', () =>
    expect(toldBack('simple')).toEqual([['a', 0]]));
  test('with poisoned reverse: it says that it is not reachable', () =>
    expect(toldBack('poisoned')).toEqual([
      ['a', 0],
      ['b', 16],
      ['c', 16],
    ]));
  test('off: it tells everything', () =>
    expect(toldBack('off')).toEqual([
      ['a', 0],
      ['b', 1],
      ['c', 2],
    ]));

  test('a router that ignores it is caught', () => {
    const result = run(
      {
        ...network([
          ['a', 'b'],
          ['b', 'c'],
        ]),
        bugs: ['no-split-horizon'],
      },
      20 * SECOND,
    );
    expect(violations(result)[0]).toContain('distance-vector.horizon-is-split');
  });
});

describe('4, message format', () => {
  test('a packet holds at most 25 entries of 20 bytes', () => {
    const star = Array.from({ length: 30 }, (_item, index): Edge => ['hub', `n${10 + index}`]);
    const sizes = received(run(network(star), 70 * SECOND), 'Response')
      .filter(({ node, time }) => node === 'n10' && time > 20 * SECOND)
      .map(({ input }) => input.bytes - 46);
    expect([...new Set(sizes)].sort((a, b) => b - a)).toEqual([504, 124]);
  });
});

/** What y and z take for their distance to x after each round of the Kurose & Ross triangle. */
function rounds(splitHorizon: string, cost: number, count: number): [y: number, z: number][] {
  const changed = {
    ...badNews,
    processes: badNews.processes.map((process) => ({ ...process, config: { ...process.config, splitHorizon } })),
    interventions: badNews.interventions.map((action) => ({
      ...action,
      do: { kind: 'set-link', link: 'x-y', set: { cost } } as const,
    })),
  };
  const first = 180 * SECOND;
  const { kernel } = run(changed, first - 1);
  return Array.from({ length: count }, (_item, round) => {
    while (kernel.step(first + round * 30 * SECOND + SECOND));
    const to = (node: string): number => tableGet(kernel.worldView.routes(node), 'x')?.cost ?? Infinity;
    return [to('y'), to('z')];
  });
}

describe('rounds after a link has changed its cost', () => {
  test('4 becomes 60: y holds 6 in round 1, z holds 49 in round 44, and all is right after 47', () => {
    const found = rounds('off', 60, 50);
    expect([found[0], found[43]?.[1], found[45], found[46], found[49]]).toEqual([
      [6, 5],
      49,
      [50, 50],
      [51, 50],
      [51, 50],
    ]);
  });
  test('with poisoned reverse: 3 rounds', () =>
    expect(rounds('poisoned', 60, 5)).toEqual([
      [60, 5],
      [60, 50],
      [51, 50],
      [51, 50],
      [51, 50],
    ]));
  test('4 becomes 1: 2 rounds', () =>
    expect(rounds('off', 1, 4)).toEqual([
      [1, 5],
      [1, 2],
      [1, 2],
      [1, 2],
    ]));
});

/** The distances that a router believed in after the cut, one after the other. */
function believed(result: Run, node: string): number[] {
  return notes(result, 'distance-vector.distance')
    .filter((noted) => noted.node === node && noted.time > 39 * SECOND)
    .map(({ args }) => Number(args['metric']));
}

describe('scenarios', () => {
  const withHorizon = (splitHorizon: string) => ({
    ...countToInfinity,
    processes: countToInfinity.processes.map((process) => ({
      ...process,
      config: { ...process.config, splitHorizon },
    })),
  });

  test('two routers count to 16, by 2 each time round', () => {
    const counted = believed(run(countToInfinity, countToInfinity.horizon), 'A');
    expect(counted).toEqual([4, 6, 8, 10, 12, 14, 16]);
  });

  test.each(['simple', 'poisoned'])('with split horizon (%s) they do not', (splitHorizon) => {
    expect(believed(run(withHorizon(splitHorizon), countToInfinity.horizon), 'A')).toEqual([16]);
  });

  test('in the chart, a router loses its distance with its table', () => {
    const crash = at(30 * SECOND, { kind: 'crash', node: 'B' });
    const { folds, world, worldView } = run({ ...countToInfinity, interventions: [crash] }, 31 * SECOND).kernel;
    const chart = folds.chartReading(world, worldView).charts.find((each) => each.kind === 'lines')!;
    expect(chart.lines.find(({ name }) => name === 'B')!.points.at(-1)).toEqual([30 * SECOND, 16]);
  });

  test('three routers count, although the reverse is poisoned', () => {
    const counted = believed(run(loopOfThree, loopOfThree.horizon), 'A');
    expect(counted.at(-1)).toBe(16);
    expect(counted.filter((distance) => distance > 4 && distance < 16).length).toBeGreaterThan(2);
  });
});
