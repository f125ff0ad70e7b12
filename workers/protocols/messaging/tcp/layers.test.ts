// A protocol that stands on TCP is the same protocol: it sends and gets the same messages, and knows nothing of it.
import { expect, test } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { at, metric, notes, received, run, violations, type Run } from '../../../dev/testing/run.ts';
import { raftOverTcp } from '../scenarios/tcp/raft-over-tcp.ts';
import { refused } from '../scenarios/tcp/refused.ts';

function raftWith(set: JsonObject): Run {
  return run(applySettings(raftOverTcp, { set }, registry), 3 * SECOND);
}

test('without loss a follower applies the same entries over TCP as over datagrams, and Raft sends no packet of its own', () => {
  const applied = (done: Run) =>
    notes(done, 'raft.apply')
      .flatMap(({ node, args }) => (node === 'S3' ? [args['command']] : []))
      .slice(0, 200);
  const [carried, datagrams] = [raftWith({ loss: 0 }), raftWith({ loss: 0, carries: [] })];
  expect(applied(datagrams)).toHaveLength(200);
  expect(applied(carried)).toEqual(applied(datagrams));
  const own = ({ events }: Run) =>
    events.filter(
      ({ process, effects }) => process === 'raft' && effects.some((effect) => effect.kind === 'send' && effect.flight),
    );
  expect(own(carried)).toEqual([]);
  expect(own(datagrams).length).toBeGreaterThan(200);
});

test('behind a lost segment whole messages wait, and are delivered at one instant', () => {
  const done = raftWith({ loss: 0.03 });
  const gaps = notes(done, 'tcp.gap').filter(({ args }) => Number(args['messages']) >= 3);
  const [closed] = notes(done, 'tcp.gap-closed').filter(({ time }) => time > gaps[0]!.time);
  const together = done.events.filter(
    ({ process, input, time, node }) =>
      process === 'raft' && input.kind === 'receive' && time === closed!.time && node === closed!.node,
  );
  expect(together.length).toBeGreaterThan(3);
  expect(violations(done)).toEqual([]);
});

test('the parts of a carried message’s delay add up to the time since it was sent', () => {
  const { events } = raftWith({ loss: 0.03 });
  const sentAt = new Map(
    events.flatMap(({ process, effects, time }) =>
      process === 'raft'
        ? effects.flatMap((effect) => (effect.kind === 'send' ? [[effect.packet, time] as const] : []))
        : [],
    ),
  );
  const late = events.flatMap(({ process, input, time }) =>
    process === 'raft' && input.kind === 'receive'
      ? [[time - sentAt.get(input.packet)!, input.queueing + input.transmission + input.propagation] as const]
      : [],
  );
  expect(late.length).toBeGreaterThan(100);
  expect(late.filter(([whole, parts]) => whole !== parts)).toEqual([]);
});

test('who starts again has forgotten its connections: the others learn it by a reset, and connect anew', () => {
  const crash = [at(SECOND, { kind: 'crash', node: 'S3' }), at(1100 * MILLISECOND, { kind: 'restart', node: 'S3' })];
  const done = run(applySettings(raftOverTcp, { set: { loss: 0 } }, registry), 4 * SECOND, crash);
  expect(notes(done, 'tcp.reset').length).toBeGreaterThan(0);
  expect(
    received(done, 'AppendEntries').filter(({ node, time }) => node === 'S3' && time > 2 * SECOND).length,
  ).toBeGreaterThan(0);
  expect(violations(done)).toEqual([]);
});

test('a balancer loses what it sends to a server that refuses connections, until health checks find it', () => {
  const done = run(refused, refused.horizon);
  const lost = done.events.filter(
    ({ input }) => input.kind === 'drop' && input.reason === 'connection' && input.to === 'S2',
  );
  expect(lost.length).toBeGreaterThan(3);
  expect(notes(done, 'balance.down').map(({ args }) => args['target'])).toEqual(['S2']);
  expect(metric(done, 'requestsDropped')).toBeLessThan(10);
});
