import { expect, test } from 'vitest';
import { registry } from '../../protocols/registry.ts';
import type { TapeEvent } from '../model/event.ts';
import { Moments } from './moments.ts';

const note = (key: string): TapeEvent['effects'][number] => ({ kind: 'note', key, args: {} });
const eventWith = (event: number, ...keys: readonly string[]): TapeEvent => ({
  event,
  time: event,
  cause: null,
  node: 'S1',
  process: 'raft',
  input: { kind: 'start', reason: 'boot' },
  effects: keys.map(note),
});

test('an event is told by its weightiest note, if that is a moment; a branch keeps those before it', () => {
  const moments = new Moments(registry);
  moments.add(eventWith(1, 'raft.heartbeat'));
  moments.add(eventWith(2, 'raft.election', 'raft.leader'));
  moments.add(eventWith(3, 'raft.truncate'));
  expect(moments.all.map(({ event, key }) => `${event} ${key}`)).toEqual(['2 raft.leader', '3 raft.truncate']);
  expect(new Moments(registry, moments.before(3)).all).toHaveLength(1);
});

test('only the newest 200 are kept', () => {
  const moments = new Moments(registry);
  for (let event = 0; event < 300; event++) moments.add(eventWith(event, 'raft.leader'));
  expect([moments.all.length, moments.all[0]?.event]).toEqual([200, 100]);
});
