/** Which steps the story of a failure tells, and in which words. */
import { expect, test } from 'vitest';
import { describeStory } from '../analysis/hunt/story.ts';
import type { Recording } from '../core/contract/types.ts';
import { defineProtocol, hunt, type Runnable, type Store } from './index.ts';
import { prepareScenario } from './scenario.ts';

const withoutFaults = { seeds: 1, faults: [] };

async function storyOf<State>(protocol: Runnable<State>): Promise<readonly string[]> {
  return (await hunt(protocol, withoutFaults)).story.map(({ text }) => text);
}

/** Among many ticks, n2 takes term 2 early, and n1 takes it much later. */
const sameTerm = defineProtocol<{ readonly term: number; readonly ticks: number }>({
  name: 'same-term',
  scenario: { nodes: 2 },
  start(self) {
    self.setTimer('tick', '10ms');
    self.setTimer('elect', self.id === 'n2' ? '55ms' : '505ms');
    return { term: 0, ticks: 0 };
  },
  receive: (_self, state) => state,
  expire(self, state, timer) {
    if (timer === 'elect') return { ...state, term: 2 };
    self.setTimer('tick', '10ms');
    return { ...state, ticks: state.ticks + 1 };
  },
  invariants: { 'terms differ': ({ n1, n2 }) => !n1?.term || n1.term !== n2?.term },
});

test('a story has the earlier step in which another node changed the field that breaks the invariant', async () => {
  const story = await storyOf(sameTerm);
  expect(story.filter((line) => line.includes('term 0 → 2'))).toEqual([
    'n2 has its timer elect expire; term 0 → 2',
    'n1 has its timer elect expire; term 0 → 2',
  ]);
});

test('a story is told in Chinese too', async () => {
  const { recording } = await hunt(sameTerm, withoutFaults);
  const { registry } = await prepareScenario(sameTerm, {});
  const story = describeStory(recording as Recording, registry, 'zh').map(({ text }) => text);
  expect(story).toContain('n2 的定时器 elect 到期；term 0 → 2');
});

test('a story shows that a message is older than its receiver, and which entry of a map it changes', async () => {
  type State = { readonly term: number; readonly match: { readonly [node: string]: number } };
  const takesOldAcks = defineProtocol<State, { readonly kind: 'Ack'; readonly term: number }>({
    name: 'takes-old-acks',
    scenario: { nodes: 2 },
    start(self) {
      if (self.id === 'n2') self.send('n1', { kind: 'Ack', term: 1 });
      return { term: self.id === 'n1' ? 3 : 1, match: { n1: 0, n2: 0 } };
    },
    receive: (_self, state, from) => ({ ...state, match: { ...state.match, [from]: 1 } }),
    invariants: { 'nothing matches': ({ n1 }) => !n1?.match['n2'] },
  });
  expect(await storyOf(takesOldAcks)).toContain('n1 (term 3) receives Ack {term: 1} from n2; match.n2 0 → 1');
});

test('the story of a wrong read has the step in which the algorithm took the last write', async () => {
  const forgetful = defineProtocol<{ readonly store: Store; readonly writes: number }>({
    name: 'forgetful',
    scenario: { nodes: 1, clients: 1 },
    start: () => ({ store: {}, writes: 0 }),
    receive: (_self, state) => state,
    request(self, state, request) {
      const { store, answer } = self.apply(state.store, request);
      self.reply(request, answer);
      if (request.op === 'get') return state;
      return { store: state.writes < 12 ? store : state.store, writes: state.writes + 1 };
    },
  });
  const story = await storyOf(forgetful);
  expect(story.at(-1)).toMatch(/^linearizability: /);
  expect(story.filter((line) => /^n1 handles .*writes 1\d → 1\d/.test(line))).not.toEqual([]);
});

test('a story has the step since which a node waits without a timer', async () => {
  const givesUp = defineProtocol<{ readonly ticks: number }, 'Stop'>({
    name: 'gives-up',
    scenario: { nodes: 2 },
    start(self) {
      self.setTimer('tick', '10ms');
      return { ticks: 0 };
    },
    receive(self, state) {
      self.clearTimer('tick');
      return state;
    },
    expire(self, { ticks }) {
      if (self.id === 'n1' && ticks === 3) self.send('n2', 'Stop');
      self.setTimer('tick', '10ms');
      return { ticks: ticks + 1 };
    },
    invariants: { 'both keep pace': ({ n1, n2 }) => (n1?.ticks ?? 0) < (n2?.ticks ?? 0) + 50 },
  });
  expect(await storyOf(givesUp)).toContain('n2 receives Stop from n1; has no timer running now');
});

test('a story names the entry of a large object that has changed', async () => {
  const cell = { writer: 'somebody with a rather long name', version: 1 };
  const grows = defineProtocol<{ readonly cells: { readonly x: typeof cell } }>({
    name: 'grows',
    scenario: { nodes: 1 },
    start(self) {
      self.setTimer('write', '10ms');
      return { cells: { x: cell } };
    },
    receive: (_self, state) => state,
    expire: () => ({ cells: { x: { ...cell, version: 2 } } }),
    invariants: { 'first version': ({ n1 }) => n1?.cells.x.version === 1 },
  });
  expect(await storyOf(grows)).toContain('n1 has its timer write expire; cells.x.version 1 → 2');
});
