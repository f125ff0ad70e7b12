import { describe, expect, test } from 'vitest';
import type { TapeEvent } from '../../../../core/model/event.ts';
import { tableGet } from '../../../../core/util/table.ts';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { designatedRouter } from '../../scenarios/designated-router.ts';
import { at, notes, received, run, violations, type Run } from '../../../../dev/testing/run.ts';
import { network, stateOf } from '../../testing/network.ts';
import { linkStatePresenter } from '../panels.ts';
import { findLsaRecord } from '../records.ts';
import type { Message } from '../state.ts';

const phases = (done: Run, node: string): string[] =>
  stateOf(done, node)
    .neighbours.map(({ node: other, phase }) => `${other} ${phase}`)
    .sort();
const sendsOf = (events: readonly TapeEvent[], kind: Message['kind']) =>
  events.flatMap(({ time, node, effects, input }) =>
    effects.flatMap((effect) =>
      effect.kind === 'send' && input.kind !== 'hop' && (effect.message as Message).kind === kind
        ? [{ time, node, to: effect.to, message: effect.message as Message }]
        : [],
    ),
  );

describe('five routers on a shared segment (RFC 2328, sections 9 and 10.4)', () => {
  const done = run(designatedRouter, 19 * SECOND);

  test('9.3: for a dead interval nobody is chosen; then the highest router ID is designated, and the next one stands by', () => {
    const elected = notes(done, 'link-state.elected-self');
    expect(elected.map(({ node, time }) => [node, time])).toEqual([['R5', 4 * SECOND]]);
    expect(stateOf(done, 'R1').segments).toMatchObject([{ part: 'DROther', designated: 'R5', backup: 'R4' }]);
  });

  test('10.4: only with those two a router becomes adjacent', () => {
    expect(phases(done, 'R1')).toEqual(['R2 2-Way', 'R3 2-Way', 'R4 Full', 'R5 Full']);
    expect(phases(done, 'R5')).toEqual(['R1 Full', 'R2 Full', 'R3 Full', 'R4 Full']);
  });

  test('13.3 (3): a router that got an LSA from the designated router says that it told nobody', () => {
    const learnt = notes(done, 'link-state.learn-first').filter(({ node }) => node === 'R1');
    expect(new Set(learnt.map(({ args }) => args['interfaces']))).toEqual(new Set([0]));
  });

  test('12.4.2: the designated router tells who is on the segment, and 12.4.1.2: everybody names it in the own link', () => {
    const { database } = stateOf(done, 'R1');
    expect(findLsaRecord(database, 'LAN R5')?.copy.lsa.links.map(({ neighbour }) => neighbour)).toEqual([
      'R1',
      'R2',
      'R3',
      'R4',
      'R5',
    ]);
    expect(findLsaRecord(database, 'R1')?.copy.lsa.links).toEqual([
      { neighbour: 'LAN', link: 'R1-LAN', cost: 10, designated: 'R5' },
    ]);
  });

  test('16.1: off the segment a way costs nothing, and the next hop is the router behind it', () => {
    expect(tableGet(done.kernel.worldView.routes('R1'), 'R2')).toEqual({
      cost: 10,
      next: [{ link: 'R1-LAN', node: 'R2' }],
    });
    expect(violations(done)).toEqual([]);
  });

  test('13.3 (5): an LSA goes to the designated router and its backup, and by way of the first to all', () => {
    const changed = run({ ...designatedRouter, interventions: [] }, 15 * SECOND, [
      at(12 * SECOND, { kind: 'set-link', link: 'R1-LAN', from: 'R1', set: { cost: 30 } }),
    ]);
    const updates = sendsOf(
      changed.events.filter(({ time }) => time >= 12 * SECOND),
      'LinkStateUpdate',
    ).filter(({ node }) => node !== 'LAN');
    expect(updates.map(({ node, to, message }) => `${node} ${to} ${message.group}`)).toEqual([
      'R1 LAN AllDRouters',
      'R5 LAN AllSPFRouters',
    ]);
    for (const node of ['R2', 'R3', 'R4', 'R5']) {
      expect(findLsaRecord(stateOf(changed, node).database, 'R1')?.copy.lsa.links[0]?.cost).toBe(30);
    }
    expect(notes(changed, 'link-state.resend')).toEqual([]);
    expect(violations(changed)).toEqual([]);
  });

  test('the switch copies a packet for several to all others, and whoever it is not for ignores it', () => {
    const fromR1 = received(done, 'LinkStateUpdate').filter(
      ({ input }) => (input.message as Message).group === 'AllDRouters' && (input.message as Message).by === 'R1',
    );
    expect(fromR1).toHaveLength(4);
    expect(new Set(fromR1.map(({ node }) => node))).toEqual(new Set(['R2', 'R3', 'R4', 'R5']));
    expect(notes(done, 'link-state.not-for-us').map(({ node }) => node)).not.toContain('R5');
  });
});

test('data for somebody beyond the segment is handed to the router that leads there; the switch looks at nothing else', () => {
  const timers = { helloInterval: SECOND, deadInterval: 4 * SECOND };
  const edges = [
    ['R1', 'LAN'],
    ['R2', 'LAN'],
    ['R3', 'LAN'],
    ['R2', 'X'],
    ['R3', 'X', { cost: 5 }],
  ] as const;
  const done = run(
    network(
      edges,
      {},
      {
        processes: [
          { protocol: 'link-state', nodes: 'all', config: { ...timers, segments: ['LAN'] } },
          { protocol: 'probe', nodes: ['R1', 'X'], config: { from: 'R1', to: 'X', start: 14 * SECOND, count: 1 } },
        ],
      },
    ),
    15 * SECOND,
  );
  const hops = done.events.flatMap(({ node, input }) =>
    input.kind === 'hop' && input.to === 'X' ? [`${node} ${input.ttl}`] : [],
  );
  expect(hops).toEqual(['LAN 64', 'R2 63']);
  expect(notes(done, 'probe.received')).toHaveLength(1);
});

describe('when the designated router dies', () => {
  const done = run(designatedRouter, 45 * SECOND);

  test('only silence tells, for the switch keeps the light on; then its backup takes over at once, and another one stands by', () => {
    expect(notes(done, 'link-state.carrier-lost')).toEqual([]);
    const [dead] = notes(done, 'link-state.dead');
    const [, next] = notes(done, 'link-state.elected-self');
    // Its last Hello came at 19 s.
    expect(Math.floor(dead!.time / SECOND)).toBe(23);
    expect(next).toMatchObject({ node: 'R4', args: { backup: 'R3' } });
    expect(next!.time - dead!.time).toBeLessThan(MILLISECOND);
    expect(phases(done, 'R1')).toEqual(['R2 2-Way', 'R3 Full', 'R4 Full', 'R5 Down']);
  });

  test('nobody else loses a way', () => {
    const lost = notes(done, 'link-state.spf-lost');
    expect(lost.map(({ node, args }) => [node, args['to'], args['changed']])).toEqual(
      ['R1', 'R2', 'R3', 'R4'].map((node) => [node, 'R5', 1]),
    );
    expect(violations(done)).toEqual([]);
  });

  test('12.4.2: when it comes back it is not designated, and takes back what it said as such', () => {
    const back = run(designatedRouter, 44 * SECOND, [at(26 * SECOND, { kind: 'restart', node: 'R5' })]);
    expect(stateOf(back, 'R5').segments).toMatchObject([{ part: 'DROther', designated: 'R4', backup: 'R3' }]);
    for (const node of ['R1', 'R5']) expect(findLsaRecord(stateOf(back, node).database, 'LAN R5')).toBeUndefined();
    expect(violations(back)).toEqual([]);
  });
});

test('10.3: a neighbour whose Hellos never list this router stays in Init, and no adjacency is said to end', () => {
  const config = { helloInterval: SECOND, deadInterval: 4 * SECOND, segments: ['LAN'] };
  const star = ['a', 'b'].map((router) => [router, 'LAN'] as const);
  const deaf = at(0, { kind: 'set-link', link: 'b-LAN', from: 'LAN', set: { loss: 1 } });
  const done = run(network(star, config), 6 * SECOND, [deaf]);
  expect(phases(done, 'a')).toEqual(['b Init']);
  expect(notes(done, 'link-state.hello-first')).toHaveLength(1);
  expect(notes(done, 'link-state.one-way')).toEqual([]);
});

test.each([
  [4.5, 'Full/BDR'],
  [23.5, 'Full/DR'],
])('at %s s the table of R1 has R4 as %s, before a Hello of R4 says so', (seconds, phase) => {
  const panels = linkStatePresenter.panels(stateOf(run(designatedRouter, seconds * SECOND), 'R1'));
  const rows = panels.flatMap((panel) => (panel.kind === 'table' && panel.id === 'neighbours' ? panel.rows : []));
  expect(rows.find(({ cells }) => cells[0]!.value === 'R4')!.cells[1]!.value).toBe(phase);
});
