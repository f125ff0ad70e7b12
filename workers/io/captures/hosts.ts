/** The network of a capture: hosts, and a link between each two that speak with each other. */
import type { Nanoseconds } from '../../core/model/time.ts';
import { defaultDirection, type LinkSpec, type NodeSpec } from '../../core/model/topology.ts';
import type { Seen } from './sightings.ts';

/** Addresses of everybody, and of groups (RFC 1112, RFC 4291). */
const group = /^(22[4-9]|23\d)\.|^ff|\.255$/i;
const isGroup = (address: string): boolean => group.test(address);

/** Who has spoken to a group also listens to it. Where nobody else has, the group itself stands for whoever listens. */
export function receiversOf(seen: readonly Seen[]): (one: Seen) => readonly string[] {
  const members = new Map<string, Set<string>>();
  const keyOf = ({ header: { dst, dstPort }, packet: { place } }: Seen): string => `${dst} ${dstPort} ${place}`;
  for (const one of seen) {
    const { tcp, src, dst } = one.header;
    if (!tcp && isGroup(dst)) members.set(keyOf(one), (members.get(keyOf(one)) ?? new Set()).add(src));
  }
  return (one) => {
    if (one.header.tcp || members.size === 0) return [one.header.dst];
    const others = [...(members.get(keyOf(one)) ?? [])].filter((address) => address !== one.header.src);
    return others.length > 0 ? others : [one.header.dst];
  };
}

/**
 * What hosts call themselves; one from which several programs speak, each by another name, keeps its address. Clients
 * without a name have that of their machine.
 */
export function introduced(seen: readonly Seen[]): ReadonlyMap<string, string> {
  const names = new Map<string, Set<string>>();
  for (const {
    header: { src },
    named: { speaker },
  } of seen) {
    if (speaker !== undefined) names.set(src, (names.get(src) ?? new Set()).add(speaker));
  }
  const machines = seen.flatMap(({ machine, sender, header }) =>
    machine === null ? [] : [[sender === 'client' ? header.src : header.dst, machine] as const],
  );
  return new Map([
    ...machines,
    ...[...names].flatMap(([address, [name, another]]) => (another === undefined ? [[address, name!] as const] : [])),
  ]);
}

/**
 * Programs on one machine: a server is where it listens. Clients that call themselves alike are one program, and so are
 * all that give no name, except subscribers.
 */
export function withPrograms(seen: readonly Seen[]): readonly Seen[] {
  if (seen.every(({ machine }) => machine === null)) return seen;
  const names = introduced(seen);
  const subscribers = new Set(
    seen.filter(({ named }) => /Subscribe Request|basic\.consume/.test(named.name)).map(({ header }) => header.src),
  );
  const first = new Map<string, string>();
  const program = (machine: string, client: string): string => {
    if (subscribers.has(client) && names.get(client) === machine) return client;
    const key = `${machine} ${names.get(client)}`;
    if (!first.has(key)) first.set(key, client);
    return first.get(key)!;
  };
  return seen.map((one) => {
    const { header, machine, sender } = one;
    if (machine === null) return one;
    const end = sender === 'client' ? 'src' : 'dst';
    return { ...one, header: { ...header, [end]: program(machine, header[end]) } };
  });
}

/** Names of packets end in a point and a number, so those of their senders must not. */
export const idOf = (address: string): string => address.replaceAll('.', '-');

/** Characters of a name that have room in a picture. */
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

/** How fast a link is, no capture tells: its delay is all in its latency. */
export function linkOf(a: string, b: string, latency: Nanoseconds): LinkSpec {
  const direction = { ...defaultDirection, bandwidth: 0, latency };
  return { id: `${idOf(a)}–${idOf(b)}`, ends: [idOf(a), idOf(b)], directions: [direction, direction], detection: null };
}
