/** Messages between programs alone: how many a second in small and large networks, and what is kept of a million. */
import type { Scenario } from '../../../core/model/scenario.ts';
import { MICROSECOND, SECOND } from '../../../core/model/time.ts';
import { patternsScenario } from '../../../protocols/messaging/scenarios/build.ts';
import { link, nodesOf } from '../../../protocols/shared/scenarios/topology.ts';
import { manyColumns, rowsOfMany } from './endless.ts';
import { table } from './table.ts';

/** The larger ones need not run as long: it is their speed that counts. */
const networks = [
  { nodes: 2, messages: 1_000_000 },
  { nodes: 100, messages: 200_000 },
  { nodes: 1000, messages: 200_000 },
] as const;
const blank = { title: '', watch: '', try: '' };

/** Half of the nodes send to the other half, each to its own partner, which keeps up. */
export function pairs(nodes: number): Scenario {
  const senders = Array.from({ length: nodes / 2 }, (_, at) => `s${at}`);
  const receivers = senders.map((_, at) => `r${at}`);
  return patternsScenario({
    id: 'message-bench',
    text: { en: blank, zh: blank },
    nodes: nodesOf([...senders, ...receivers]),
    links: senders.map((sender, at) => link(sender, receivers[at]!)),
    config: { senders, receivers, manner: 'asynchronous', rate: 1000, handling: [100 * MICROSECOND] },
    parameters: [],
    horizon: 9_000_000 * SECOND,
  });
}

export function benchMany(): string {
  return table(
    ['nodes', ...manyColumns],
    networks.flatMap(({ nodes, messages }) => rowsOfMany(String(nodes), pairs(nodes), 'messagesDelivered', messages)),
  );
}
