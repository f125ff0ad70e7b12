/** No false "fine", and no false accusation. */
import { expect, test } from 'vitest';
import raft from '../dev/bench/classic/raft.ts';
import { defineProtocol, explore, hunt, simulate, start, type States, type Store } from './index.ts';

type Leading = { readonly leads: boolean };
const leaders = (states: States<Leading>): number => Object.values(states).filter(({ leads }) => leads).length;

/** n1 leads whenever it is up. */
const fixed = defineProtocol<Leading>({
  name: 'fixed',
  scenario: { nodes: 2 },
  start: (self) => ({ leads: self.id === 'n1' }),
  receive: (_self, state) => state,
  eventually: { 'somebody leads': (states) => leaders(states) > 0 },
});

/** Never rests, and leads in the rounds of 500 ms that `leadsIn` names. */
const restless = (leadsIn: (round: number) => boolean, background = false) =>
  defineProtocol<Leading & { readonly round: number }>({
    name: 'restless',
    scenario: { nodes: 2 },
    eventually: { 'somebody leads': (states) => leaders(states) > 0 },
    start(self) {
      self.setTimer('again', '500ms', background);
      return { round: 0, leads: false };
    },
    receive: (_self, state) => state,
    expire(self, { round }) {
      self.setTimer('again', '500ms', background);
      return { round: round + 1, leads: leadsIn(round + 1) };
    },
  });

const verdict = ({ violations, unknown }: Awaited<ReturnType<typeof simulate>>) =>
  violations[0] ? `violated at ${violations[0].time / 1e9} s` : (unknown[0]?.why ?? 'holds');

test.each([
  ['never true', restless(() => false), {}, 'violated at 10 s'],
  ['never true, in a run that ends before the deadline', restless(() => false), { until: '3s' }, 'early'],
  ['true in time, without rest', restless((round) => round > 4), {}, 'holds'],
  ['true only after the run has come to rest', restless((round) => round > 6, true), {}, 'holds'],
  ['true too late', { ...restless((round) => round > 6), within: '2s' as const }, {}, 'violated at 2 s'],
  ['true, and false again', { ...restless((round) => round !== 9), within: '2s' as const }, {}, 'violated at 4.5 s'],
])('eventually, %s', async (_case, protocol, options, expected) => {
  expect(verdict(await simulate(protocol, options))).toBe(expected);
});

test('eventually is not judged while a node is down', async () => {
  const crash = { at: '1s', crash: 'n1' };
  expect(verdict(await simulate(fixed, { events: [crash, { at: '30s', restart: 'n1' }] }))).toBe('holds');
  const { unknown, warnings } = await simulate(fixed, { events: [crash] });
  expect([unknown, warnings[0]?.code]).toEqual([[{ invariant: 'somebody leads', why: 'unrepaired' }], 'not-judged']);
});

test('a hunt repairs its faults, and runs on to a verdict', async () => {
  expect((await hunt(fixed, { seeds: 20, effort: 1 })).fine).toBe(20);
  const never = restless(() => false);
  expect((await hunt(never, { seeds: 3, until: '3s' })).violations).toHaveLength(3);
});

test('a check that throws is an error at its line', async () => {
  const invariants = { one: (states: States<Leading>) => states['n9']!.leads };
  await expect(simulate({ ...fixed, invariants })).rejects.toThrow(/verdicts\.slow\.test\.ts:\d+: TypeError/);
});

test('a bug switch that is not declared gets a warning', async () => {
  const typo = defineProtocol({ ...fixed, bugs: { lead: '' }, start: (self) => ({ leads: self.bug('leads') }) });
  expect((await simulate(typo)).warnings).toMatchObject([{ text: expect.stringMatching(/“leads”.*Declared: lead/) }]);
});

const tossing = (leads: (self: { random(below: number): number; now: number }) => boolean) =>
  defineProtocol<Leading>({
    name: 'tossing',
    scenario: { nodes: 2 },
    start: (self) => ({ leads: leads(self) }),
    receive: (_self, state) => state,
    invariants: { 'one leader': (states) => leaders(states) < 2 },
    sometimes: { 'a leader': (states) => leaders(states) === 1 },
  });

test('explore tries every value of a small random choice', async () => {
  const { complete, violations, sometimes } = await explore(tossing((self) => self.random(3) === 1));
  expect([complete, sometimes]).toEqual([true, { 'a leader': 0 }]);
  expect(violations).toMatchObject([{ drawsAtStart: { n1: [1], n2: [1] } }]);
});

test('explore is not complete where it has fixed a wide choice or a clock', async () => {
  expect(await explore(tossing((self) => self.random(99) === 42))).toMatchObject({ complete: false, gaps: ['random'] });
  expect(await explore(tossing((self) => self.now > 0))).toMatchObject({ complete: false, gaps: ['clock'] });
});

/** Each node has a store of its own. */
const unreplicated = defineProtocol<{ readonly [key: string]: string | null }>({
  name: 'unreplicated',
  scenario: { nodes: 1, clients: { nodes: 2, compareAndSets: 0 }, until: '2s' },
  start: () => ({}),
  receive: (_self, state) => state,
  request(self, state, request) {
    self.reply(request, { value: state[request.key] });
    return request.op === 'put' ? { ...state, [request.key]: request.value } : state;
  },
});

test('clients bring the live metrics and the check for linearizability', async () => {
  const { headline, violations, unknown } = await simulate(unreplicated);
  expect([headline.reliability, Math.round(headline.delayP50Ms!), violations, unknown]).toEqual([1, 20, [], []]);
  expect((await simulate(unreplicated, { nodes: 2 })).violations[0]?.invariant).toBe('linearizability');
});

test('self.apply is a linearizable store, also under retries, duplicates and crashes', async () => {
  const store = defineProtocol<Store>({
    name: 'store',
    scenario: { nodes: 1, clients: { nodes: 2, keys: ['constructor'] }, until: '3s' },
    start: (_self, _config, disk) => disk ?? {},
    receive: (_self, state) => state,
    request(self, state, request) {
      const applied = self.apply(state, request);
      self.persist(applied.store);
      self.reply(request, applied.answer);
      return applied.store;
    },
  });
  expect((await hunt(store, { seeds: 3, effort: 2 })).fine).toBe(3);
});

test('a store that never answers is linearizable, and not fine', async () => {
  const silent = defineProtocol({ ...unreplicated, request: (_self, state) => state });
  expect((await simulate(silent, { until: '6s' })).violations[0]?.invariant).toBe('clients-answered');
});

test('a workload may ask anything of an algorithm with a handler for requests', async () => {
  const workload = [{ at: '10ms', request: { kind: 'lead' }, on: 'n2' }];
  await expect(simulate(fixed, { workload })).rejects.toThrow('needs the handler request(self, state, request)');
  const asked = defineProtocol({ ...fixed, request: () => ({ leads: true }) });
  expect(leaders((await simulate(asked, { workload })).states)).toBe(2);
});

test('a test can step, look at states and inject faults', async () => {
  const run = await start(restless((round) => round >= 2));
  expect([run.runUntil((states) => leaders(states) === 2), run.now]).toEqual([true, 1e9]);
  run.runFor('250ms');
  run.inject({ crash: 'n1' });
  expect([Object.keys(run.states), run.now]).toEqual([['n2'], 1.25e9]);
  run.inject({ restart: 'n1' });
  expect(run.step()).toMatchObject({ node: 'n1', input: { kind: 'start', reason: 'restart' } });
  expect(() => run.inject({ crash: 'n7' })).toThrow('n7');
  expect(verdict(run.finish())).toBe('holds');
});

test('aimed faults find a vote that is not on the disk, and the story shows the restart that forgets it', async () => {
  const options = { seeds: '1..1', bugs: ['unsaved-vote'] } as const;
  expect((await hunt(raft, { ...options, effort: 0 })).violations).toEqual([]);
  expect((await hunt(raft, options)).violations).toMatchObject([{ invariant: 'one leader a term' }]);
  // Shrinking takes time in proportion to the effort, and this seed fails with little.
  const { story } = await hunt(raft, { ...options, seeds: '21..21', effort: 2, shrink: true });
  expect(story.map(({ text }) => text)).toContainEqual(expect.stringMatching(/starts again; votedFor n\d → null$/));
  expect(story.at(-1)?.text).toMatch(/^one leader a term: two nodes lead/);
  expect(story.filter(({ kind }) => kind === 'fault').length).toBeLessThanOrEqual(6);
  expect(story.filter(({ kind, text }) => kind === 'state' && text.includes('role leader'))).toHaveLength(2);
  expect((await hunt(raft, { seeds: 1 })).fine).toBe(1);
}, 120_000);

test('a failure after many faults shrinks to one or two with their repairs, and the story shows the entries that it costs', async () => {
  const options = { seeds: 1, bugs: ['always-truncates'] } as const;
  expect((await hunt(raft, options)).story.filter(({ kind }) => kind === 'fault').length).toBeGreaterThan(5);
  const { story } = await hunt(raft, { ...options, shrink: true });
  expect(story.filter(({ kind }) => kind === 'fault').length).toBeLessThanOrEqual(4);
  expect(story.findLast(({ kind }) => kind === 'step')?.text).toMatch(/receives Append .*; log \[term .*\] → \[/);
}, 120_000);

test('an expectation is not met if a planned event never happens', async () => {
  const options = { until: '1s', expect: ['done >= 0'] };
  const verdictWith = async (at: string) =>
    (await simulate(fixed, { ...options, events: [{ at, crash: 'n2' }] })).expectations[0];
  expect(await verdictWith('500ms')).toMatchObject({ met: true });
  expect(await verdictWith('5s')).toMatchObject({ met: false, incomplete: expect.stringContaining('never happens') });
});
