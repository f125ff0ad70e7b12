// What protocols tell of their runs over time, computed here a second time from the tape.
import { describe, expect, test } from 'vitest';
import type { Track } from '../core/model/presentation/chart.ts';
import type { TapeEvent } from '../core/model/event.ts';
import type { AddressedIntervention } from '../core/model/intervention.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../core/model/time.ts';
import { Kernel } from '../core/kernel/kernel.ts';
import { builtinScenarios, registry } from './registry.ts';

type Told = {
  readonly events: readonly TapeEvent[];
  readonly track: (id: string) => Track;
  readonly figure: (id: string, name: string) => number | undefined;
};

function told(id: string, until: Nanoseconds, interventions?: readonly AddressedIntervention[]): Told {
  const scenario = builtinScenarios.find((each) => each.id === id)!;
  const kernel = new Kernel({
    scenario,
    seed: scenario.seed,
    registry,
    interventions: interventions ?? scenario.interventions,
  });
  const events: TapeEvent[] = [];
  while (kernel.nextTime !== null && kernel.nextTime <= until) events.push(kernel.step()!);
  const { tracks = [] } = kernel.folds.chartReading(kernel.world, kernel.worldView);
  const track = (wanted: string): Track => tracks.find((each) => each.id === wanted)!;
  return {
    events,
    track,
    figure: (wanted, name) => track(wanted).figures.find((each) => each.name.key === name)?.value,
  };
}

const noted = (events: readonly TapeEvent[], ...keys: readonly string[]) =>
  events.flatMap(({ time, node, effects }) =>
    effects.flatMap((effect) =>
      effect.kind === 'note' && keys.includes(effect.key) ? [{ time, node, args: effect.args }] : [],
    ),
  );

describe.each([
  ['raft-leader-crash', 'raft', 'index', 'term', ['raft.pre-election', 'raft.election']],
  ['paxos-chaos', 'multi-paxos', 'slot', 'command', ['multi-paxos.campaign']],
] as const)('%s', (id, protocol, index, tells, stands) => {
  const { events, track, figure } = told(id, 3.5 * SECOND);
  const elected = noted(events, `${protocol}.leader`);

  test('entries committed, and how long each took from its proposal to the first server that applied it', () => {
    const proposed = noted(events, `${protocol}.propose`);
    const first = new Map<number, { readonly time: number; readonly entry: string }>();
    for (const { time, args } of noted(events, `${protocol}.apply`)) {
      if (!first.has(Number(args[index]))) {
        first.set(Number(args[index]), { time, entry: `${String(args[index])} ${String(args[tells])}` });
      }
    }
    expect(first.size).toBeGreaterThan(3);
    expect(figure('commits', 'leadership.entries')).toBe(first.size);
    const took = [...first.values()].flatMap(({ time, entry }) =>
      proposed
        .filter(({ args }) => `${String(args[index])} ${String(args[tells])}` === entry)
        .slice(0, 1)
        .map((proposal) => [time, time - proposal.time]),
    );
    expect(track('latency').lanes.flatMap((lane) => (lane.kind === 'values' ? lane.marks : []))).toEqual(took);
  });

  test('the time without a leader is what lies between the terms', () => {
    expect(elected.length).toBeGreaterThan(0);
    expect(figure('leader', 'leadership.elected')).toBe(elected.length);
    const spans = track('leader').lanes.flatMap((lane) => (lane.kind === 'spans' ? lane.spans : []));
    expect(spans.map(({ from }) => from)).toEqual(elected.map(({ time }) => time));
    const gaps = spans.map(({ from }, at) => from - (spans[at - 1]?.until ?? 0));
    expect(figure('leader', 'leadership.without')).toBe(gaps.reduce((sum, gap) => sum + gap, 0));
    expect(noted(events, ...stands).length).toBeGreaterThan(0);
  });
});

test('while there is no leader, the parts of an earlier gap are not told', () => {
  const { finding, sums } = told('raft-leader-crash', 2.1 * SECOND).track('leader');
  expect([finding.key, sums]).toEqual(['leadership.none', []]);
});

test('while there is no leader, the last time without one is the present one', () => {
  const { figure } = told('raft-leader-crash', 2.1 * SECOND);
  const first = told('raft-leader-crash', SECOND).figure('leader', 'leadership.without')!;
  expect(figure('leader', 'leadership.last-gap')).toBe(figure('leader', 'leadership.without')! - first);
});

test('a paused leader is no working leader, as in the live metrics', () => {
  const { node } = noted(told('raft-leader-crash', SECOND).events, 'raft.leader').at(-1)!;
  const pause: AddressedIntervention = {
    id: 'pause',
    at: { time: SECOND, done: 0, order: 0 },
    do: { kind: 'pause', node: node!, for: 0.1 * SECOND },
  };
  const [during, after] = [1.09, 1.5].map((seconds) => told('raft-leader-crash', seconds * SECOND, [pause]));
  expect(during!.track('leader').finding.key).toBe('leadership.none');
  expect(after!.track('leader').outages).toEqual([{ from: SECOND, until: 1.1 * SECOND }]);
});

test('a transfer has no silence: the election is under way when the leader steps down', () => {
  expect(told('raft-transfer', 3 * SECOND).track('leader').sums[0]!.args).toEqual({
    silence: 0,
    election: 18.1,
    gap: 18.1,
  });
});

test('a leader that is replaced behind a partition leaves no gap, and that of the first election is not told for it', () => {
  const { finding, sums } = told('raft-lease', 2 * SECOND).track('leader');
  expect(finding.key).toBe('leadership.replaced');
  expect(sums).toEqual([]);
});

test('after a crash: silence until somebody stands, and the election, are the time without a leader', () => {
  const { events, track } = told('raft-leader-crash', 3.5 * SECOND);
  const crash = events.find(({ input }) => input.kind === 'intervention')!.time;
  const after = (...keys: readonly string[]): number => noted(events, ...keys).find(({ time }) => time > crash)!.time;
  const [stood, led] = [after('raft.pre-election', 'raft.election'), after('raft.leader')];
  const { silence, election, gap } = track('leader').sums[0]!.args as { readonly [name: string]: number };
  expect(silence).toBeCloseTo((stood - crash) / MILLISECOND, 0);
  expect(election).toBeCloseTo((led - stood) / MILLISECOND, 0);
  expect(gap).toBeCloseTo(silence! + election!, 9);
  expect(track('leader').outages).toContainEqual({ from: crash, until: led });
});

describe('a cut on the Abilene backbone', () => {
  const at = 10.4 * SECOND;
  const cut: AddressedIntervention = {
    id: 'cut',
    at: { time: at, done: 0, order: 0 },
    do: { kind: 'cut', link: 'DNVR-KSCY' },
  };
  const { events, track, figure } = told('routing-abilene', 11 * SECOND, [cut]);
  const since = events.filter(({ time }) => time >= at);

  test('convergence ends with the last route that changed, and its parts add up', () => {
    const changed = since.filter(({ effects }) =>
      effects.some((effect) => effect.kind === 'routes' && effect.changed > 0),
    );
    const parts = ['notice', 'tell', 'wait'].map((part) => figure('convergence', `link-state.converged.${part}`)!);
    expect(parts.every((part) => part > 0)).toBe(true);
    expect(parts.reduce((sum, part) => sum + part, 0)).toBe(changed.at(-1)!.time - at);
  });

  test('messages and bytes are what the routers sent since, Hellos aside', () => {
    const sent = since
      .flatMap(({ process, effects }) =>
        process === 'link-state' ? effects.flatMap((effect) => (effect.kind === 'send' ? [effect] : [])) : [],
      )
      .filter(({ message }) => (message as { readonly kind: string }).kind !== 'Hello');
    expect(sent.length).toBeGreaterThan(10);
    expect(figure('convergence', 'routing.converged.messages')).toBe(sent.length);
    expect(figure('convergence', 'routing.converged.bytes')).toBe(sent.reduce((sum, { bytes }) => sum + bytes, 0));
  });

  test('from the cut until a probe arrives that was sent after it, there was no way', () => {
    const sent = new Map(noted(events, 'probe.sent').map(({ time, args }) => [args['number'], time]));
    const back = noted(since, 'probe.received', 'probe.gap', 'probe.late').find(
      ({ args }) => sent.get(args['number'])! > at,
    )!;
    expect(track('probes').outages).toEqual([{ from: at, until: back.time }]);
  });
});

test('an LSA that was held back from an earlier change does not count as the detection of a cut', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'routing-lost-hello')!;
  const slower: AddressedIntervention = {
    id: 'slower',
    at: { time: 0, done: 0, order: 0 },
    do: { kind: 'configure', process: 'link-state', set: { deadInterval: 20 * SECOND } },
  };
  const { figure } = told(scenario.id, 53 * SECOND, [slower, ...scenario.interventions]);
  expect(figure('convergence', 'link-state.converged.notice')).toBeGreaterThan(10 * SECOND);
  expect(figure('convergence', 'link-state.converged.tell')).toBeLessThan(SECOND);
});

test.each([
  ['routing-loop-of-three', 'distance-vector'],
  ['routing-policies-agree', 'path-vector'],
])('%s: converging ends with the last route that changes, and so do the messages that it costs', (id, protocol) => {
  const { events, figure } = told(id, 400 * SECOND);
  const disturbed = events.findLast(({ input }) => input.kind === 'intervention');
  const since = events.filter(({ event, process }) => process === protocol && event > (disturbed?.event ?? -1));
  const changes = since.filter(({ effects }) =>
    effects.some((effect) => effect.kind === 'routes' && effect.changed > 0),
  );
  const sent = (list: readonly TapeEvent[]): number =>
    list.flatMap(({ effects }) => effects.filter(({ kind }) => kind === 'send')).length;
  const last = changes.at(-1)!;
  expect(figure('convergence', 'routing.converged.first')).toBe(changes[0]!.time - (disturbed?.time ?? 0));
  expect(figure('convergence', 'routing.converged.rest')).toBe(last.time - changes[0]!.time);
  expect(figure('convergence', 'routing.converged.messages')).toBe(
    sent(since.filter(({ event }) => event <= last.event)),
  );
  expect(figure('convergence', 'routing.converged.messages')).toBeLessThan(sent(since));
});
