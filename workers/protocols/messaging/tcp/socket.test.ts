// A program that holds its connections itself learns how each of them ends.
import { describe, expect, test } from 'vitest';
import { Kernel } from '../../../core/kernel/kernel.ts';
import type { AddressedIntervention } from '../../../core/model/intervention.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { courierAt, courierEntry, couriers, drops, errand } from '../../../dev/testing/courier.ts';
import { eventsOf, lineOf, scenarioOf, setupOf } from '../../../dev/testing/small.ts';
import { at } from '../../../dev/testing/run.ts';
import { tcpDefinition } from './definition.ts';
import type { SocketCall } from '../../shared/layers/socket.ts';

const wishes = (time: number, node: string, data: SocketCall) =>
  errand(time * MILLISECOND, node, { do: 'tell', layer: 'tcp', data });
const says = (time: number, node: string, to: string, connection: number) =>
  errand(time * MILLISECOND, node, { do: 'send', to, bytes: 10, connection });

/** B listens; A opens connection 7 to it, says something, and is answered. Then `more` happens. */
function talk(
  more: ReturnType<typeof errand>[],
  interventions: readonly AddressedIntervention[] = [],
  config: JsonObject = {},
) {
  const workload = [
    wishes(0, 'b', { kind: 'listen' }),
    wishes(1, 'a', { kind: 'open', peer: 'b', connection: 7 }),
    says(1, 'a', 'b', 7),
    says(100, 'b', 'a', 7),
    ...more,
  ];
  const processes = [{ protocol: 'tcp', nodes: 'all', config: { carries: ['courier'], ...config } } as const, couriers];
  const kernel = new Kernel(
    setupOf(
      scenarioOf(lineOf(['a', 'b']), processes, { workload, horizon: 10 * SECOND }),
      [tcpDefinition, courierEntry],
      interventions,
    ),
  );
  const events = eventsOf(kernel);
  const heard = (node: string) =>
    courierAt(kernel, node)
      .told.filter(({ layer }) => layer === 'tcp')
      .map(({ data }) => data);
  return { events, heard, got: (node: string) => courierAt(kernel, node).received.length };
}

describe('a connection ends', () => {
  test('closed by one side: the other one has read everything before it is told, and who closed is not told', () => {
    const { heard, got } = talk([
      says(200, 'a', 'b', 7),
      wishes(200, 'a', { kind: 'close', peer: 'b', connection: 7 }),
    ]);
    expect(got('b')).toBe(2);
    expect(heard('b')).toEqual([{ kind: 'ended', peer: 'a', connection: 7, closed: true }]);
    expect(heard('a')).toEqual([]);
  });

  test('aborted: the other side is told that it broke', () => {
    const { heard } = talk([wishes(200, 'b', { kind: 'abort', peer: 'a', connection: 7 })]);
    expect(heard('a')).toEqual([{ kind: 'ended', peer: 'b', connection: 7, closed: false }]);
  });

  test('refused: so is who asked for it', () => {
    const { heard, events } = talk([], [], { refusing: ['b'] });
    expect(heard('a')).toEqual([{ kind: 'ended', peer: 'b', connection: 7, closed: false }]);
    expect(drops(events).map(({ reason }) => reason)).toContain('connection');
  });

  test('a program crashes: its operating system resets the connection; a power failure says nothing', () => {
    const crashed = (disk: 'kept' | 'synced') =>
      talk([], [at(200 * MILLISECOND, { kind: 'crash', node: 'b', disk })]).heard('a');
    expect(crashed('kept')).toEqual([{ kind: 'ended', peer: 'b', connection: 7, closed: false }]);
    expect(crashed('synced')).toEqual([]);
  });

  test('a node that starts again knows nothing of it, and says so when it is spoken to', () => {
    const { heard } = talk(
      [says(500, 'a', 'b', 7)],
      [at(200 * MILLISECOND, { kind: 'crash', node: 'b' }), at(300 * MILLISECOND, { kind: 'restart', node: 'b' })],
    );
    expect(heard('a')).toEqual([{ kind: 'ended', peer: 'b', connection: 7, closed: false }]);
  });
});

test('nothing is said over a connection that has ended, and no new one is made for it', () => {
  const { got, events } = talk([wishes(200, 'a', { kind: 'close', peer: 'b', connection: 7 }), says(600, 'b', 'a', 7)]);
  expect(got('a')).toBe(1);
  expect(drops(events).map(({ reason, node }) => [reason, node])).toEqual([['connection', 'b']]);
});

test('a program that takes two messages gets two, and the others stay with TCP until it takes more', () => {
  const several = [200, 201, 202, 203, 204].map((time) => says(time, 'a', 'b', 7));
  const taken = (more: Parameters<typeof talk>[0]) =>
    talk([wishes(150, 'b', { kind: 'take', peer: 'a', connection: 7, messages: 2 }), ...several, ...more]).got('b') - 1;
  expect(taken([])).toBe(2);
  expect(taken([wishes(900, 'b', { kind: 'take', peer: 'a', connection: 7, messages: 2 })])).toBe(4);
});

test('a program learns when what it has sent is acknowledged', () => {
  const { heard } = talk([
    says(200, 'a', 'b', 7),
    wishes(200, 'a', { kind: 'room', peer: 'b', connection: 7, below: 5 }),
  ]);
  expect(heard('a')).toEqual([{ kind: 'room', peer: 'b', connection: 7, left: 0 }]);
});
