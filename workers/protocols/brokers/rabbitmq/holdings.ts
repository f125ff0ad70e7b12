/** Where RabbitMQ's messages are, for the shared accounts. */
import type { TapeEvent } from '../../../core/model/event.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { isObject, type Json } from '../../../core/util/json.ts';
import { tableLast, tableValues } from '../../../core/util/table.ts';
import { configOf, stateOf } from '../../shared/folds/access.ts';
import { commandsOnDisk } from '../../shared/layers/replicated-log.ts';
import type { Holding, Holdings } from '../delivery/accounts.ts';
import type { CopyName } from '../delivery/in-flight.ts';
import { queueOnDisk } from './broker/broker.ts';
import { isEntry } from './broker/cluster.ts';
import { LOG } from './broker/quorum-queues.ts';
import { acknowledgesAfterConfirm } from './clients/consumer.ts';
import type { QueueRules } from './definitions/definitions.ts';
import { rabbitmq } from './protocol.ts';
import { queuesMeantFor } from './readers.ts';
import type {
  BrokerDisk,
  BrokerState,
  ClientDisk,
  ClientState,
  ClusterFrame,
  Command,
  Content,
  Frame,
  Message,
  Queue,
  State,
} from './state.ts';

const underWay = ({ origin, number }: Content, group = ''): Holding => ({ origin, number, group });

function inQueue({ name: group, ready, held }: Queue): readonly Holding[] {
  const items = [...tableValues(ready), ...tableValues(held).map(({ item }) => item)];
  return items.map(({ origin, number }) => ({ origin, number, group, isStored: true }));
}

function inCommand(command: Command): readonly Holding[] {
  return command.kind === 'enqueue' ? [underWay(command.content, command.queue)] : [];
}

function inFrame(frame: Frame | ClusterFrame): readonly Holding[] {
  switch (frame.kind) {
    case 'Publish':
      return [underWay(frame)];
    case 'Deliver':
      return [underWay(frame, frame.queue)];
    case 'Command':
      return inCommand(frame.command);
    case 'Forward':
      return inCommand(frame.entry.command);
    default:
      return [];
  }
}

/** The index up to which the most advanced running replica has followed the log. */
function appliedAnywhere(worldView: WorldView): number {
  const states = worldView.nodes.map((node) => stateOf(rabbitmq, worldView, node));
  return states.reduce((most, state) => (state?.role === 'broker' ? Math.max(most, state.progress.applied) : most), 0);
}

/** A lagging replica still has messages that the queue has removed. */
function counts({ quorum }: QueueRules, applied: number, worldView: WorldView): boolean {
  return !quorum || applied >= appliedAnywhere(worldView);
}

function appliedOnDisk(disk: Json | undefined): number {
  return isObject(disk) && isObject(disk['progress']) ? Number(disk['progress']['applied']) : 0;
}

/** The entries of a node's Raft log that no running replica has applied. */
function inLog(node: NodeId, worldView: WorldView): readonly Holding[] {
  const disk = worldView.disk(node, LOG);
  if (disk === undefined) return [];
  const own = appliedOnDisk(worldView.disk(node, rabbitmq.name));
  const entries = commandsOnDisk(disk, Math.max(own, appliedAnywhere(worldView))).filter(isEntry);
  return entries.flatMap(({ command }) => inCommand(command)).map((holding) => ({ ...holding, isStored: true }));
}

function inBroker(state: BrokerState, node: NodeId, worldView: WorldView): readonly Holding[] {
  const current = new Set(
    state.definitions.queues
      .filter((rules) => counts(rules, state.progress.applied, worldView))
      .map(({ name }) => name),
  );
  return [
    ...tableValues(state.queues).flatMap((queue) => (current.has(queue.name) ? inQueue(queue) : [])),
    ...tableValues(state.pending).flatMap(({ command }) => inCommand(command)),
    ...tableValues(state.channels).flatMap(({ unread }) => (unread ?? []).flatMap(inFrame)),
    ...inLog(node, worldView),
  ];
}

function inClient({ unsent, unconfirmed, line }: ClientState): readonly Holding[] {
  return [
    ...[...tableValues(unsent), ...tableValues(unconfirmed)].map(({ content }) => underWay(content)),
    ...line.flatMap(inFrame),
  ];
}

/** A message that is published has left in this event, or is the last that waits for a connection. */
function meantFor({ origin, number }: CopyName, { effects }: TapeEvent, worldView: WorldView): readonly string[] {
  const [state, config] = [stateOf(rabbitmq, worldView, origin), configOf(rabbitmq, worldView, origin)];
  if (!state || !config || state.role === 'broker') return [];
  const sent = effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message as Message] : []));
  const content = [tableLast(state.unsent)?.value.content, ...sent.filter((frame) => frame.kind === 'Publish')].find(
    (each) => each?.number === number,
  );
  return content ? queuesMeantFor(content, config, configOf(rabbitmq, worldView, state.link.broker)) : [];
}

export const rabbitmqHoldings: Holdings<State, BrokerDisk | ClientDisk, Message> = {
  protocol: rabbitmq.name,
  inState: (state, node, worldView) => (state.role === 'broker' ? inBroker(state, node, worldView) : inClient(state)),
  onDisk: (disk, _node, worldView) =>
    'rules' in disk
      ? disk.rules
          .filter((rules) => counts(rules, disk.progress.applied, worldView))
          .flatMap((rules) => inQueue(queueOnDisk(disk, rules)))
      : [],
  inMessage: inFrame,
  elsewhere: inLog,
  meantFor,
  retries(origin, worldView) {
    const config = configOf(rabbitmq, worldView, origin);
    return config !== undefined && config.consumers.includes(origin) && acknowledgesAfterConfirm(config);
  },
  // An unconfirmed message in flight is lost with its connection, or with a log entry that was never committed. A
  // consumer that gives a message up may have had the last copy, after a power failure of the broker.
  removals: [
    'drop',
    'tcp.reset',
    'tcp.closed',
    'tcp.give-up',
    'raft.truncate',
    'rabbitmq.node-down',
    'rabbitmq.unconfirmed',
    'broker.forget',
    'broker.reject',
  ],
};
