import type { Protocol, Self } from '../../../core/model/protocol.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { directionBetween, transmissionTime } from '../../shared/charts/crossings.ts';
import { cutOf, type Config, type Packet, type State } from './state.ts';

type Timer = 'packet' | 'message';
type Process = Self<Config, Packet, Timer>;

const nextNode = ({ peers, id }: Process): NodeId | undefined => peers[peers.indexOf(id) + 1];

/** The link gets each packet when the one before has left, so a long message overflows no queue. */
function sendPacket(self: Process, state: State): State {
  const to = nextNode(self);
  const { message } = state;
  const { bytes: all, packetBytes, packets } = cutOf(self.config, message);
  if (to === undefined || state.packets === packets) return state;
  const [number, bytes] = [state.packets + 1, Math.min(packetBytes, all - state.packets * packetBytes)];
  self.send(to, { kind: 'Packet', message, number, bytes });
  self.note('store-and-forward.send', { node: self.id, message, packets, number, to });
  const bandwidth = directionBetween(self.map(), self.id, to)?.bandwidth;
  const takes = transmissionTime(bytes, bandwidth);
  if (number < packets) self.setTimer('packet', takes);
  else if (message < self.config.packetBytes.length) {
    const elapsed = (packets - 1) * transmissionTime(packetBytes, bandwidth);
    self.setTimer('message', Math.max(takes, self.config.interval - elapsed));
  }
  return { ...state, packets: number };
}

function beginMessage(self: Process, state: State): State {
  const message = state.message + 1;
  const { bytes, packets } = cutOf(self.config, message);
  self.note('store-and-forward.begin', {
    node: self.id,
    message,
    packets,
    bytes,
    ...(packets === 1 && { form: 'whole' }),
  });
  self.persist(message);
  return sendPacket(self, { ...state, message, packets: 0 });
}

/**
 * Store and forward as textbooks have it (Kurose and Ross, section 1.3.1): a router sends a packet on once it has all
 * of it. There are no headers, acknowledgements or processing times.
 */
export const storeAndForward: Protocol<Config, State, Packet, Timer, never> = {
  name: 'store-and-forward',
  behaviour: 1,
  header: 0,
  seesMap: true,
  size: ({ bytes }) => bytes,
  start(self, { packetBytes }, disk) {
    if (self.peers[0] !== self.id) return { role: nextNode(self) ? 'router' : 'receiver', message: 0, packets: 0 };
    const state: State = { role: 'sender', message: Number(disk ?? 0), packets: 0 };
    return state.message < packetBytes.length ? beginMessage(self, state) : state;
  },
  receive(self, state, _from, packet) {
    const { message, number } = packet;
    const about = { node: self.id, message, packets: cutOf(self.config, message).packets };
    const to = nextNode(self);
    // Only packets in their order count, so that a duplicate makes up for no loss.
    const had = message === state.message ? state.packets : 0;
    const packets = number === had + 1 ? number : had;
    if (to !== undefined) {
      self.send(to, packet);
      self.note('store-and-forward.forward', { ...about, number, to });
    } else if (packets > had && packets === about.packets) self.note('store-and-forward.complete', about);
    else self.note('store-and-forward.receive', { ...about, number });
    return { ...state, message, packets };
  },
  expire: (self, state, timer) => (timer === 'packet' ? sendPacket(self, state) : beginMessage(self, state)),
};
