// What the papers, Serf and memberlist say of members that gossip, number by number.
import { tableChunks } from '../../../core/util/table.ts';
import { describe, expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { at, notes, received, run, type Run } from '../../../dev/testing/run.ts';
import { leaveOrDie } from '../scenarios/leave-or-die.ts';
import { gossipPresenter } from './panels.ts';
import type { State } from './state.ts';
import { cluster } from './testing/cluster.ts';
import { exchangeInterval, expectedShare, retransmitLimit, shortened, suspicionTimeout } from './timing.ts';

const standing = ({ kernel }: Run, node: string, member: string) =>
  [...tableChunks((kernel.worldView.state(node, 'gossip') as State).members)].flatMap(({ keys, values }) =>
    keys.includes(member) ? [values[keys.indexOf(member)]!] : [],
  )[0];

describe('formulas', () => {
  test('a rumour spreads as in Serf’s simulator of convergence: 30 members, fan-out 3, rounds 0 to 5', () => {
    expect([0, 1, 2, 3, 4, 5].map((round) => Math.round(1000 * expectedShare(round, 30, 3)) / 10)).toEqual([
      3.1, 12.6, 39.3, 74.4, 92.9, 98.3,
    ]);
  });

  test('memberlist tells a rumour mult × ⌈log10(n + 1)⌉ times', () => {
    expect([0, 1, 9, 10, 99, 100].map((members) => retransmitLimit(3, members))).toEqual([0, 3, 3, 6, 6, 9]);
  });

  test('memberlist suspects for mult × log10(n) intervals, and never less than for ten members', () => {
    expect([5, 10, 50, 100, 500, 1000].map((members) => suspicionTimeout(3, members, SECOND) / MILLISECOND)).toEqual([
      3000, 3000, 5094, 6000, 8094, 9000,
    ]);
  });

  test('Lifeguard shortens a suspicion most with the first confirmation', () => {
    expect([0, 1, 2, 3, 4].map((count) => shortened(count, 3, 2 * SECOND, 30 * SECOND) / MILLISECOND)).toEqual([
      30_000, 16_000, 7_810, 2_000, 2_000,
    ]);
  });

  test('memberlist exchanges everything less often from 33 members on', () => {
    expect([2, 32, 33, 64, 65, 128].map((members) => exchangeInterval(SECOND, members) / SECOND)).toEqual([
      1, 1, 2, 2, 3, 3,
    ]);
  });
});

describe('what a member does', () => {
  test('with one link cut, others pass the answer on and nobody is suspected (SWIM, section 3.1)', () => {
    const done = run(cluster(6), 60 * SECOND, [at(SECOND, { kind: 'cut', link: 'm1-m2' })]);
    expect(notes(done, 'gossip.relayed').length).toBeGreaterThan(0);
    expect(notes(done, 'gossip.suspect')).toEqual([]);
  });

  test('the fallback ping over TCP saves members whose datagrams are lost from many suspicions', () => {
    const failedProbes = (disableTcpPings: boolean): number => {
      const lossy = cluster(2, { disableTcpPings });
      const links = lossy.topology.links.map((link) => ({
        ...link,
        directions: [
          { ...link.directions[0], loss: 0.1 },
          { ...link.directions[1], loss: 0.1 },
        ] as const,
      }));
      const done = run({ ...lossy, topology: { ...lossy.topology, links } }, 200 * SECOND);
      return notes(done, 'gossip.unanswered').length;
    };
    expect(failedProbes(false)).toBeLessThan(failedProbes(true) / 2);
  });

  test('a member that is stopped leaves first', () => {
    const done = run(cluster(4), 8 * SECOND, [at(SECOND, { kind: 'stop', node: 'm2' })]);
    expect(standing(done, 'm1', 'm2')?.standing).toBe('left');
    expect(done.kernel.worldView.state('m2', 'gossip')).toBeUndefined();
  });

  // With the usual times the first reports come a round trip after the verdict, as in the recorded traffic of Serf: so
  // everybody waits longer once.
  test('helpers say that they got no answer either; who hears not even that doubts itself more and more (Lifeguard, section IV-A)', () => {
    const crashed = run(cluster(6), 20 * SECOND, [at(SECOND, { kind: 'crash', node: 'm2' })]);
    const second = notes(crashed, 'gossip.unanswered').filter(({ node }) => node === 'm3')[1]!;
    expect(second.args).toMatchObject({ helpers: 3, nacks: 3 });
    const alone = run(cluster(6), 20 * SECOND, [
      at(SECOND, {
        kind: 'partition',
        cuts: [1, 3, 4, 5, 6].map((other) => ({ link: other < 2 ? 'm1-m2' : `m2-m${other}` })),
      }),
    ]);
    expect(
      Math.max(
        ...notes(alone, 'gossip.unanswered')
          .filter(({ node }) => node === 'm2')
          .map(({ args }) => Number(args['health'])),
      ),
    ).toBe(7);
  });

  test('a member that was cut off for a while is suspected, refutes with a higher incarnation, and stays (SWIM, section 4.2)', () => {
    const links = [1, 3, 4, 5, 6].map((other) => (other < 2 ? 'm1-m2' : `m2-m${other}`));
    const done = run(cluster(6, { suspicionMult: 10 }), 30 * SECOND, [
      at(SECOND, { kind: 'partition', cuts: links.map((link) => ({ link })) }),
      at(5 * SECOND, { kind: 'heal', links }),
    ]);
    expect(notes(done, 'gossip.refute').some(({ node }) => node === 'm2')).toBe(true);
    expect(['m1', 'm3', 'm4', 'm5', 'm6'].map((node) => standing(done, node, 'm2')?.standing)).toEqual(
      Array(5).fill('alive'),
    );
    expect(standing(done, 'm1', 'm2')!.incarnation).toBeGreaterThan(1);
  });

  test('a member that returns joins, hears that it is dead, and takes the next incarnation', () => {
    const done = run(cluster(5), 60 * SECOND, [
      at(SECOND, { kind: 'crash', node: 'm2' }),
      at(30 * SECOND, { kind: 'restart', node: 'm2' }),
    ]);
    expect(standing(done, 'm5', 'm2')).toMatchObject({ standing: 'alive', incarnation: 2 });
    expect((done.kernel.worldView.state('m2', 'gossip') as State).members.size).toBe(5);
  });

  test('both sides of a cut hold each other for dead, and find each other again when it heals (Serf: reconnect)', () => {
    const links = [1, 2, 3].flatMap((a) => [4, 5, 6].map((b) => `m${a}-m${b}`));
    const done = run(cluster(6, { reconnectInterval: 5 * SECOND }), 300 * SECOND, [
      at(SECOND, { kind: 'partition', cuts: links.map((link) => ({ link })) }),
      at(100 * SECOND, { kind: 'heal', links }),
    ]);
    const dead = notes(done, 'gossip.dead').filter(({ time }) => time < 100 * SECOND);
    expect(new Set(dead.map(({ node, args }) => `${node} ${String(args['member'])}`)).size).toBe(18);
    expect([1, 2, 3].flatMap((a) => [4, 5, 6].map((b) => standing(done, `m${a}`, `m${b}`)?.standing))).toEqual(
      Array(9).fill('alive'),
    );
  });
});

test('leaving is told by a dead message that a member sends about itself (observed: Serf 0.9.4 with three agents, one of them failed)', () => {
  const done = run(cluster(3), 60 * SECOND, [
    at(SECOND, { kind: 'crash', node: 'm3' }),
    at(40 * SECOND, { kind: 'request', node: 'm2', process: 'gossip', request: { kind: 'leave' } }),
  ]);
  const told = received(done, 'Gossip')
    .filter(({ input, time }) => input.from === 'm2' && time > 40 * SECOND)
    .flatMap(({ input }) => (input.message as { readonly rumours: readonly JsonObject[] }).rumours);
  expect(told[0]).toMatchObject({ kind: 'leave', node: 'm2' });
  expect(told.find(({ kind }) => kind === 'dead')).toEqual({ kind: 'dead', node: 'm2', incarnation: 1, from: 'm2' });
  expect([standing(done, 'm1', 'm2')?.standing, standing(done, 'm1', 'm3')?.standing]).toEqual(['left', 'dead']);
});

test('that a member is about to leave is a rumour, which the others have yet to hear', () => {
  const versionsAt = (time: number) => {
    const { worldView } = run(leaveOrDie, time).kernel;
    return ['m2', 'm1'].map((node) =>
      new Map(gossipPresenter.project(worldView.state(node, 'gossip') as State).knows).get('m2')!,
    );
  };
  const [own, others] = versionsAt(2100 * MILLISECOND);
  expect(own).toBeGreaterThan(others!);
  expect(versionsAt(2300 * MILLISECOND)).toEqual([own, own]);
});
