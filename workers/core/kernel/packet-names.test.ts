import { expect, test } from 'vitest';
import { senderOfPacket } from '../model/packet.ts';
import { courierEntry, couriers, errand } from '../../dev/testing/courier.ts';
import { eventsOf, lineOf, scenarioOf, setupOf } from '../../dev/testing/small.ts';
import { Kernel } from './kernel.ts';

test('packets and their copies have names of their own and tell their senders, also where nodes are named like packets', () => {
  const senders = ['a', 'a.1', '10.0.0.1'];
  const ids = ['a', 'a.1', 'b', '10.0.0.1'];
  const workload = senders.map((node) => errand(0, node, { do: 'send', to: node === 'a' ? 'a.1' : 'b', bytes: 1 }));
  const scenario = scenarioOf(lineOf(ids, { duplication: 1 }), [couriers], { workload });
  const events = eventsOf(new Kernel(setupOf(scenario, [courierEntry])));
  const received = events.flatMap(({ input }) => (input.kind === 'receive' ? [input] : []));
  expect(new Set(received.map(({ packet }) => packet)).size).toBe(2 * senders.length);
  expect(received.map(({ packet }) => senderOfPacket(packet, (id) => ids.includes(id)))).toEqual(
    received.map(({ from }) => from),
  );
});
