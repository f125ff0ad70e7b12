/** Programs that ask and are answered, in whatever protocol: their sizes, rates and times alone. */
import { MICROSECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Sighting } from '../../../protocols/messaging/capture/state.ts';
import { median, rateOf } from './messages.ts';
import type { Simulated } from './setting.ts';

/** Packets without data acknowledge, open and close, which the simulated programs do not need. */
const isData = ({ name, repeats }: Sighting): boolean => repeats === undefined && !/^(SYN|FIN|RST|ACK)/.test(name);

/** How long whoever is asked needs for its answer. */
function handlingOf(
  packets: readonly Sighting[],
  server: NodeId,
  latencyOf: (a: NodeId, b: NodeId) => Nanoseconds,
): Nanoseconds {
  const asked = new Map<NodeId, Nanoseconds>();
  const times: Nanoseconds[] = [];
  for (const {
    from,
    to: [to = ''],
    time,
  } of packets) {
    if (to === server && !asked.has(from)) asked.set(from, time + latencyOf(from, to));
    const since = from === server ? asked.get(to) : undefined;
    if (since === undefined) continue;
    times.push(Math.max(0, time - since));
    asked.delete(to);
  }
  return median(times) ?? 0;
}

const LEAST_BYTES = 64;
const TIMEOUT_MAX = 3600 * SECOND;

/** @returns null where nothing was sent */
export function requestsSetting(
  all: readonly Sighting[],
  latencyOf: (a: NodeId, b: NodeId) => Nanoseconds,
): Simulated | null {
  const packets = all.filter(isData);
  const asked = new Map<NodeId, NodeId>();
  // Who speaks first is the one who asks.
  for (const {
    from,
    to: [to],
  } of packets) {
    if (to !== undefined && !asked.has(from) && asked.get(to) !== from) asked.set(from, to);
  }
  const senders = [...asked.keys()].filter((node) => ![...asked.values()].includes(node));
  const [first] = senders;
  if (first === undefined) return null;
  const own = packets.filter(({ from }) => from === first);
  const receivers = senders.map((sender) => asked.get(sender)!);
  const handling = [...new Set(receivers)].map((receiver) =>
    Math.max(MICROSECOND, handlingOf(packets, receiver, latencyOf)),
  );
  return {
    protocol: 'patterns',
    nodes: [...new Set([...senders, ...receivers])],
    config: {
      senders,
      receivers: [...new Set(receivers)],
      pattern: 'point-to-point',
      manner: 'synchronous',
      messages: own.length,
      rate: rateOf(own.map(({ time }) => time)),
      start: own[0]!.time,
      bytes: Math.max(LEAST_BYTES, median(own.map(({ length }) => length)) ?? LEAST_BYTES),
      handling,
      // An answer that the capture has must not come too late here.
      timeout: Math.min(TIMEOUT_MAX, SECOND + 2 * senders.length * Math.max(...handling)),
    },
    parameters: ['manner', 'rate', 'bytes', 'handling', 'delivery'],
  };
}
