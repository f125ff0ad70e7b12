import { expect, test } from 'vitest';
import * as netsplit from './index.ts';
import * as protocols from './protocols.ts';
import * as wire from './wire.ts';

const { defineProtocol, explore, hunt, simulate, start, sweep } = netsplit;

/** Whoever hears of nobody higher within 100 ms takes itself for the leader. */
const hasty = defineProtocol<{ leads: boolean; outranked: boolean }, string>({
  name: 'hasty',
  settings: { patience: '100ms' },
  start(self, { patience }) {
    for (const peer of self.peers) if (peer < self.id) self.send(peer, 'Higher');
    self.setTimer('decide', patience);
    return { leads: false, outranked: false };
  },
  receive: (_self, state) => ({ ...state, outranked: true }),
  expire: (_self, state) => ({ ...state, leads: !state.outranked }),
  invariants: { 'one leader': (states) => Object.values(states).filter(({ leads }) => leads).length <= 1 },
});

test('what the package exports is promised', () => {
  expect(Object.keys(netsplit).sort()).toEqual([
    'MILLISECOND',
    'SECOND',
    'defineProtocol',
    'explore',
    'hunt',
    'simulate',
    'start',
    'sweep',
  ]);
  expect(Object.keys(wire).sort()).toEqual(['decode', 'encode', 'formats']);
  expect(Object.keys(protocols).sort().join(' ')).toBe(
    'balance commit consul dijkstra distanceVector gossip kafka kv linkState mqtt multiPaxos pathVector patterns paxos rabbitmq raft replication tcp viewstamped zeromq zookeeper',
  );
});

test('simulate gives the summary of a run, and the states', async () => {
  const { states, violations, digest } = await simulate(hasty, { nodes: 3, seed: 1 });
  expect(Object.keys(states).filter((node) => states[node]!.leads)).toEqual(['n3']);
  expect([violations, digest]).toEqual([[], expect.stringMatching(/^[\da-f]{64}$/)]);
  expect((await simulate(hasty, { nodes: 3, set: { patience: '1ms' } })).violations[0]?.invariant).toBe('one leader');
});

test('the digest of simulate is that of a run that was stepped', async () => {
  const stepped = await start(hasty, { nodes: 3 });
  stepped.step();
  expect((await simulate(hasty, { nodes: 3 })).digest).toBe(stepped.finish().digest);
});

test('two runs that differ only in a message have different digests, whenever these are read', async () => {
  let value = 1;
  const tell = defineProtocol({
    name: 'tell',
    start(self) {
      self.send(self.others[0]!, { kind: 'Tell', value });
      return {};
    },
    receive: (_self, state) => state,
  });
  const first = await simulate(tell);
  value = 2;
  expect((await simulate(tell)).digest).not.toBe(first.digest);
});

test('a result is plain data, and `digest: false` changes nothing else in it', async () => {
  const result = Object.assign(await simulate(hasty), { digest: '' });
  expect(await simulate(hasty, { digest: false })).toEqual(result);
});

test('an injected fault with `for` leaves the time as it is, and ends later', async () => {
  const run = await start(hasty, { nodes: 3 });
  run.runFor('1s');
  const { now } = run;
  run.inject({ crash: 'n1', for: '2s' });
  expect([run.now, 'n1' in run.states]).toEqual([now, false]);
  run.runFor('2s');
  expect(run.states).toHaveProperty('n1');
});

test('a mistake rejects with its place', async () => {
  const wrong = defineProtocol({ ...hasty, receive: (_self, state) => Object.assign(state, { outranked: true }) });
  await expect(simulate(wrong)).rejects.toThrow(/library\.test\.ts:\d+: this changes an old state/);
  await expect(simulate(hasty, { set: { patiense: '1ms' } })).rejects.toThrow('patience');
});

test('hunt finds a fault that breaks an invariant, and shrinks the run', async () => {
  const { violations, recording } = await hunt(hasty, { nodes: 2, seeds: 60, faults: ['crash'], shrink: true });
  expect(violations.length).toBeGreaterThan(0);
  expect(recording!.interventions.length).toBeLessThanOrEqual(2);
});

test('explore finds the order that breaks it, also where the network is routed', async () => {
  const { complete, violations } = await explore(hasty, { nodes: 3, links: { shape: 'line' } });
  expect([complete, violations.map(({ depth }) => depth)]).toEqual([true, [2]]);
});

test('sweep varies the number of nodes', async () => {
  const { points } = await sweep(hasty, { vary: { nodes: [3, 5] }, seeds: 2 });
  expect(points.map(({ metrics }) => metrics['algorithmMessages']?.mean)).toEqual([3, 10]);
});

test.each(Object.entries(protocols))('the built-in protocol %s runs in the same way', async (_name, protocol) => {
  expect((await simulate(protocol, { nodes: 3, until: '50ms' })).states).toHaveProperty('n1');
});

test('a message is decoded, and encoded again', () => {
  const bytes = Uint8Array.of(0x30, 5, 0, 1, 0x74, 0x68, 0x69);
  expect(wire.encode('mqtt-3.1.1', wire.decode('mqtt-3.1.1', bytes).values).bytes).toEqual(bytes);
});
