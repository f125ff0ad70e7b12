// What Consul's documentation promises of its registry, its three ways to read, and its locks.
import { describe, expect, test } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { SECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { at, notes, run, violations, type Run } from '../../routing/testing/run.ts';
import { lockDelay } from '../scenarios/lock-delay.ts';
import { serviceGone } from '../scenarios/service-gone.ts';
import { splitRegistry } from '../scenarios/split-registry.ts';
import type { AgentState, Mode } from './state.ts';

const withSettings = (scenario: Scenario, set: JsonObject): Scenario => applySettings(scenario, { set }, registry);

function found({ kernel }: Run, reader: string, mode: Mode): string {
  const last = (kernel.worldView.state(reader, 'consul') as AgentState).found.find((each) => each.mode === mode)!;
  return last.status === 'OK' ? last.nodes.join() : last.status;
}

const answers = (done: Run, reader: string): readonly string[] =>
  (['default', 'consistent', 'stale'] as const).map((mode) => found(done, reader, mode));

describe('on both sides of a cut (Consistency Modes)', () => {
  test('without a leader only stale reads are answered, from what was known before', () => {
    const done = run(splitRegistry, 30 * SECOND);
    expect(answers(done, 'app1')).toEqual(['NO_LEADER', 'NO_LEADER', 'web1,web2']);
    expect(answers(done, 'app2')).toEqual(['web2', 'web2', 'web2']);
  });

  test('the rows of “On one clock” end with the same answers', () => {
    const { folds, world, worldView } = run(splitRegistry, 30 * SECOND).kernel;
    const last = folds.chartReading(world, worldView).activity!.map(({ name, spans }) => [name, spans.at(-1)!.text]);
    expect(Object.fromEntries(last)).toMatchObject({
      'app1 default': '',
      'app1 stale': 'web1, web2',
      'app2 consistent': 'web2',
    });
  });

  test('a leader that does not notice answers default reads from an old catalogue, and consistent ones not at all', () => {
    const done = run(withSettings(splitRegistry, { checkQuorum: false }), 30 * SECOND);
    expect(answers(done, 'app1')).toEqual(['web1,web2', 'SILENCE', 'web1,web2']);
  });

  test('once it is whole again all say the same', () => {
    const done = run(splitRegistry, 100 * SECOND);
    expect([...answers(done, 'app1'), ...answers(done, 'app2')]).toEqual(Array(6).fill('web1,web2'));
  });
});

describe('health checks', () => {
  const known = (done: Run, member: string): number =>
    notes(done, 'consul.catalogue').find(({ args }) => args['member'] === member && args['form'] === 'critical')!.time /
    SECOND;

  test('an agent finds a broken program with its next check', () => {
    // Checks every 5 s from the start; it breaks at 3 s.
    expect(known(run(serviceGone, 12 * SECOND), 'web1')).toBeCloseTo(5, 0);
  });

  test('a program that reports is missed when its TTL has passed', () => {
    expect(known(run(withSettings(serviceGone, { check: 'ttl' }), 12 * SECOND), 'web1')).toBeCloseTo(8, 0);
  });

  test('a machine that fails is found by gossip, whatever its checks had said', () => {
    const done = run(serviceGone, 40 * SECOND);
    expect(
      notes(done, 'consul.catalogue').some(({ args }) => args['member'] === 'web2' && args['form'] === 'dead'),
    ).toBe(true);
    expect(found(done, 'app', 'default')).toBe('web3');
  });
});

describe('sessions and locks', () => {
  const locked = (done: Run) =>
    notes(done, 'consul.lock')
      .filter(({ args }) => args['form'] === undefined)
      .map(({ node, time }) => ({ node, time }));

  test('after a session has ended its lock is held back for the lock-delay', () => {
    const done = run(lockDelay, 60 * SECOND);
    expect(locked(done).map(({ node }) => node)).toEqual(['db1', 'db2']);
    const ended = notes(done, 'consul.session-ended')[0]!.time;
    expect(locked(done)[1]!.time - ended).toBeGreaterThan(5 * SECOND);
  });

  test('without a lock-delay, a holder that is cut off and its successor both believe that they hold the lock', () => {
    const cuts = ['S1-db1', 'S2-db1', 'S3-db1', 'db1-db2'].map((link) => ({ link }));
    const { kernel } = run({ ...withSettings(lockDelay, { lockDelay: 0 }), interventions: [] }, 25 * SECOND, [
      at(8 * SECOND, { kind: 'partition', cuts }),
    ]);
    expect(kernel.folds.chartReading(kernel.world, kernel.worldView).charts).toContainEqual(
      expect.objectContaining({
        id: 'holders',
        findings: [{ key: 'consul.chart.believe', args: { nodes: ['db1', 'db2'], count: 2 } }, expect.anything()],
      }),
    );
  });

  test('a session that nobody renews ends after twice its TTL', () => {
    const cut = ['S1', 'S2', 'S3'].map((server) => ({ link: `${server}-db1` }));
    // db2 still hears from db1, so gossip does not take it for dead.
    const done = run({ ...lockDelay, interventions: [] }, 60 * SECOND, [
      at(8 * SECOND, { kind: 'partition', cuts: cut }),
    ]);
    const ended = notes(done, 'consul.session-ended')[0]!.time / SECOND;
    expect(ended).toBeGreaterThan(8 + 2 * 4 - 2.1);
    expect(ended).toBeLessThan(8 + 2 * 4 + 3);
  });
});

test('each rule that is turned off is missed by a check', () => {
  const broken = (scenario: Scenario, bug: string): readonly string[] => [
    ...new Set(violations(run({ ...scenario, bugs: [bug] }, 40 * SECOND)).map((violation) => violation.split(' ')[0]!)),
  ];
  expect(broken(withSettings(splitRegistry, { checkQuorum: false }), 'consul-trusts-the-leader')).toEqual([
    'consul.consistent',
  ]);
  expect(broken(lockDelay, 'consul-no-lock-delay')).toEqual(['consul.lock-delay']);
});
