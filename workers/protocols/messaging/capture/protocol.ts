import type { Protocol, Self } from '../../../core/model/protocol.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { contentsOf, nextFrom } from './contents.ts';
import { after, queuesOf } from './queues.ts';
import type { Config, Count, Recorded, Sighting, State } from './state.ts';

type Node = Self<Config, Recorded, 'next' | 'end'>;

const none: Count = { packets: 0, bytes: 0 };
const more = ({ packets, bytes }: Count, length: number): Count => ({ packets: packets + 1, bytes: bytes + length });
const milliseconds = (time: Nanoseconds): number => Math.round((time / MILLISECOND) * 1000) / 1000;
const packetAt = (config: Config, number: number): Sighting | undefined => contentsOf(config).packets[number - 1];

/** Finds the node's next packet after this one, and sets the timer for its recorded time. */
function waitBehind(self: Node, number: number): number | null {
  const { packets } = contentsOf(self.config);
  const next = nextFrom(packets, self.id, number);
  if (next !== null) self.setTimer('next', Math.max(0, packets[next - 1]!.time - self.monotonic));
  return next;
}

function noteSpan(self: Node, key: 'capture.span-sent' | 'capture.span-got', packet: Sighting): void {
  const { from, to, name, about = '', step = 'call', request = null } = packet;
  const args = { from, to: to[0] ?? null, name, about, request, step };
  if (key === 'capture.span-got' || step === 'call') self.note(key, args);
  else self.note(key, { ...args, form: step });
}

function noteSent(self: Node, packet: Sighting, number: number): void {
  if (packet.step) return noteSpan(self, 'capture.span-sent', packet);
  const { to, protocol, name, about = '', length, repeats, time } = packet;
  const args = { node: self.id, peer: to[0] ?? null, name, about, protocol, bytes: length, others: to.length };
  if (repeats === undefined) {
    return self.note('capture.send', {
      ...args,
      ...((to.length > 1 || about !== '') && { form: to.length > 1 ? 'group' : 'about' }),
    });
  }
  const first = packetAt(self.config, repeats);
  self.note('capture.again', {
    ...args,
    first: repeats,
    waited: first ? milliseconds(time - first.time) : 0,
    ...(repeats === number && { form: 'unseen' }),
  });
}

const countOpen = ({ open = 0 }: State, change: number) => change !== 0 && { open: open + change };

function partOf({ brokers, publishers, consumers, services }: Config, node: NodeId): State['part'] {
  if (services.includes(node)) return 'traced';
  if (brokers.includes(node)) return 'broker';
  if (publishers.includes(node)) return 'publisher';
  return consumers.includes(node) ? 'consumer' : 'host';
}

/** Replays a capture: each packet leaves its sender at its recorded time, and no protocol logic runs. */
export const capture: Protocol<Config, State, Recorded, 'next' | 'end', never> = {
  name: 'capture',
  behaviour: 1,
  // A packet's length was captured with all its headers.
  header: 0,
  size: ({ length }) => length,
  shouldDrop: ({ number }, config) => packetAt(config, number)?.lost === true,
  start(self, config) {
    if (config.end?.node === self.id) self.setTimer('end', config.end.time);
    return {
      part: partOf(config, self.id),
      queues: queuesOf(config, self.id),
      next: waitBehind(self, 0),
      sent: none,
      received: none,
      heard: null,
    };
  },
  expire(self, state, timer) {
    if (timer === 'end') {
      self.note('capture.end', { node: self.id });
      return state;
    }
    const { next: number, sent } = state;
    const packet = number === null ? undefined : packetAt(self.config, number);
    if (number === null || !packet) return state;
    const { name: kind, about = '', protocol, length, repeats } = packet;
    const message: Recorded = { kind, about, protocol, length, number, ...(repeats !== undefined && { repeats }) };
    noteSent(self, packet, number);
    for (const to of packet.to) self.send(to, message);
    return {
      ...state,
      queues: after(state.queues, packet, true),
      ...countOpen(state, packet.step === 'answer' || packet.step === 'failure' ? -1 : 0),
      next: waitBehind(self, number),
      sent: more(sent, length),
    };
  },
  receive(self, state, from, { kind: name, about, protocol, length, number }) {
    const packet = packetAt(self.config, number);
    const args = { node: self.id, peer: from, name, about, protocol, bytes: length };
    if (packet?.step) noteSpan(self, 'capture.span-got', packet);
    else self.note('capture.get', { ...args, ...(about !== '' && { form: 'about' }) });
    return {
      ...state,
      ...(packet && { queues: after(state.queues, packet, false) }),
      ...countOpen(state, packet?.step === 'call' || (packet?.step === 'message' && 'request' in packet) ? 1 : 0),
      received: more(state.received, length),
      heard: { from, number },
    };
  },
};
