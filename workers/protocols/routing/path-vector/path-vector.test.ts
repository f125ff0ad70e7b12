// RFC 4271 (BGP-4), and what Gao & Rexford and Griffin, Shepherd & Wilfong found out about its policies.
import { describe, expect, test, vi } from 'vitest';
import type { Scenario } from '../../../core/model/scenario.ts';
import { defaultsOf } from '../../../core/model/setting.ts';
import { emptyTable, tableGet } from '../../../core/util/table.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { link } from '../../shared/scenarios/topology.ts';
import { plainNode, routingScenario } from '../scenarios/build.ts';
import { badGadget, goodGadget, undecidedGadget } from '../scenarios/gadgets.ts';
import { routeLeak } from '../scenarios/route-leak.ts';
import { Recorder } from '../testing/recorder.ts';
import { at, metric, notes, received, run, violations, type Run } from '../../../dev/testing/run.ts';
import { pathVectorInvariants } from './checks.ts';
import { stableOutcomes } from './outcomes.ts';
import { pathVector } from './protocol.ts';
import { pathVectorSettings } from './settings.ts';
import type { Config, Message, State, Timer } from './state.ts';

function network(edges: readonly (readonly [string, string])[], config: Partial<Config> = {}): Scenario {
  const ids = [...new Set(edges.flat())].sort();
  return routingScenario({
    id: 'routing-test',
    text: { en: { title: '', watch: '', try: '' }, zh: { title: '', watch: '', try: '' } },
    nodes: ids.map(plainNode),
    links: edges.map(([a, b]) => link(a, b, { latency: 10 * MILLISECOND })),
    processes: [{ protocol: 'path-vector', nodes: 'all', config }],
  });
}

function wayOf({ kernel }: Run, from: string, to: string): string | undefined {
  return tableGet((kernel.worldView.state(from, 'path-vector') as State).choices, to)?.path.join(' ');
}

describe('RFC 4271', () => {
  const square = [
    ['a', 'b'],
    ['b', 'c'],
    ['c', 'd'],
    ['a', 'd'],
  ] as const;

  test('5.1.2: each network puts itself before the way that it tells', () => {
    const result = run(network(square), 60 * SECOND);
    expect([wayOf(result, 'a', 'b'), wayOf(result, 'a', 'c')]).toEqual(['a b', 'a b c']);
  });

  test('9.1.2: a way that leads through oneself is not taken, so nothing is counted to infinity', () => {
    const cut = at(60 * SECOND, { kind: 'cut', link: 'b-c' });
    const result = run(
      network([
        ['a', 'b'],
        ['b', 'c'],
      ]),
      300 * SECOND,
      [cut],
    );
    expect([wayOf(result, 'a', 'c'), wayOf(result, 'b', 'c')]).toEqual([undefined, undefined]);
  });

  /** A network beside b, which draws the lowest number or the highest. */
  const advertisesAfter = (draw: (below: number) => number): number => {
    const self = Object.assign(
      new Recorder<Config, Message, Timer>('a', defaultsOf(pathVectorSettings), [
        { link: 'a-b', neighbour: 'b', cost: 1, up: true },
      ]),
      { random: draw },
    );
    pathVector.receive(self, pathVector.start(self, self.config), 'b', { kind: 'Open', heard: false }, 'a-b');
    return self.timers.get('advertise:a-b')! / SECOND;
  };

  test('10, MinRouteAdvertisementInterval: two updates to one neighbour are 30 seconds apart, or up to a quarter less', () => {
    expect([advertisesAfter(() => 0), advertisesAfter((below) => below - 1)]).toEqual([30, 22.5]);
  });

  test('10, KeepaliveTime: a neighbour hears something every 30 seconds', () => {
    const times = received(run(network([['a', 'b']]), 100 * SECOND), 'Keepalive')
      .filter(({ node }) => node === 'a')
      .map(({ time }) => Math.floor(time / SECOND));
    expect(times).toEqual([30, 60, 90]);
  });

  test('10, HoldTime: a session ends after 90 seconds of silence', () => {
    const deaf = at(10_500 * MILLISECOND, { kind: 'set-link', link: 'a-b', set: { loss: 1 } });
    const [ended] = notes(
      run(network([['a', 'b']], { keepaliveInterval: SECOND }), 120 * SECOND, [deaf]),
      'path-vector.hold-expired',
    );
    // The last message came at 10 s and a hundredth.
    expect(Math.floor(ended!.time / SECOND)).toBe(100);
  });

  test('nothing is missing after a time in which messages are lost', () => {
    const lossy = network(square);
    const links = lossy.topology.links.map((each) => {
      const direction = { ...each.directions[0], loss: 0.2 };
      return { ...each, directions: [direction, direction] as const };
    });
    const whole = at(200 * SECOND, { kind: 'set-link', link: 'a-b', set: { loss: 0 } });
    const rest = square
      .slice(1)
      .map(([a, b], index) => at(200 * SECOND, { kind: 'set-link', link: `${a}-${b}`, set: { loss: 0 } }, index + 1));
    const result = run({ ...lossy, topology: { ...lossy.topology, links } }, 500 * SECOND, [whole, ...rest]);
    expect([wayOf(result, 'a', 'c'), wayOf(result, 'b', 'd'), wayOf(result, 'd', 'b')]).toEqual([
      'a b c',
      'b a d',
      'd a b',
    ]);
  });
});

describe('withdrawals', () => {
  const cut = at(6 * SECOND, { kind: 'cut', link: 'East-Museum' });

  test('one that waits for the advertisement interval outlasts a change of the settings', () => {
    const shown = at(7 * SECOND, { kind: 'configure', process: 'path-vector', set: { destination: 'School' } });
    const result = run(routeLeak, 200 * SECOND, [cut, shown]);
    const ways = ['West', 'School', 'Shop'].map((node) => wayOf(result, node, 'Museum'));
    expect([ways, violations(result)]).toEqual([[undefined, undefined, undefined], []]);
  });

  test('the checks find a route over a link that is gone, and a missing route', () => {
    const { worldView } = run(network([['a', 'b']]), 60 * SECOND).kernel;
    const fault = (name: string) =>
      pathVectorInvariants.find((check) => check.name === name)!.settled!(worldView, null);
    vi.spyOn(worldView, 'routes').mockReturnValue(emptyTable());
    expect(fault('path-vector.routes-optimal')).toMatchObject({ expected: 1, found: null });
    vi.spyOn(worldView, 'isLinkUsable').mockReturnValue(false);
    expect(fault('path-vector.routes-exist')).toEqual({ node: 'a', to: 'b', path: 'a b' });
  });

  test('path exploration in a clique repeats choices, and is no oscillation', () => {
    const ids = ['0', '1', '2', '3', '4', '5', '6'];
    const pairs = ids.flatMap((a, index) => ids.slice(index + 1).map((b) => [a, b] as const));
    const clique = network([['O', '0'], ...pairs], { origins: ['O'], advertisementInterval: 0 });
    const links = clique.topology.links.map(({ ends }, index) =>
      link(...ends, { latency: (1 + ((index * 7) % 19)) * MILLISECOND }),
    );
    const gone = at(100 * SECOND, { kind: 'cut', link: 'O-0' });
    const result = run({ ...clique, topology: { ...clique.topology, links } }, 300 * SECOND, [gone]);
    expect([wayOf(result, '6', 'O'), violations(result)]).toEqual([undefined, []]);
  });
});

describe('Gao & Rexford: customers, peers, providers', () => {
  test('ways over a peer are told to customers only, so nobody carries traffic for nothing', () => {
    const result = run(routeLeak, routeLeak.horizon);
    expect([wayOf(result, 'West', 'Museum'), wayOf(result, 'School', 'Museum'), violations(result)]).toEqual([
      'West East Museum',
      'School West East Museum',
      [],
    ]);
  });

  test('a leak draws the traffic between two providers through their customer', () => {
    const leaking = {
      ...routeLeak,
      processes: routeLeak.processes.map((process) => ({ ...process, config: { ...process.config, leaks: ['Shop'] } })),
    };
    const result = run(leaking, routeLeak.horizon);
    expect([wayOf(result, 'West', 'Museum'), violations(result)]).toEqual(['West Shop East Museum', []]);
    expect(result.kernel.world.losses).toMatchObject([
      { invariant: 'path-vector.no-valleys', args: { through: 'Shop' } },
    ]);
  });

  test('who tells everybody everything is caught', () => {
    expect(violations(run({ ...routeLeak, bugs: ['tells-everybody'] }, routeLeak.horizon))[0]).toContain(
      'path-vector.no-valleys',
    );
  });
});

/** Whether nobody sends an update any more in the last half minute. */
function isQuiet({ events }: Run, until: number): boolean {
  return !events.some(
    ({ time, effects }) =>
      time > until - 30 * SECOND &&
      effects.some((effect) => effect.kind === 'send' && (effect.message as Message).kind === 'Update'),
  );
}

describe('Griffin, Shepherd & Wilfong: the stable paths problem', () => {
  const rankingsOf = ({ processes }: Scenario): readonly string[] =>
    (processes[0]!.config as Partial<Config>).rankings ?? [];
  const ended = (scenario: Scenario, seed = 1): Run => run({ ...scenario, seed }, scenario.horizon);

  test('the good gadget has one stable outcome, and reaches it', () => {
    expect(stableOutcomes(rankingsOf(goodGadget))).toEqual([['1 3 0', '2 0', '3 0']]);
    const result = ended(goodGadget);
    expect([wayOf(result, '1', '0'), wayOf(result, '2', '0'), wayOf(result, '3', '0')]).toEqual([
      '1 3 0',
      '2 0',
      '3 0',
    ]);
    expect([violations(result), isQuiet(result, goodGadget.horizon)]).toEqual([[], true]);
  });

  test('the undecided one has two, and chance decides', () => {
    expect(stableOutcomes(rankingsOf(undecidedGadget))).toEqual([
      ['1 2 0', '2 0'],
      ['1 0', '2 1 0'],
    ]);
    const outcomes = [1, 2, 3, 4, 5, 6, 7, 8].map((seed) => wayOf(ended(undecidedGadget, seed), '1', '0'));
    expect(new Set(outcomes)).toEqual(new Set(['1 2 0', '1 0']));
  });

  test('the bad one has none, and never settles: that is found and said', () => {
    const result = ended(badGadget);
    expect([metric(result, 'stableOutcomes'), isQuiet(result, badGadget.horizon)]).toEqual([0, false]);
    expect(violations(result)[0]).toContain('path-vector.settles');
  });
});
