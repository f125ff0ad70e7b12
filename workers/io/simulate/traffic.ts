/** All that a recording shows of its programs. A simulation is measured in the same way, on its own capture. */
import type { Scenario } from '../../core/model/scenario.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import type { Config } from '../../protocols/messaging/capture/state.ts';
import { callsIn, listedCalls, type Call } from './calls.ts';
import { grouped, segmentsIn, type LatencyOf, type Message } from './messages.ts';
import { isBrokers, transfersIn } from './transfers.ts';

export type Traffic = {
  /** In the order of their times. */
  readonly calls: readonly Call[];
  /** Those of brokers and their clients. */
  readonly messages: readonly Message[];
  readonly latencyOf: LatencyOf;
};

/** DNS, DHCP, NTP, NetBIOS, SSDP, mDNS and LLMNR: every host speaks them beside its work. */
const BACKGROUND_PORTS = [53, 67, 68, 123, 137, 138, 1900, 5353, 5355];

function latenciesOf({ topology }: Scenario): LatencyOf {
  const latencies = new Map<string, Nanoseconds>();
  for (const { ends, directions } of topology.links) {
    latencies.set(ends.join(' '), directions[0].latency).set(ends.toReversed().join(' '), directions[0].latency);
  }
  return (a, b) => latencies.get(`${a} ${b}`) ?? 0;
}

const byTime = (calls: readonly Call[]): readonly Call[] => calls.toSorted((a, b) => a.time - b.time);

export function trafficIn(capture: Scenario): Traffic {
  const latencyOf = latenciesOf(capture);
  // Judged when the scenario was read.
  const config = (capture.processes.find(({ protocol }) => protocol === 'capture')?.config ?? {}) as Partial<Config>;
  const listed = listedCalls(config.requests ?? []);
  if (listed.length > 0) return { calls: byTime(listed), messages: [], latencyOf };
  const segments = segmentsIn(config.packets ?? []);
  const ofBrokers = segments.filter(({ format }) => isBrokers(format));
  const messages = ofBrokers.flatMap((segment) => segment.messages);
  const transfers = transfersIn(messages, latencyOf);
  const brokers = new Set<NodeId>(
    transfers.length > 0 ? ofBrokers.map((one) => (one.sender === 'client' ? one.to : one.from)) : [],
  );
  const others = segments.filter(({ from, to }) => !brokers.has(from) && !brokers.has(to));
  const work = others.filter(({ port }) => !BACKGROUND_PORTS.includes(port));
  const calls = callsIn(work.length > 0 || transfers.length > 0 ? work : others, latencyOf);
  return { calls: byTime([...calls, ...transfers]).filter(({ from, to }) => from !== to), messages, latencyOf };
}

/** The calls of one program to one server, or all that it publishes or consumes. */
export function flowsOf(calls: readonly Call[]): ReadonlyMap<string, readonly Call[]> {
  return grouped(calls, ({ from, arrow, to }) => JSON.stringify([from, arrow, arrow === 'calls' ? to : '']));
}
