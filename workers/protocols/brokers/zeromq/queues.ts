/** The queues in the sockets: at a sender one for each peer, and one at each reader. */
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import type { DeliveryDiagram, DeliveryNode, MessageQueue } from '../../../core/model/presentation/diagram.ts';
import { millisecondsOf } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { emptyTable, tableFirstValues, tableGet, tableSet, type Table } from '../../../core/util/table.ts';
import { configOf, stateOf } from '../../shared/folds/access.ts';
import { eachNote } from '../../shared/folds/notes.ts';
import { groupOf } from './layout.ts';
import { countUnreported } from './pipe.ts';
import { zeromq } from './protocol.ts';
import type { Config, State } from './state.ts';

const QUEUED_MAX = 16;

function readerOf(node: NodeId, { consumers, handling, RCVHWM }: Config, state: State | undefined): DeliveryNode {
  const takes = handling[Math.min(consumers.indexOf(node), handling.length - 1)] ?? 0;
  // The program works on the first message, which has left the queue.
  const waiting = state?.line.slice(1) ?? [];
  const numbers = waiting.slice(0, QUEUED_MAX).map(({ number }) => number);
  return {
    node,
    has: (state?.line.length ?? 0) > 0,
    says: { key: 'zeromq.takes', args: { time: millisecondsOf(takes) } },
    queue: { numbers, length: waiting.length, room: RCVHWM, dropped: 0 },
  };
}

/** The value counts the messages that full queues have dropped, by group of receivers. */
export const zeromqQueues: ChartFold<Table<number>> = {
  part: 'diagrams',
  on: ['broker.lose'],
  initial: emptyTable(),
  step: eachNote('broker.lose', (all, args) =>
    args.form === 'overrun' ? tableSet(all, args.group, (tableGet(all, args.group) ?? 0) + 1) : all,
  ),
  read(dropped, _time, worldView) {
    const config = worldView.nodes.map((node) => configOf(zeromq, worldView, node)).find(Boolean);
    if (!config || config.producers.length === 0) return {};
    const { producers, consumers, pattern, SNDHWM } = config;
    const outgoing = producers.flatMap((from) =>
      (stateOf(zeromq, worldView, from)?.pipes ?? []).map((pipe) => {
        const { peer: to, queue: waiting } = pipe;
        const queue: MessageQueue = {
          numbers: tableFirstValues(waiting, QUEUED_MAX).map(({ number }) => number),
          length: waiting.size,
          room: SNDHWM,
          reserved: countUnreported(pipe, SNDHWM),
          dropped: tableGet(dropped, groupOf(config, to)) ?? 0,
        };
        return { from, to, queue };
      }),
    );
    const says = { key: 'zeromq.every', args: { time: Number((1000 / config.publishRate).toPrecision(3)) } };
    const diagram: DeliveryDiagram = {
      kind: 'delivery',
      title: { key: 'zeromq.title', args: { pattern } },
      nodes: [
        ...producers.map((node) => ({ node, role: 'zeromq.role.sender', has: false, says })),
        ...consumers.map((node) => readerOf(node, config, stateOf(zeromq, worldView, node))),
      ],
      copies: [],
      outgoing,
    };
    return { diagrams: [diagram] };
  },
};
