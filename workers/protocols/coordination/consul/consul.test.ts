// What Consul's documentation promises of its registry, its three ways to read, and its locks.
import { describe, expect, test } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { SECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { at, notes, received, run, violations, type Run } from '../../../dev/testing/run.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { consulStop } from '../scenarios/graceful-stop.ts';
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

  test('a read that fails as the one before did is still told as a failure', () => {
    const again = notes(run(splitRegistry, 15 * SECOND), 'consul.found-again');
    expect(again.findLast(({ node, args }) => node === 'app1' && args['mode'] === 'consistent')!.args['form']).toBe(
      'no-leader',
    );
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

  test('a check is critical until its first result', () => {
    const done = run({ ...withSettings(serviceGone, { checkStatus: 'critical' }), workload: [] }, 7 * SECOND);
    const health = notes(done, 'consul.catalogue').filter(
      ({ node, args }) => node === 'S1' && args['member'] === 'web3',
    );
    const [first] = received(done, 'Write');
    expect(first!.input.message).toMatchObject({ command: { kind: 'register', passing: false } });
    expect(health.at(-1)!.args['form']).toBe('passing');
    expect(found(done, 'app', 'default')).toBe('web1,web2,web3');
  });

  test('an agent finds a broken program with its next check', () => {
    // Checks every 5 s; it breaks at 3 s.
    const time = known(run(serviceGone, 12 * SECOND), 'web1');
    expect(time).toBeGreaterThan(3);
    expect(time).toBeLessThan(3 + 5.1);
  });

  test('a program that reports is missed when its TTL has passed since its last report', () => {
    expect(known(run(withSettings(serviceGone, { check: 'ttl' }), 12 * SECOND), 'web1')).toBeCloseTo(5 / 3 + 5, 1);
  });

  test('an agent that has left does not register its service again, until it joins', () => {
    const asks = (seconds: number, kind: string) =>
      at(seconds * SECOND, { kind: 'request', node: 'web3', process: 'gossip', request: { kind } });
    const quiet = { ...withSettings(serviceGone, { syncInterval: 2 * SECOND }), workload: [], interventions: [] };
    const until = (seconds: number) => run(quiet, seconds * SECOND, [asks(3, 'leave'), asks(12, 'join')]);
    expect([11, 17].map((seconds) => found(until(seconds), 'app', 'default'))).toEqual(['web1,web2', 'web1,web2,web3']);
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
    // The last renewal was at 5 s.
    expect(ended).toBeGreaterThan(5 + 2 * 10);
    expect(ended).toBeLessThan(5 + 2 * 10 + 1.1);
  });

  test('a holder that is cut off lets go after the keepalive of its connection and the retries of its query', () => {
    const cuts = ['S1-db1', 'S2-db1', 'S3-db1', 'db1-db2'].map((link) => ({ link }));
    const done = run({ ...lockDelay, interventions: [] }, 60 * SECOND, [at(8 * SECOND, { kind: 'partition', cuts })]);
    const lost = notes(done, 'consul.lock').find(({ args }) => args['form'] === 'unreachable')!;
    expect(lost.node).toBe('db1');
    expect(lost.time / SECOND).toBeGreaterThan(8 + 10);
    expect((done.kernel.worldView.state('db1', 'consul') as AgentState).holds).toBe(false);
  });

  test.each(['kept', 'synced'] as const)('a holder keeps its lock when the leader crashes (disk %s)', (disk) => {
    const done = run({ ...lockDelay, interventions: [] }, 60 * SECOND, [
      at(8 * SECOND, { kind: 'crash', node: 'S1', disk }),
    ]);
    expect(notes(done, 'consul.lock').map(({ node }) => node)).toEqual(['db1']);
  });

  test('a holder that restarts has a new session, and waits until the old one has ended', () => {
    const done = run(lockDelay, 20 * SECOND, [at(8.5 * SECOND, { kind: 'restart', node: 'db1' })]);
    expect(locked(done).map(({ node }) => node)).toEqual(['db1']);
  });

  test('a stop hands the lock over at once and leaves the catalogue; a crash costs the lock-delay', () => {
    const done = run(consulStop, 60 * SECOND);
    const [, second, third] = locked(done);
    expect(locked(done).map(({ node }) => node)).toEqual(['db1', 'db2', 'db1']);
    expect(second!.time).toBeLessThan(4.2 * SECOND);
    expect(third!.time).toBeGreaterThan((12 + 15) * SECOND);
    const left = notes(done, 'consul.catalogue').find(({ args }) => args['form'] === 'left')!;
    expect(left.time).toBeLessThan(6 * SECOND);
  });

  test('a server that is stopped does not leave', () => {
    const done = run({ ...lockDelay, interventions: [] }, 5 * SECOND, [at(4 * SECOND, { kind: 'stop', node: 'S2' })]);
    expect(done.kernel.worldView.state('S2', 'consul')).toBeUndefined();
    expect(notes(done, 'gossip.leave')).toEqual([]);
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

test('a timeout names the server that was asked, although gossip has changed the list since', () => {
  const cuts = ['S1-db2', 'S2-db2', 'S3-db2', 'db1-db2'].map((link) => ({ link }));
  const interventions = [...lockDelay.interventions, happens('apart', 20 * SECOND, { kind: 'partition', cuts })];
  const { events } = run({ ...lockDelay, interventions }, 60 * SECOND);
  const timeouts = events.flatMap(({ effects, cause }) =>
    effects.flatMap((each) => (each.kind === 'note' && each.key === 'consul.timeout' ? [{ ...each, cause }] : [])),
  );
  expect(timeouts.length).toBeGreaterThan(5);
  for (const { args, cause } of timeouts) {
    expect(events[cause!]!.effects).toContainEqual(expect.objectContaining({ kind: 'send', to: args['server'] }));
  }
});
