/** The traffic of a recording's programs. A simulation is measured in the same way, on its own capture. */
import type { Scenario } from '../../core/model/scenario.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { contentsOf, IndexedCapture } from '../../protocols/messaging/capture/contents.ts';
import type { Config, Sighting } from '../../protocols/messaging/capture/state.ts';
import { hexOfPacket } from '../captures/bytes.ts';
import { INLINE_BYTES_MAX, INLINE_PACKETS_MAX } from '../captures/file.ts';
import { callsIn, isHealthCheck, listedCalls, type Call } from './calls.ts';
import { distinct, grouped, segmentsIn, type LatencyOf, type Message } from './messages.ts';
import { isBrokers, transfersIn } from './transfers.ts';

export type Traffic = {
  /** In the order of their times. */
  readonly calls: readonly Call[];
  /** The messages of brokers and their clients. */
  readonly messages: readonly Message[];
  readonly latencyOf: LatencyOf;
  /** The protocols and the health checks that were seen and are not simulated. */
  readonly ignored?: readonly string[];
  /** The number of leading packets that were analysed, if not all were. */
  readonly sampled?: number;
};

/** DNS, DHCP, NTP, NetBIOS, SSDP, mDNS and LLMNR: background traffic of every host. */
const BACKGROUND_PORTS = [53, 67, 68, 123, 137, 138, 1900, 5353, 5355];

function latenciesOf({ topology }: Scenario): LatencyOf {
  const latencies = new Map<string, Nanoseconds>();
  for (const { ends, directions } of topology.links) {
    latencies.set(ends.join(' '), directions[0].latency).set(ends.toReversed().join(' '), directions[0].latency);
  }
  return (a, b) => latencies.get(`${a} ${b}`) ?? 0;
}

const byTime = (calls: readonly Call[]): readonly Call[] => calls.toSorted((a, b) => a.time - b.time);

/** The first packets of a large capture, up to a small capture's limit, with their bytes for full decoding. */
function firstPackets(attachment: IndexedCapture): readonly Sighting[] {
  const first: Sighting[] = [];
  let size = 0;
  for (const packet of attachment.contents.packets.slice(0, INLINE_PACKETS_MAX)) {
    const bytes = attachment.bytesOf(first.length + 1);
    size += bytes.length;
    if (size > INLINE_BYTES_MAX) break;
    first.push({ ...packet, bytes: hexOfPacket(bytes) });
  }
  return first;
}

/** Drops health checks, and the calls that they caused. */
function withoutHealthChecks(calls: readonly Call[]): Pick<Traffic, 'calls' | 'ignored'> {
  const checks = calls.filter(({ span }) => span && isHealthCheck(span.endpoint));
  const caused = grouped(calls, ({ span }) => span?.cause);
  const dropped = new Set(checks);
  for (const { span } of dropped) for (const call of caused.get(span!.id) ?? []) dropped.add(call);
  return {
    calls: calls.filter((call) => !dropped.has(call)),
    ignored: distinct(checks.map(({ span }) => span!.endpoint)),
  };
}

export function trafficIn(capture: Scenario): Traffic {
  const latencyOf = latenciesOf(capture);
  // Validated when the scenario was read.
  const config = (capture.processes.find(({ protocol }) => protocol === 'capture')?.config ?? {}) as Partial<Config>;
  const listed = listedCalls(contentsOf(config).requests ?? []);
  if (listed.length > 0) return { ...withoutHealthChecks(byTime(listed)), messages: [], latencyOf };
  const sample = config.attachment instanceof IndexedCapture ? firstPackets(config.attachment) : undefined;
  const segments = segmentsIn(sample ?? config.packets ?? []);
  const ofBrokers = segments.filter(({ format }) => isBrokers(format));
  const messages = ofBrokers.flatMap((segment) => segment.messages);
  const transfers = transfersIn(messages, latencyOf);
  const brokers = new Set<NodeId>(
    transfers.length > 0 ? ofBrokers.map((one) => (one.sender === 'client' ? one.to : one.from)) : [],
  );
  const others = segments.filter(({ from, to }) => !brokers.has(from) && !brokers.has(to));
  const work = others.filter(({ port }) => !BACKGROUND_PORTS.includes(port));
  const calls = callsIn(work.length > 0 || transfers.length > 0 ? work : others, latencyOf);
  const between = byTime([...calls, ...transfers]).filter(({ from, to }) => from !== to);
  const ignored = segments.some(({ format }) => format?.startsWith('zmtp')) ? ['ZeroMQ'] : [];
  return { calls: between, messages, latencyOf, ignored, ...(sample && { sampled: sample.length }) };
}

/** The calls of one program to one server, or all that it publishes or consumes. */
export function flowsOf(calls: readonly Call[]): ReadonlyMap<string, readonly Call[]> {
  return grouped(calls, ({ from, arrow, to }) => JSON.stringify([from, arrow, arrow === 'calls' ? to : '']));
}
