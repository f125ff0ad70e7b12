/** A packet's fields for display filters, under the names that network analysers use. */
import type { Layer } from '../../core/contract/types.ts';
import { filterNameOfCodec } from '../../core/model/bytes.ts';
import { valuesAtPath, type Lookup } from '../../core/model/filter.ts';
import { isObject, type Json } from '../../core/util/json.ts';
import { SECOND } from '../../core/model/time.ts';
import { valuesOf, type Field } from '../../wire/field.ts';
import type { Frame } from './link-frame.ts';
import { headerLayers, payloadLayers } from './layers.ts';

/** A packet on a link, the number of its TCP connection, and whether it was lost there or later. */
export type Seen = Frame & { readonly stream: number | null; lost?: true };

/** A field that only a simulation has, and no real capture. */
export const LOST = 'frame.lost';

/** Names that every run has. */
export const usualNames: readonly string[] = [
  'frame.number',
  'frame.time',
  'frame.len',
  LOST,
  'ip.src',
  'ip.dst',
  'ip.addr',
];

/** A name that can be typed as one word. */
const plainName = /^[\w.-]+$/;

const tunnels = ['erspan', 'geneve', 'gre', 'gtp', 'ipip', 'mpls', 'pppoe', 'vxlan'];

/** Layers that are read without reading the messages behind them. */
const headers: readonly string[] = ['eth', 'null', 'sll', 'vlan', 'ip', 'ipv6', 'tcp', 'udp', ...tunnels];

/** A packet's messages: its own, and those that it carries for other protocols. */
export function saidIn({
  process,
  message,
  carried = [],
}: Frame): readonly { readonly process: string; readonly message: Json }[] {
  return [{ process, message }, ...carried];
}

export function layersIn({
  bytes,
  payload,
  captured,
}: Pick<Frame, 'bytes' | 'payload' | 'captured'>): readonly Layer[] {
  const { layers, start, end } = headerLayers(bytes, captured);
  return [...layers, ...payloadLayers(bytes, start, end, payload)];
}

/** The paths of all fields, each group before its members. List elements have no path. */
function pathsOf(fields: readonly Field[], before: string): readonly string[] {
  return fields.flatMap(({ name, fields: inner = [], list }) => [
    `${before}.${name}`,
    ...(list
      ? inner.flatMap((element) => pathsOf(element.fields ?? [], `${before}.${name}`))
      : pathsOf(inner, `${before}.${name}`)),
  ]);
}

/** The names of a message's fields: `raft.term`. */
export function namesInMessages(frame: Frame): readonly string[] {
  return saidIn(frame).flatMap(({ process, message }) =>
    isObject(message) ? [process, ...Object.keys(message).map((key) => `${process}.${key}`)] : [],
  );
}

export function namesInBytes(frame: Frame): readonly string[] {
  const more = (layer: string): readonly string[] =>
    layer === 'tcp' ? ['tcp.port', 'tcp.len', 'tcp.stream'] : layer === 'udp' ? ['udp.port'] : [];
  return layersIn(frame)
    .flatMap(({ name, fields }) => [name, ...more(name), ...pathsOf(fields, name)])
    .filter((name) => plainName.test(name));
}

/** Lists all values of a field that occurs several times. */
export function valuesUnder(fields: readonly string[], frame: Seen, number: number): readonly string[] {
  const lookup = lookupOf(frame, number);
  return fields.map((name) =>
    lookup(name)
      .map((value) => (typeof value === 'string' ? value : JSON.stringify(value)))
      .join(', '),
  );
}

export function lookupOf(frame: Seen, number: number): Lookup {
  let below: ReturnType<typeof headerLayers> | undefined;
  let above: readonly Layer[] | undefined;
  const inBytes = (first: string, path: readonly string[]): readonly Json[] => {
    const { layers, start, end } = (below ??= headerLayers(frame.bytes, frame.captured));
    // gRPC is written in frames of HTTP/2.
    const layer =
      first === 'http2' && ['http-2', 'grpc'].includes(frame.payload.format ?? '')
        ? filterNameOfCodec(frame.payload.format!)
        : first;
    const found = (
      headers.includes(first) ? layers : (above ??= payloadLayers(frame.bytes, start, end, frame.payload))
    ).filter(({ name }) => name === layer);
    if (first === 'tcp' && path[0] === 'len') return found.map(() => end - start);
    return found.flatMap(({ fields }) => (path.length === 0 ? [true] : valuesIn(fields, path)));
  };
  return (name) => {
    if (Object.hasOwn(simple, name)) return simple[name]!(frame, number);
    const [first = '', ...path] = name.split('.');
    const said = saidIn(frame).flatMap(({ process, message }) =>
      process !== first || message === null ? [] : path.length === 0 ? [true] : valuesAtPath(message, path),
    );
    return said.length > 0 ? said : inBytes(first, path);
  };
}

/**
 * Analysers name a field without the groups around it (`mqtt.msgtype`), or by a group that its bytes do not have
 * (`http.request.method`).
 */
function valuesIn(fields: readonly Field[], path: readonly string[]): readonly Json[] {
  const exact = valuesAtPath(valuesOf(fields), path);
  if (exact.length > 0) return exact;
  const [first, ...rest] = path;
  if (first === 'request' || first === 'response') {
    const isSo = fields.some(({ name }) => name === (first === 'request' ? 'method' : 'code'));
    return !isSo ? [] : rest.length === 0 ? [true] : valuesIn(fields, rest);
  }
  return fields.flatMap(({ fields: inner }) => (inner ? valuesIn(inner, path) : []));
}

/** The fields that need no decoding. */
const simple: { readonly [name: string]: (frame: Seen, number: number) => readonly Json[] } = {
  frame: ({ bytes }) => [Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')],
  'frame.number': (_, number) => [number],
  'frame.time': ({ time }) => [time / SECOND],
  'frame.time_relative': ({ time }) => [time / SECOND],
  'frame.len': ({ length }) => [length],
  [LOST]: ({ lost }) => (lost ? [true] : []),
  'frame.interface_name': ({ link }) => [link],
  'tcp.stream': ({ stream }) => (stream === null ? [] : [stream]),
};
