/** Where each message is: ready in its queue, with a consumer, finished, or lost. */
import type { WorldView } from '../../../core/model/invariant.ts';
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import type { QueueItem, QueueRow } from '../../../core/model/presentation/diagram.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { tableGet, tableValues } from '../../../core/util/table.ts';
import { DRAWN_MAX } from '../../shared/charts/diagrams.ts';
import { configOf, stateOf } from '../../shared/folds/access.ts';
import { accountsOf } from '../delivery/accounts.ts';
import { fold } from '../delivery/delivery.ts';
import type { CopyName } from '../delivery/in-flight.ts';
import { copyKey, type Ledger } from '../delivery/ledger.ts';
import { rabbitmqHoldings } from './holdings.ts';
import { rabbitmq } from './protocol.ts';
import type { ChannelId, Item, Queue } from './state.ts';

const LISTED = 24;

const itemOf = (copy: CopyName, look: QueueItem['look']): QueueItem => ({
  id: copyKey(copy),
  text: String(copy.number),
  look,
});

const nameOf = ({ origin, number }: Item, { name }: Queue): CopyName => ({ origin, number, group: name });

/** Of a quorum queue, the copy of the first broker that runs. */
function queuesIn(worldView: WorldView): readonly Queue[] {
  const all = worldView.nodes.flatMap((node) => {
    const state = stateOf(rabbitmq, worldView, node);
    return state?.role === 'broker' ? tableValues(state.queues) : [];
  });
  return all.filter((queue) => queue === all.find(({ name }) => name === queue.name));
}

function readyRow(queue: Queue): QueueRow {
  const items = tableValues(queue.ready)
    .slice(0, LISTED)
    .map((item) => itemOf(nameOf(item, queue), 'solid'));
  const title = { key: 'rabbitmq.row.ready', args: { name: queue.name } };
  return { title, hue: 0, items, kept: 'oldest', count: queue.ready.size };
}

function peerOf({ node, channel }: ChannelId, worldView: WorldView): NodeId | undefined {
  const broker = stateOf(rabbitmq, worldView, node);
  return broker?.role === 'broker' ? tableGet(broker.channels, channel)?.peer : undefined;
}

/** With acknowledgements, what the broker keeps for a consumer. Without, what the consumer alone has. */
function consumerRow(node: NodeId, queues: readonly Queue[], worldView: WorldView): QueueRow {
  const state = stateOf(rabbitmq, worldView, node);
  const line =
    state?.role === 'client' ? state.line.map(({ origin, number, queue }) => ({ origin, number, group: queue })) : [];
  const isUnkept = configOf(rabbitmq, worldView, node)!['no-ack'];
  const kept = queues.flatMap((queue) =>
    tableValues(queue.held)
      .filter(({ by }) => peerOf(by, worldView) === node)
      .toSorted((a, b) => a.order - b.order)
      .map(({ item }) => nameOf(item, queue)),
  );
  const copies = isUnkept ? line : kept;
  return {
    title: { key: isUnkept ? 'rabbitmq.row.unkept' : 'rabbitmq.row.unacknowledged', args: { node } },
    hue: 1,
    items: copies.slice(0, LISTED).map((copy) => itemOf(copy, isUnkept ? 'open' : 'solid')),
    kept: 'oldest',
    count: copies.length,
    readers: [node],
  };
}

/** @param shown the items of the other rows. A finished message stays there until its acknowledgement has arrived. */
function endedRows(ledger: Ledger, shown: ReadonlySet<string>, worldView: WorldView): readonly QueueRow[] {
  const lostItems: QueueItem[] = [];
  const { lost } = accountsOf(ledger, rabbitmqHoldings, worldView, (copy, outcome) => {
    if (outcome === 'lost') lostItems.push(itemOf(copy, 'failed'));
  });
  const handled = [...tableValues(ledger.done), ...tableValues(ledger.open)]
    .filter(({ attempts }) => attempts.some(({ end }) => end === 'handled'))
    .toSorted((a, b) => (a.attempts.at(-1)!.until ?? 0) - (b.attempts.at(-1)!.until ?? 0))
    .map((copy) => itemOf(copy, 'pale'));
  const done = handled.filter(({ id }) => !shown.has(id));
  const count = ledger.handled - (handled.length - done.length);
  const rows: readonly QueueRow[] = [
    { title: { key: 'rabbitmq.row.done' }, hue: 2, items: done.slice(-LISTED), kept: 'newest', count },
    {
      title: { key: 'rabbitmq.row.lost', args: { count: lost } },
      hue: null,
      items: lostItems.slice(0, LISTED),
      kept: 'oldest',
      count: lost,
    },
  ];
  return lost > 0 ? rows : rows.slice(0, 1);
}

export const whereabouts: ChartFold<Ledger> = {
  ...fold,
  part: 'diagrams',
  read(ledger, _time, worldView) {
    const queues = queuesIn(worldView);
    const consumers = worldView.nodes.filter((node) => configOf(rabbitmq, worldView, node)?.consumers.includes(node));
    if (queues.length + consumers.length > DRAWN_MAX) return {};
    const held = [...queues.map(readyRow), ...consumers.map((node) => consumerRow(node, queues, worldView))];
    const shown = new Set(held.flatMap(({ items }) => items.map(({ id }) => id)));
    return { diagrams: [{ kind: 'queues', rows: [...held, ...endedRows(ledger, shown, worldView)] }] };
  },
};
