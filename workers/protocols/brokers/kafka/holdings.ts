/** Where Kafka has messages: in producers' batches, in the replicas' logs, and fetched ahead by consumers. */
import type { WorldView } from '../../../core/model/invariant.ts';
import { isObject, type Json } from '../../../core/util/json.ts';
import { tableForEach, type Table } from '../../../core/util/table.ts';
import { configOf } from '../../shared/folds/access.ts';
import type { Holding, Holdings } from '../delivery/accounts.ts';
import { allBatches, type Batch, type Entry } from './log.ts';
import { kafka } from './protocol.ts';
import { readersAmong } from './readers.ts';
import { isInternal, topicOf } from './topics.ts';
import type { Message } from './messages.ts';
import type { BrokerDisk, ProducerState, Replica, State } from './state.ts';

function held(entries: readonly Entry[], group: string, isStored = false): readonly Holding[] {
  return entries.flatMap(({ origin, number }) =>
    origin === undefined ? [] : [{ origin, number: number!, group, isStored }],
  );
}

function isAborted({ aborted }: Replica, { producer, base, transactional }: Batch): boolean {
  return transactional && aborted.some((each) => each.producer === producer && each.first <= base && base < each.last);
}

/** A record serves every group; one of an aborted transaction only those with `read_uncommitted`. */
function inLogs(replicas: Table<Replica>, worldView: WorldView): readonly Holding[] {
  const holdings: (readonly Holding[])[] = [];
  tableForEach(replicas, (replica, partition) => {
    if (isInternal(partition)) return;
    const readers = readersAmong(worldView.nodes, (node) => configOf(kafka, worldView, node), topicOf(partition));
    const uncommitted = readers.filter(({ committedOnly }) => !committedOnly).map(({ group }) => group);
    for (const batch of allBatches(replica.log)) {
      for (const group of isAborted(replica, batch) ? uncommitted : ['']) {
        holdings.push(held(batch.entries, group, true));
      }
    }
  });
  return holdings.flat();
}

function isProduceResponse(message: Json): message is Extract<Message, { kind: 'ProduceResponse' }> {
  return isObject(message) && message['kind'] === 'ProduceResponse';
}

/** A batch whose confirmation is under way will not be sent again. */
function inQueue({ queue }: ProducerState, worldView: WorldView): readonly Holding[] {
  if (queue.length === 0) return [];
  const confirmed = worldView
    .messages(kafka.name)
    .flatMap((message) =>
      isProduceResponse(message)
        ? message.results.flatMap(({ partition, error }) => (error === 'NONE' ? [`${message.id} ${partition}`] : []))
        : [],
    );
  return queue.flatMap(({ flying, partition, entries }) =>
    confirmed.includes(`${flying} ${partition}`) ? [] : held(entries, ''),
  );
}

export const kafkaHoldings: Holdings<State, BrokerDisk | number, Message> = {
  protocol: kafka.name,
  inState(state, node, worldView) {
    if (state.role === 'broker') return inLogs(state.replicas, worldView);
    const { produces, consumes } = state;
    const taken = consumes ? [...consumes.polled, ...consumes.fetched].map(({ entry }) => entry) : [];
    return [
      ...(produces ? inQueue(produces, worldView) : []),
      ...held(taken, configOf(kafka, worldView, node)!['group.id']),
    ];
  },
  // A client's disk holds the number of its last message.
  onDisk: (disk, _node, worldView) => (typeof disk === 'number' ? [] : inLogs(disk.replicas, worldView)),
  // All other packets are copies of what their sender keeps.
  inMessage: (message) =>
    message.kind === 'Produce' && message.acks === '0'
      ? message.batches.flatMap(({ batch }) => held(batch.entries, ''))
      : [],
  // With `acks=0`, TCP's send buffer may have the last copy of what a leader has appended and then lost.
  removals: ['drop', 'kafka.retention', 'kafka.compact', 'kafka.truncate', 'kafka.revoke', 'kafka.seek'],
};
