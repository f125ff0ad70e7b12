/** Which protocol a conversation is in: by how it begins, or by the port where it is at home. */
import { hexOf } from '../../wire/kinds/hex.ts';
import { TCP, UDP } from './headers.ts';

/** The first bytes of a connection, in hexadecimal digits. */
const beginnings: readonly (readonly [format: string, pattern: RegExp])[] = [
  ['amqp-0-9-1', /^414d5150/],
  ['http-2', /^505249202a20485454502f32/],
  ['mqtt-3.1.1', /^10(..){1,4}00044d51545404/],
  ['mqtt-5', /^10(..){1,4}00044d51545405/],
  // Clients of Kafka begin with ApiVersions (18), at whatever port a container has given the broker.
  ['kafka', /^000000..0012000[0-9]/],
  ['bgp', /^f{32}/],
  ['zmtp-3.1', /^ff.{16}7f/],
  ['tls-1.3', /^1[4-7]030[0-4]/],
];
const http = /^([A-Z]{3,7} \S+ HTTP\/1\.|HTTP\/1\.)/;

/** Where services listen (IANA, and what their programs do unless told otherwise). */
const tcpPorts: { readonly [port: number]: string } = {
  179: 'bgp',
  443: 'tls-1.3',
  1883: 'mqtt-3.1.1',
  2181: 'zookeeper',
  5671: 'tls-1.3',
  5672: 'amqp-0-9-1',
  8883: 'tls-1.3',
  9092: 'kafka',
  9093: 'kafka',
  9094: 'kafka',
};
const udpPorts: { readonly [port: number]: string } = { 53: 'dns', 520: 'ripv2', 5353: 'dns', 7946: 'serf' };
const OSPF = 89;

export function isServicePort(port: number): boolean {
  return port < 1024 || port in tcpPorts || port in udpPorts;
}

/** @returns the name of its description in `workers/wire/codecs.ts`, or null */
export function formatOfStream(start: Uint8Array, ports: readonly number[]): string | null {
  const first = start.subarray(0, 2000);
  if (http.test(String.fromCharCode(...first))) return 'http-1.1';
  const digits = hexOf(first.subarray(0, 40));
  const known = beginnings.find(([, pattern]) => pattern.test(digits))?.[0];
  return known ?? ports.map((port) => tcpPorts[port]).find((format) => format !== undefined) ?? null;
}

export function formatOfPacket(protocol: number, ports: readonly number[]): string | null {
  if (protocol === OSPF) return 'ospfv2';
  return protocol === UDP ? (ports.map((port) => udpPorts[port]).find((format) => format !== undefined) ?? null) : null;
}

/** What an analyser calls what stands above IP. */
export function transportName(protocol: number): string {
  return protocol === TCP
    ? 'tcp'
    : protocol === UDP
      ? 'udp'
      : protocol === 1 || protocol === 58
        ? 'icmp'
        : protocol === OSPF
          ? 'ospf'
          : 'ip';
}
