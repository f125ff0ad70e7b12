/** The network of a capture: hosts, and a link between each pair that exchanges packets. */
import type { Nanoseconds } from '../../core/model/time.ts';
import { defaultDirection, type LinkSpec, type NodeSpec } from '../../core/model/topology.ts';
import { senderOfFlow, type Flow } from './flows.ts';

/** Broadcast and multicast addresses (RFC 1112, RFC 4291). */
const group = /^(22[4-9]|23\d)\.|^ff|\.255$/i;
const isGroup = (address: string): boolean => group.test(address);

/** A sender to a multicast group is taken to listen to it. Without another sender, the group is the receiver. */
export function receiversOf(flows: readonly Flow[]): (flow: Flow) => readonly string[] {
  const members = new Map<string, Set<string>>();
  const groupOf = ({ dst, dstPort, transport }: Flow): string | null =>
    'seenAt' in transport && isGroup(dst) ? `${dst} ${dstPort} ${transport.seenAt}` : null;
  for (const flow of flows) {
    const key = groupOf(flow);
    if (key !== null) members.set(key, (members.get(key) ?? new Set()).add(flow.src));
  }
  return (flow) => {
    const others = [...(members.get(groupOf(flow) ?? '') ?? [])].filter((address) => address !== flow.src);
    return others.length > 0 ? others : [flow.dst];
  };
}

/**
 * The names that hosts give themselves. A host with several differently named programs keeps its address. Clients
 * without a name get their machine's.
 */
export function introduced(flows: readonly Flow[]): ReadonlyMap<string, string> {
  const names = new Map<string, Set<string>>();
  for (const { src, speakers } of flows) {
    for (const speaker of speakers) names.set(src, (names.get(src) ?? new Set()).add(speaker));
  }
  const machines = flows.flatMap((flow) =>
    flow.machine === null ? [] : [[senderOfFlow(flow) === 'client' ? flow.src : flow.dst, flow.machine] as const],
  );
  return new Map([
    ...machines,
    ...[...names].flatMap(([address, [name, another]]) => (another === undefined ? [[address, name!] as const] : [])),
  ]);
}

/**
 * Splits a machine into programs. A server is identified by its port. Clients with the same name are one program, and
 * so are all unnamed clients except subscribers.
 */
export function withPrograms(flows: readonly Flow[]): readonly Flow[] {
  if (flows.every(({ machine }) => machine === null)) return flows;
  const names = introduced(flows);
  const subscribers = new Set(flows.filter(({ subscribes }) => subscribes).map(({ src }) => src));
  const first = new Map<string, string>();
  const program = (machine: string, client: string): string => {
    if (subscribers.has(client) && names.get(client) === machine) return client;
    const key = `${machine} ${names.get(client)}`;
    if (!first.has(key)) first.set(key, client);
    return first.get(key)!;
  };
  return flows.map((flow) => {
    if (flow.machine === null) return flow;
    const end = senderOfFlow(flow) === 'client' ? 'src' : 'dst';
    return { ...flow, [end]: program(flow.machine, flow[end]) };
  });
}

/** Packet ids end in a dot and a number, so node ids must not. */
export const idOf = (address: string): string => address.replaceAll('.', '-');

/** The longest name that is drawn, in characters. */
const LABEL_LENGTH_MAX = 200;

export function nodesOf(addresses: readonly string[], names: ReadonlyMap<string, string>): readonly NodeSpec[] {
  return addresses.map((address) => {
    const name = names.get(address);
    if (name === undefined) return { id: idOf(address), label: address };
    return address.includes(name)
      ? { id: idOf(address), label: name }
      : { id: idOf(address), label: name.slice(0, LABEL_LENGTH_MAX), name: address };
  });
}

/** A capture does not show a link's bandwidth, so all delay is latency. */
export function linkOf(a: string, b: string, latency: Nanoseconds): LinkSpec {
  const direction = { ...defaultDirection, bandwidth: 0, latency };
  return { id: `${idOf(a)}–${idOf(b)}`, ends: [idOf(a), idOf(b)], directions: [direction, direction], detection: null };
}
