/**
 * Messages as memberlist and Serf encode them, uncompressed. A push-pull exchange is a datagram here; memberlist opens
 * a connection for it.
 */
import type { Carriage, MessageBytes } from '../../../core/model/bytes.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { isChecked } from './size.ts';
import type { Entry, Message, Rumour, Standing } from './state.ts';

const PORT = 7946;
const types = {
  Ping: 0,
  IndirectPing: 1,
  Ack: 2,
  suspect: 3,
  alive: 4,
  dead: 5,
  PushPull: 6,
  compound: 7,
  user: 8,
  Nack: 11,
  checked: 12,
} as const;
const [LEAVE, EVENT] = [0, 3];
const states: { readonly [standing in Standing]: number } = { alive: 0, suspect: 1, dead: 2, left: 3 };
/** Versions of memberlist's protocol and of Serf's: lowest, highest, current. */
const Vsn = { hex: '010502020505' };
const Meta = { magic: 0xff, tags: {} };

type Address = (node: NodeId) => JsonObject;

function rumourFields(rumour: Rumour, address: Address): JsonObject {
  switch (rumour.kind) {
    case 'alive':
      return {
        type: types.alive,
        body: { Addr: address(rumour.node), Incarnation: rumour.incarnation, Meta, Node: rumour.node, Port: PORT, Vsn },
      };
    case 'suspect':
    case 'dead':
      return {
        type: types[rumour.kind],
        body: { From: rumour.from, Incarnation: rumour.incarnation, Node: rumour.node },
      };
    case 'leave':
      return { type: types.user, serfType: LEAVE, body: { LTime: rumour.time, Node: rumour.node, Prune: false } };
    case 'event':
      return {
        type: types.user,
        serfType: EVENT,
        body: { CC: true, LTime: rumour.time, Name: rumour.name, Payload: '' },
      };
  }
}

function entryFields([Name, Incarnation, standing]: Entry, address: Address): JsonObject {
  return { Addr: address(Name), Incarnation, Meta, Name, Port: PORT, State: states[standing], Vsn };
}

/** The fields of a packet's main message, without the piggybacked rumours. */
function firstFields(message: Exclude<Message, { kind: 'Gossip' }>, address: Address): JsonObject {
  const type = types[message.kind];
  switch (message.kind) {
    case 'Ping':
      return {
        type,
        body: {
          Node: message.node,
          SeqNo: message.number,
          SourceAddr: address(message.source),
          SourceNode: message.source,
          SourcePort: PORT,
        },
      };
    case 'IndirectPing':
      return {
        type,
        body: {
          Nack: message.nack,
          Node: message.node,
          Port: PORT,
          SeqNo: message.number,
          SourceAddr: address(message.source),
          SourceNode: message.source,
          SourcePort: PORT,
          Target: address(message.node),
        },
      };
    case 'Ack':
      return { type, body: { Payload: null, SeqNo: message.number } };
    case 'Nack':
      return { type, body: { SeqNo: message.number } };
    case 'PushPull':
      return {
        type,
        body: { Join: message.join, Nodes: message.members.length, UserStateLen: 0 },
        nodes: message.members.map((entry) => entryFields(entry, address)),
      };
  }
}

function fieldsOf(message: Message, addressOf: Carriage['addressOf']): JsonObject {
  const address: Address = (node) => ({
    hex: addressOf(node)
      .split('.')
      .map((part) => Number(part).toString(16).padStart(2, '0'))
      .join(''),
  });
  const rumours = 'rumours' in message ? message.rumours.map((rumour) => rumourFields(rumour, address)) : [];
  const messages = message.kind === 'Gossip' ? rumours : [firstFields(message, address), ...rumours];
  const whole = messages.length === 1 ? messages[0]! : { type: types.compound, messages };
  return isChecked(message) ? { type: types.checked, message: whole } : whole;
}

export const gossipBytes: MessageBytes<Message> = {
  below: { udp: PORT },
  format: 'serf',
  fields: (message, { addressOf }) => fieldsOf(message, addressOf),
};
