/** The user's options for a capture: which packets to open, and which protocol a port carries. */
import type { CaptureOptions } from '../../core/contract/types.ts';
import { FilterError, parseFilter, type Filter } from '../../core/model/filter.ts';
import { SECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { Json } from '../../core/util/json.ts';
import { fileError } from '../text/file-error.ts';
import { shown } from '../text/input-error.ts';
import type { CapturedPacket } from './file.ts';
import { headerOf, TCP, UDP, type Header } from './headers.ts';
import type { DecodeAs } from './sightings.ts';

/** Codecs by the usual names of their protocols. */
const protocols: ReadonlyMap<string, string> = new Map([
  ['amqp', 'amqp-0-9-1'],
  ['bgp', 'bgp'],
  ['data', 'data'],
  ['dns', 'dns'],
  ['grpc', 'grpc'],
  ['http', 'http-1.1'],
  ['http2', 'http-2'],
  ['kafka', 'kafka'],
  ['mqtt', 'mqtt-3.1.1'],
  ['mqtt5', 'mqtt-5'],
  ['rip', 'ripv2'],
  ['serf', 'serf'],
  ['tls', 'tls-1.3'],
  ['websocket', 'websocket'],
  ['zmtp', 'zmtp-3.1'],
  ['zookeeper', 'zookeeper'],
  ['zookeeper-election', 'zookeeper-election'],
  ['zookeeper-quorum', 'zookeeper-quorum'],
]);

const PORT_MAX = 65_535;

/** @throws InputError */
export function decodeAsOf({ decodeAs = [] }: CaptureOptions): DecodeAs {
  return new Map(
    decodeAs.map((text) => {
      const [, port, name = ''] = /^(\d+)=(.+)$/.exec(text.toLowerCase()) ?? [];
      const format = protocols.get(name) ?? [...protocols.values()].find((codec) => codec === name);
      if (format !== undefined && Number(port) >= 1 && Number(port) <= PORT_MAX) return [Number(port), format];
      throw fileError('capture.decode-as', { found: shown(text), protocols: [...protocols.keys()] });
    }),
  );
}

type Facts = { readonly number: number; readonly time: Nanoseconds; readonly length: number; readonly header: Header };
type Field = (facts: Facts) => readonly Json[];

const isIpv6 = ({ src }: Header): boolean => src.includes(':');

/** The fields of one layer, which has two ends. */
function layer(
  name: string,
  [both, source, destination]: readonly [string, string, string],
  endsOf: (header: Header) => readonly Json[],
): (readonly [string, Field])[] {
  return [
    [name, ({ header }) => endsOf(header)],
    [`${name}.${both}`, ({ header }) => endsOf(header)],
    [`${name}.${source}`, ({ header }) => endsOf(header).slice(0, 1)],
    [`${name}.${destination}`, ({ header }) => endsOf(header).slice(1)],
  ];
}

const addresses = ['addr', 'src', 'dst'] as const;
const ports = ['port', 'srcport', 'dstport'] as const;

/** The fields that are known before any stream is decoded. */
const fields: ReadonlyMap<string, Field> = new Map<string, Field>([
  ['frame.number', ({ number }) => [number]],
  ['frame.time_relative', ({ time }) => [time / SECOND]],
  ['frame.len', ({ length }) => [length]],
  ...layer('ip', addresses, (header) => (isIpv6(header) ? [] : [header.src, header.dst])),
  ...layer('ipv6', addresses, (header) => (isIpv6(header) ? [header.src, header.dst] : [])),
  ...layer('tcp', ports, ({ protocol, srcPort, dstPort }) => (protocol === TCP ? [srcPort, dstPort] : [])),
  ...layer('udp', ports, ({ protocol, srcPort, dstPort }) => (protocol === UDP ? [srcPort, dstPort] : [])),
]);

function filterOf(text: string): Filter {
  try {
    const filter = parseFilter(text);
    const name = filter.names.find((one) => !fields.has(one));
    if (name !== undefined) throw fileError('capture.filter-field', { name, names: [...fields.keys()] });
    return filter;
  } catch (error) {
    throw error instanceof FilterError ? fileError(error.key, error.args) : error;
  }
}

/**
 * @returns a predicate for the selected packets, to be called for every packet in file order
 * @throws InputError
 */
export function selectorOf({ from, to, filter: text }: CaptureOptions): (packet: CapturedPacket) => boolean {
  const filter = text === undefined ? null : filterOf(text);
  let first: bigint | undefined;
  let number = 0;
  return ({ at, link, bytes, length }) => {
    number += 1;
    const time = Number(at - (first ??= at));
    if (time < (from ?? -Infinity) || time > (to ?? Infinity)) return false;
    if (!filter) return true;
    const header = headerOf(link, bytes, length);
    return header !== null && filter.matches((name) => fields.get(name)!({ number, time, length, header }));
  };
}
