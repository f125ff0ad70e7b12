/** The exact lengths of messages as `workers/wire` encodes them, computed without encoding, for speed. */
import { encodeUtf8 } from '../../../wire/kinds/utf8.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Message, Rumour } from './state.ts';

/** One byte for a message's type, and one for the header of its map of fields. */
const [TYPE, MAP] = [1, 1];
const named = (...names: readonly string[]): number =>
  TYPE + MAP + names.reduce((sum, name) => sum + 1 + name.length, 0);

const [ADDRESS, PORT, VERSIONS, NO_TAGS, FLAG] = [5, 3, 7, 3, 1];
const PING = named('Node', 'SeqNo', 'SourceAddr', 'SourceNode', 'SourcePort') + ADDRESS + PORT;
const INDIRECT =
  named('Nack', 'Node', 'Port', 'SeqNo', 'SourceAddr', 'SourceNode', 'SourcePort', 'Target') +
  FLAG +
  2 * (ADDRESS + PORT);
const ACK = named('Payload', 'SeqNo') + FLAG;
const NACK = named('SeqNo');
const ALIVE = named('Addr', 'Incarnation', 'Meta', 'Node', 'Port', 'Vsn') + ADDRESS + NO_TAGS + PORT + VERSIONS;
const ACCUSED = named('From', 'Incarnation', 'Node');
const LEAVE = TYPE + named('LTime', 'Node', 'Prune') + FLAG;
const EVENT = TYPE + named('CC', 'LTime', 'Name', 'Payload') + 2 * FLAG;
/** An entry of a push-pull exchange has no type byte. */
const ENTRY =
  named('Addr', 'Incarnation', 'Meta', 'Name', 'Port', 'State', 'Vsn') -
  TYPE +
  ADDRESS +
  NO_TAGS +
  PORT +
  FLAG +
  VERSIONS;
const EXCHANGE = named('Join', 'Nodes', 'UserStateLen') + 2 * FLAG;
/** For several messages in one packet: their number, and a length for each. */
const [COMPOUND, LENGTH] = [2, 2];
const CHECKSUM = 5;

function numberSize(value: number): number {
  return value < 0x80 ? 1 : value < 0x100 ? 2 : value < 0x1_0000 ? 3 : value < 0x1_0000_0000 ? 5 : 9;
}

const lengths = new Map<string, number>();

/** The size of a string with its header. */
function textSize(text: NodeId): number {
  const known = lengths.get(text);
  if (known !== undefined) return known;
  const { length } = encodeUtf8(text);
  const size = (length < 32 ? 1 : 3) + length;
  if (lengths.size < 10_000) lengths.set(text, size);
  return size;
}

export function sizeOfRumour(rumour: Rumour): number {
  switch (rumour.kind) {
    case 'alive':
      return ALIVE + numberSize(rumour.incarnation) + textSize(rumour.node);
    case 'suspect':
    case 'dead':
      return ACCUSED + textSize(rumour.from) + numberSize(rumour.incarnation) + textSize(rumour.node);
    case 'leave':
      return LEAVE + numberSize(rumour.time) + textSize(rumour.node);
    case 'event':
      return EVENT + numberSize(rumour.time) + textSize(rumour.name);
  }
}

function sizeOfFirst(message: Message): number {
  switch (message.kind) {
    case 'Ping':
      return PING + textSize(message.node) + numberSize(message.number) + textSize(message.source);
    case 'IndirectPing':
      return INDIRECT + textSize(message.node) + numberSize(message.number) + textSize(message.source);
    case 'Ack':
      return ACK + numberSize(message.number);
    case 'Nack':
      return NACK + numberSize(message.number);
    case 'PushPull':
      return (
        EXCHANGE +
        numberSize(message.members.length) +
        message.members.reduce((sum, [node, incarnation]) => sum + ENTRY + numberSize(incarnation) + textSize(node), 0)
      );
    case 'Gossip':
      return 0;
  }
}

/**
 * memberlist adds a checksum where it has looked the receiver up: when it gossips, and when it tells a suspect of the
 * suspicion.
 */
export function isChecked(message: Message): boolean {
  if (message.kind === 'Gossip') return true;
  if (message.kind !== 'Ping' || message.rumours.length !== 1) return false;
  const [rumour] = message.rumours;
  return rumour!.kind === 'suspect' && rumour!.node === message.node && rumour!.from === message.source;
}

export function sizeOf(message: Message): number {
  const first = sizeOfFirst(message);
  if (message.kind === 'PushPull' || message.rumours.length === 0) return first;
  const count = message.rumours.length + (first > 0 ? 1 : 0);
  const all = message.rumours.reduce((sum, rumour) => sum + sizeOfRumour(rumour), first);
  return all + (count > 1 ? COMPOUND + LENGTH * count : 0) + (isChecked(message) ? CHECKSUM : 0);
}
