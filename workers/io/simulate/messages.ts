/** The decoded messages of a capture, with their senders and times. */
import { isObject, type Json, type JsonObject } from '../../core/util/json.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import type { Sighting } from '../../protocols/messaging/capture/state.ts';
import { bytesOfHex } from '../../wire/kinds/hex.ts';
import type { Sender } from '../../wire/wire.ts';
import { headerOf } from '../captures/headers.ts';
import { payloadOf, Streams } from '../captures/streams.ts';

export type LatencyOf = (a: NodeId, b: NodeId) => Nanoseconds;

type Sent = {
  readonly time: Nanoseconds;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sender: Sender;
  /** The same for both directions. */
  readonly connection: string;
  readonly format: string | null;
};

export type Message = Sent & { readonly name: string; readonly fields: JsonObject; readonly length: number };

/** A packet with new data, and the messages that end in it. */
export type Segment = Sent & {
  /** The server's port. */
  readonly port: number;
  readonly isStream: boolean;
  readonly bytes: number;
  readonly messages: readonly Message[];
};

export function segmentsIn(packets: readonly Sighting[]): readonly Segment[] {
  const streams = new Streams();
  return packets.flatMap(({ time, from, to: [to], link, bytes: digits, length: wire, repeats, hints }): Segment[] => {
    const bytes = link === undefined || digits === undefined ? null : bytesOfHex(digits);
    const header = bytes && headerOf(link!, bytes, wire);
    if (!header || to === undefined) return [];
    const heard = streams.take(header, payloadOf(bytes, header), hints);
    if (header.length === 0 || (repeats !== undefined && heard.messages.length === 0)) return [];
    const { sender, format } = heard;
    const connection = [`${from} ${header.srcPort}`, `${to} ${header.dstPort}`].toSorted().join(' ');
    const sent = { time, from, to, sender, connection, format };
    const messages = heard.messages.map(({ name, fields = {}, length = 0 }) => ({ ...sent, name, fields, length }));
    const port = sender === 'client' ? header.dstPort : header.srcPort;
    return [{ ...sent, port, isStream: Boolean(header.tcp), bytes: header.length, messages }];
  });
}

export { grouped } from '../../core/util/list.ts';

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

export const mean = (values: readonly number[]): number | null =>
  values.length === 0 ? null : sum(values) / values.length;

/** The coefficient of variation: standard deviation ÷ mean. */
export function variation(values: readonly number[]): number {
  const middle = mean(values);
  return middle ? Math.sqrt(mean(values.map((value) => (value - middle) ** 2))!) / middle : 0;
}

/** To three significant digits. */
export const rounded = (value: number): number => Number(value.toPrecision(3));

/** The median, which a few slow values do not move. */
export function median(values: readonly number[]): number | null {
  return values.length === 0 ? null : values.toSorted((a, b) => a - b)[values.length >> 1]!;
}

/** The time that these arrivals span, plus one gap after the last; 0 if all came at once. */
export function lengthOf(times: readonly Nanoseconds[]): Nanoseconds {
  const instants = new Set(times).size;
  return instants > 1 ? ((times.at(-1)! - times[0]!) * instants) / (instants - 1) : 0;
}

/** The mean rate per second. */
export function rateOf(times: readonly Nanoseconds[]): number {
  const length = lengthOf(times);
  return length > 0 ? Math.max(0.001, Math.round((times.length * 1e12) / length) / 1000) : 1;
}

/** A protocol's names for a delivery and its acknowledgement, and the key that pairs them. */
export type Receipts = {
  readonly delivery: string;
  readonly acknowledgements: readonly string[];
  readonly tagOf: (message: Message) => Json;
};

/** A consumer's handling time: from a message's arrival, or from the end of the previous message. */
export function handlingOf(
  messages: readonly Message[],
  consumer: NodeId,
  latency: Nanoseconds,
  { delivery, acknowledgements, tagOf }: Receipts,
): Nanoseconds | null {
  const delivered = new Map<Json, Nanoseconds>();
  const times: Nanoseconds[] = [];
  let before = 0;
  for (const message of messages) {
    const tag = tagOf(message);
    if (message.name === delivery && message.to === consumer) delivered.set(tag, message.time + latency);
    const since = acknowledgements.includes(message.name) && message.from === consumer ? delivered.get(tag) : undefined;
    if (since === undefined) continue;
    times.push(Math.max(0, message.time - Math.max(since, before)));
    before = message.time;
  }
  return median(times);
}

export const distinct = <Value>(values: readonly Value[]): readonly Value[] => [...new Set(values)];

/** Every value of a field, at any depth. */
export function every(within: Json, name: string): readonly Json[] {
  if (Array.isArray(within)) return within.flatMap((one: Json) => every(one, name));
  return isObject(within)
    ? Object.entries(within).flatMap(([key, value]) =>
        key !== name ? every(value, name) : Array.isArray(value) ? value : [value],
      )
    : [];
}
