// Multi-Paxos: what its scenarios promise in their words, and each rule that can be turned off with the run that misses
// it.
import { describe, expect, test } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { Explorer } from '../../../analysis/explore/explore.ts';
import { huntSeed } from '../../../analysis/hunt/hunt.ts';
import { survivableFaults } from '../../../core/model/fault.ts';
import type { Scenario, WorkloadRequest } from '../../../core/model/scenario.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { registry } from '../../registry.ts';
import { metric, notes, run, violations, type Run } from '../../../dev/testing/run.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { meshOf, nodesOf, serversOf } from '../../shared/scenarios/topology.ts';
import { logPanel } from '../log.ts';
import { multiPaxosOn } from '../scenarios/build.ts';
import { besideRaft, chaos, failover, gap, multi } from '../scenarios/multi.ts';
import { slotsFrom } from './slots.ts';
import type { State } from './state.ts';

const toEnd = (scenario: Scenario): Run => run(scenario, scenario.horizon);
const commands = (done: Run, node: NodeId): unknown[] =>
  slotsFrom(done.kernel.worldView.state(node, 'multi-paxos') as State, 1).map(({ command }) =>
    command.kind === 'no-op' ? null : command.data,
  );

test('promises are asked for once; then every command is one round trip to each server', () => {
  const sent = toEnd(multi).events.flatMap(({ effects }) =>
    effects.flatMap((effect) => (effect.kind === 'send' ? [(effect.message as { readonly kind: string }).kind] : [])),
  );
  const count = (kind: string): number => sent.filter((each) => each === kind).length;
  expect([count('Prepare'), count('Promise'), count('Accept'), count('Accepted')]).toEqual([4, 4, 80, 80]);
});

test('commands that are addressed to the crashed leader fail, each at its own time', () => {
  const reportAt = (time: number) => {
    const { kernel } = run(
      { ...multi, interventions: [happens('crash', 300 * MILLISECOND, { kind: 'crash', node: 'S1' })] },
      time,
    );
    return kernel.folds.report(kernel.world, time)!.headline;
  };
  expect(reportAt(400 * MILLISECOND)).toMatchObject({ done: 5, failed: 2 });
  expect(reportAt(multi.horizon)).toMatchObject({ done: 5, failed: 15, reliability: 0.25 });
  expect(reportAt(multi.horizon).metrics['longestSilenceMs']).toBeGreaterThan(4500);
});

test('a slot that a new leader decides again ends no gap between decisions', () => {
  const cuts = multi.topology.links.filter(({ ends }) => ends.includes('S1')).map(({ id }) => ({ link: id }));
  const cutOff = happens('cut', 400 * MILLISECOND, { kind: 'partition', cuts });
  const { kernel } = run({ ...multi, interventions: [cutOff] }, 1200 * MILLISECOND);
  const { metrics, time, lastDoneAt } = kernel.folds.report(kernel.world, 1200 * MILLISECOND)!.headline;
  expect(metrics['longestSilenceMs']).toBeGreaterThanOrEqual((time - lastDoneAt!) / MILLISECOND);
});

test('a gap has a row in the inspector', () => {
  const state = run(gap, 200 * MILLISECOND).kernel.worldView.state('S2', 'multi-paxos') as State;
  expect(
    logPanel(
      { log: state.log, last: state.lastSlot, committed: 0, termOf: ({ ballot }) => ballot, commandOf: () => 'x' },
      '',
      'B',
    ),
  ).toMatchObject({
    entries: [{ index: 2 }, { index: 1, command: '∅' }],
  });
});

test('a gap: the next leader closes it with a no-op, and all logs are the same', () => {
  const done = toEnd(gap);
  expect(notes(done, 'multi-paxos.leader').at(-1)!.args).toMatchObject({ slots: 1, gaps: 1 });
  for (const server of ['S2', 'S3', 'S4', 'S5']) expect(commands(done, server)).toEqual([null, 'x ← 2']);
});

test('the one that had failed learns the log of the others, and gives up its own command', () => {
  const back = {
    ...gap,
    interventions: [...gap.interventions, happens('back', 900 * MILLISECOND, { kind: 'restart', node: 'S1' })],
  };
  expect(commands(toEnd(back), 'S1')).toEqual([null, 'x ← 2']);
});

test('the clients of the store are served as on Raft', () => {
  const done = toEnd(chaos);
  expect(metric(done, 'operationsOk')! + metric(done, 'operationsFailed')!).toBe(240);
});

const asks = (time: number, node: NodeId, process: string, request: WorkloadRequest['request']): WorkloadRequest => ({
  time: time * MILLISECOND,
  node,
  process,
  request,
});
const apart = (left: readonly NodeId[], right: readonly NodeId[]): string[] =>
  left.flatMap((a) => right.map((b) => (a < b ? `${a}-${b}` : `${b}-${a}`)));

describe('without the rule', () => {
  test('any-ballot-accepted: an old leader has another command chosen in a slot that is decided', () => {
    const [servers, links] = [serversOf(5), apart(['S1'], ['S2', 'S3', 'S4', 'S5'])];
    const story: Scenario = {
      ...multi,
      topology: { nodes: nodesOf(servers), links: meshOf(servers, { latency: 5 * MILLISECOND, jitter: 0 }) },
      processes: [multiPaxosOn(servers)],
      workload: [
        asks(20, 'S1', 'multi-paxos', { kind: 'campaign' }),
        asks(110, 'S2', 'multi-paxos', { kind: 'campaign' }),
        asks(149, 'S2', 'multi-paxos', { kind: 'propose', data: 'new' }),
        asks(150, 'S1', 'multi-paxos', { kind: 'propose', data: 'old' }),
      ],
      interventions: [
        happens('apart', 100 * MILLISECOND, { kind: 'partition', cuts: links.map((link) => ({ link })) }),
        happens('heal', 140 * MILLISECOND, { kind: 'heal', links: links.slice(1) }),
      ],
    };
    expect(violations(toEnd(story))).toEqual([]);
    expect(violations(toEnd({ ...story, bugs: ['any-ballot-accepted'] })).join()).toContain(
      'multi-paxos.slot-agreement',
    );
  });

  test('read-unconfirmed: a leader that has been replaced answers with an old value', () => {
    expect(violations(toEnd(failover))).toEqual([]);
    expect(violations(toEnd({ ...failover, bugs: ['read-unconfirmed'] })).join()).toContain('linearizability');
  });

  test('majority-floor-half: exploring finds two servers that apply different commands', () => {
    const servers = serversOf(3);
    const workload = ['S1', 'S2'].map((node) => asks(10, node, 'multi-paxos', { kind: 'propose', data: node }));
    const small: Scenario = {
      ...multi,
      topology: { nodes: nodesOf(servers), links: meshOf(servers) },
      processes: [multiPaxosOn(servers)],
      workload,
    };
    const broken = (bugs: readonly string[]) =>
      new Explorer({ ...small, bugs }, registry, { losses: 0, duplicates: 0, crashes: 0 }).explore({
        states: 100_000,
        depth: 4,
      }).violations;
    expect(broken(['majority-floor-half'])).toMatchObject([{ invariant: 'multi-paxos.slot-agreement', depth: 4 }]);
    expect(broken([])).toEqual([]);
  });

  test.each(['accepted-forgotten', 'majority-floor-half'])('%s: hunting finds it', (bug) => {
    const hunt = { scenario: { ...chaos, bugs: [bug] }, registry, faults: survivableFaults };
    const failed = Array.from({ length: 80 }, (_item, at) => at + 1).find(
      (seed) => huntSeed(hunt, seed).outcome.result === 'violation',
    );
    expect(failed).toBeDefined();
  });
});

test('beside Raft: another protocol below the same clients, who ask for the same', () => {
  const [raft, paxos] = ['raft', 'multi-paxos'].map((protocol) =>
    toEnd(applySettings(besideRaft, { set: { protocol } }, registry)),
  );
  const asked = (done: Run): unknown[] =>
    notes(done, 'client.invoke')
      .map(({ args }) => [args['client'], args['text']])
      .slice(0, 100);
  expect(asked(paxos!)).toEqual(asked(raft!));
  expect([metric(raft!, 'leaderElections'), metric(paxos!, 'ballotsWon')]).toEqual([2, 2]);
});

test('a follower that knows of more chosen slots than its new leader fetches nothing', () => {
  const cut = happens('cut', 18 * MILLISECOND, { kind: 'cut', link: 'S1-S2' });
  const done = run({ ...multi, interventions: [cut] }, 300 * MILLISECOND);
  expect(notes(done, 'multi-paxos.leader').map(({ node }) => node)).toEqual(['S1', 'S2']);
  expect(notes(done, 'multi-paxos.fetch')).toEqual([]);
});

test('a leader that promises a higher ballot no longer counts as the leader', () => {
  const rival: WorkloadRequest = {
    time: 100 * MILLISECOND,
    node: 'S2',
    process: 'multi-paxos',
    request: { kind: 'campaign' },
  };
  const crash = happens('crash', 101 * MILLISECOND, { kind: 'crash', node: 'S2' });
  const { kernel } = run(
    { ...multi, workload: [multi.workload[0]!, rival], interventions: [crash] },
    150 * MILLISECOND,
  );
  const { tracks } = kernel.folds.chartReading(kernel.world, kernel.worldView);
  expect(tracks?.[0]?.finding).toMatchObject({ key: 'leadership.none' });
});
