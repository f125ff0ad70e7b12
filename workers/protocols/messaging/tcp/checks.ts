/** The invariants of every TCP connection. */
import { isNote } from '../../../core/model/note.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import type { Invariant, WorldView } from '../../../core/model/invariant.ts';
import { appended } from '../../../core/util/list.ts';
import { joinNames } from '../../../core/util/names.ts';
import type { CarriedMessage } from '../../../core/model/packet.ts';
import type { BugSwitch } from '../../../core/model/protocol.ts';
import { emptyTable, tableGet, tableSet, type Table } from '../../../core/util/table.ts';
import { stateOf, configOf, triedBy } from '../../shared/folds/access.ts';
import { endOf, firstMissing, onSegments, received, sent, withArrival, type Arrivals } from './checks/arrivals.ts';
import { isOfPeer } from './initial.ts';
import { connectionKey } from './connection-key.ts';
import type { SocketCall } from '../../shared/layers/socket.ts';
import { tcp } from './protocol.ts';

export const tcpBugs: readonly BugSwitch[] = [
  { name: 'read-beyond-gap', rule: 'A program reads only bytes before which nothing is missing.' },
  { name: 'acknowledge-beyond-gap', rule: 'An acknowledgement covers only bytes before which nothing is missing.' },
  {
    name: 'sequence-numbers-repeated',
    rule: 'After a restart, connections begin with other sequence numbers than before.',
  },
  { name: 'window-ignored', rule: 'A sender sends no more than the receiver has room for.' },
];

const acknowledgedArrived: Invariant<Arrivals> = {
  name: 'tcp.acknowledged-arrived',
  source: 'RFC 9293, 3.4: an acknowledgement of X says that all bytes before X have been received',
  sense: 'always',
  on: onSegments,
  initial: emptyTable(),
  step(value, event, _worldView, broken) {
    const { node } = event;
    const arrivals = withArrival(value, event);
    for (const left of sent(event)) {
      const { ack, flags } = left.segment;
      if (ack === undefined || flags.includes('RST')) continue;
      const missing = firstMissing(arrivals, endOf(node, left, 'left'));
      if (ack > missing) broken({ node, peer: left.peer, ack, missing });
    }
    return arrivals;
  },
};

/** The right edge of the window that was last advertised to each end. */
type Edges = Table<number>;

function withEdge(edges: Edges, event: TapeEvent): Edges {
  const came = received(event);
  if (!came || came.segment.flags.includes('RST')) return edges;
  const { ack = 1, window } = came.segment;
  const end = endOf(event.node, came, 'came');
  return ack + window > (tableGet(edges, end) ?? 0) ? tableSet(edges, end, ack + window) : edges;
}

const windowRespected: Invariant<Edges> = {
  name: 'tcp.window-respected',
  source: 'RFC 9293, 3.8.6: the window is the range of bytes that the receiver is prepared to accept',
  sense: 'always',
  on: onSegments,
  initial: emptyTable(),
  step(value, event, _worldView, broken) {
    const edges = withEdge(value, event);
    for (const left of sent(event)) {
      const { seq, length } = left.segment;
      const room = length === 0 ? Infinity : (tableGet(edges, endOf(event.node, left, 'left')) ?? 0);
      if (seq + length > room) broken({ node: event.node, peer: left.peer, until: seq + length - 1, room });
    }
    return edges;
  },
};

/** The messages that were handed to TCP and have not arrived, by sender and receiver, in order. */
type Messages = Table<readonly CarriedMessage[]>;

type Broken = Parameters<Invariant['step']>[3];

/** Checks the delivery of a carried message: it was sent, is unchanged, and was not overtaken by a later one. */
function withDelivery(messages: Messages, { input, node, process }: TapeEvent, broken: Broken): Messages {
  if (input.kind !== 'receive' || input.link !== null) return messages;
  const way = joinNames([input.from, node!, process!]);
  const waiting = tableGet(messages, way);
  if (!waiting) return messages;
  const at = waiting.findIndex(({ packet }) => packet === input.packet);
  const carried = waiting[at];
  if (carried?.message !== input.message && JSON.stringify(carried?.message) !== JSON.stringify(input.message)) {
    broken({ node, peer: input.from });
  }
  if (!carried) return messages;
  // Earlier messages of the same connection were lost with the connection, and must not arrive any more.
  const rest = waiting.filter((other, place) => place > at || other.connection !== carried.connection);
  return tableSet(messages, way, rest);
}

function withMessage(messages: Messages, carried: CarriedMessage): Messages {
  const way = joinNames([carried.from, carried.to, carried.process]);
  return tableSet(messages, way, appended(tableGet(messages, way) ?? [], carried));
}

/** Whether the text that a program read equals the text that its peer wrote. */
function isAsWritten({ effects }: TapeEvent, worldView: WorldView): boolean {
  return effects.every((effect) => {
    if (!isNote(effect, 'tcp.read')) return true;
    const { peer, text, from, until } = effect.args;
    const config = configOf(tcp, worldView, peer);
    return config === undefined || config.text.slice(from - 1, until) === text;
  });
}

/** Whether the program has read no further than the first byte that has not arrived. */
function isWhole(arrivals: Arrivals, event: TapeEvent, worldView: WorldView): boolean {
  const came = received(event);
  if (!came) return true;
  const { peer, segment } = came;
  const state = stateOf(tcp, worldView, event.node!);
  const connection = state && tableGet(state.connections, connectionKey(peer, segment.ports[1], segment.ports[0]));
  return (
    !connection ||
    !isOfPeer(connection, segment) ||
    connection.receiving.read <= Math.max(1, firstMissing(arrivals, endOf(event.node, came, 'came')))
  );
}

type Read = { readonly arrivals: Arrivals; readonly messages: Messages };

const readAsWritten: Invariant<Read> = {
  name: 'tcp.read-as-written',
  source: 'RFC 9293, 2.2: a reliable, in-order byte stream',
  sense: 'always',
  on: onSegments,
  initial: { arrivals: emptyTable(), messages: emptyTable() },
  step(value, event, worldView, broken) {
    const { arrivals, messages } = value;
    const { input, process, node } = event;
    if (process !== 'tcp') return { arrivals, messages: withDelivery(messages, event, broken) };
    if (input.kind === 'told') {
      const data = input.data as CarriedMessage | SocketCall;
      const isMessage = input.layer !== 'config' && !('kind' in data);
      return { arrivals, messages: isMessage ? withMessage(messages, data) : messages };
    }
    const came = received(event);
    if (!came) return value;
    const after = withArrival(arrivals, event);
    if (!isWhole(after, event, worldView) || !isAsWritten(event, worldView)) broken({ node, peer: came.peer });
    return { arrivals: after, messages };
  },
};

const bringsData = (event: TapeEvent): boolean => (received(event)?.segment.length ?? 0) > 0;

export const tcpInvariants: readonly Invariant[] = [
  triedBy(bringsData, readAsWritten),
  triedBy(bringsData, acknowledgedArrived),
  triedBy((event) => sent(event).some(({ segment }) => segment.length > 0), windowRespected),
];
