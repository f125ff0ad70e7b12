import { describe, expect, test } from 'vitest';
import { SECOND } from '../../../../core/model/time.ts';
import { at, notes, run, violations, type Run } from '../../../../dev/testing/run.ts';
import { network, ringOf, stateOf } from '../../testing/network.ts';
import { INITIAL_SEQUENCE } from '../constants.ts';
import { findLsaRecord } from '../records.ts';
import type { Message, NeighbourPhase } from '../state.ts';

const full = { databaseExchange: 'full' };

/** What two routers say to each other, Hellos aside, as `a I,M,MS` and `b request`. */
function talk({ events }: Run, since: number): string[] {
  return events.flatMap(({ node, time, effects }) =>
    effects.flatMap((effect) => {
      if (effect.kind !== 'send' || time < since) return [];
      const message = effect.message as Message;
      return message.kind === 'Hello' ? [] : [`${node} ${called(message)}`];
    }),
  );
}

function called(message: Message): string {
  if (message.kind !== 'DatabaseDescription') return message.kind;
  const flags = [message.initial && 'I', message.more && 'M', message.master && 'MS'].filter(Boolean).join(',');
  return `${flags || '-'} ${message.headers.length}`;
}

/** The states through which a neighbour goes. */
function phases({ kernel, events }: Run, from: number, until: number): NeighbourPhase[] {
  const seen: NeighbourPhase[] = [];
  for (let event = kernel.step(until); event; event = kernel.step(until)) {
    events.push(event);
    const phase = (kernel.worldView.state('a', 'link-state') as { neighbours: { phase: NeighbourPhase }[] })
      .neighbours[0]!.phase;
    if (event.time >= from && phase !== seen.at(-1)) seen.push(phase);
  }
  return seen;
}

describe('the database exchange (RFC 2328, 10)', () => {
  /** Cut off, both say in a new LSA that they have no neighbour: each lacks what the other has when they meet again. */
  const actions = [at(20 * SECOND, { kind: 'cut', link: 'a-b' }), at(40 * SECOND, { kind: 'restore', link: 'a-b' })];
  const pair = network([['a', 'b']], full);

  test('a neighbour goes from Down over Init, ExStart, Exchange and Loading to Full', () => {
    const done = run(pair, 39 * SECOND, actions);
    expect(phases(done, 39 * SECOND, 60 * SECOND)).toEqual(['Down', 'Init', 'ExStart', 'Exchange', 'Loading', 'Full']);
    expect(violations(done)).toEqual([]);
  });

  test('the order of packets is that of two FRR routers: both offer to lead, the lower ID answers first, then both request', () => {
    const said = talk(run(pair, 41 * SECOND, actions), 40 * SECOND);
    expect(said.slice(0, 2).sort()).toEqual(['a I,M,MS 0', 'b I,M,MS 0']);
    expect(said.slice(2, 7)).toEqual(['a - 2', 'b MS 2', 'a - 0', 'a LinkStateRequest', 'b LinkStateRequest']);
    expect(said.slice(7, 9).sort()).toEqual(['a LinkStateUpdate', 'b LinkStateUpdate']);
  });

  test('a description that is lost is sent again, and an answer that is lost is repeated (10.8)', () => {
    const first = run(pair, 41 * SECOND, actions);
    const sent = first.events.flatMap(({ time, effects }) =>
      effects.flatMap((effect) =>
        effect.kind === 'send' && time >= 40 * SECOND && (effect.message as Message).kind === 'DatabaseDescription'
          ? [{ time, packet: effect.packet }]
          : [],
      ),
    );
    expect(sent).toHaveLength(5);
    for (const { time, packet } of sent) {
      const done = run(pair, 80 * SECOND, [...actions, at(time + 100_000, { kind: 'drop', packet })]);
      expect(stateOf(done, 'a').neighbours[0]?.phase).toBe('Full');
      expect(stateOf(done, 'b').neighbours[0]?.phase).toBe('Full');
      expect(violations(done)).toEqual([]);
    }
  });

  test('a router that offers to lead while the other is through makes both begin anew (10.3, SeqNumberMismatch)', () => {
    const done = run(ringOf(3, full), 15 * SECOND);
    const record = done.kernel.world.processes.find((process) => (process.state as { id: string }).id === 'r1')!;
    const state = stateOf(done, 'r1');
    record.state = {
      ...state,
      neighbours: state.neighbours.map((neighbour) => ({ ...neighbour, phase: 'Init' as const, exchange: null })),
    };
    for (let event = done.kernel.step(60 * SECOND); event; event = done.kernel.step(60 * SECOND)) {
      done.events.push(event);
    }
    expect(
      notes(done, 'link-state.exchange-anew')
        .map(({ node }) => `${node}`)
        .sort(),
    ).toEqual(['r0', 'r2']);
    for (const router of ['r0', 'r1', 'r2']) {
      expect(stateOf(done, router).neighbours.map(({ phase }) => phase)).toEqual(['Full', 'Full']);
    }
    expect(violations(done)).toEqual([]);
  });

  test('a router that restarts asks for its own old LSA, and outbids it (13.4)', () => {
    const done = run(ringOf(4, full), 60 * SECOND, [
      at(12 * SECOND, { kind: 'crash', node: 'r2' }),
      at(20 * SECOND, { kind: 'restart', node: 'r2' }),
    ]);
    expect(notes(done, 'link-state.request').map(({ node }) => node)).toContain('r2');
    expect(findLsaRecord(stateOf(done, 'r0').database, 'r2')?.copy.lsa.sequence).toBe(INITIAL_SEQUENCE + 1);
    expect(violations(done)).toEqual([]);
  });
});
