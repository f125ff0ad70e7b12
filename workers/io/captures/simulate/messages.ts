/** Every message of a capture with what it says, by whom and when. */
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Sighting } from '../../../protocols/messaging/capture/state.ts';
import { bytesOfHex } from '../../../wire/kinds/hex.ts';
import type { Sender } from '../../../wire/wire.ts';
import { headerOf } from '../headers.ts';
import { payloadOf, Streams } from '../streams.ts';

export type Message = {
  readonly time: Nanoseconds;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sender: Sender;
  readonly name: string;
  readonly fields: JsonObject;
  /** Of the packet in which it ends. */
  readonly length: number;
};

export function sightingsIn({ processes }: Scenario): readonly Sighting[] {
  // Judged when the scenario was read.
  return processes.flatMap(({ protocol, config }) =>
    protocol === 'capture' ? ((config['packets'] ?? []) as readonly Sighting[]) : [],
  );
}

export function messagesIn(packets: readonly Sighting[]): readonly Message[] {
  const streams = new Streams();
  return packets.flatMap(({ time, from, to: [to], link, bytes: digits, length }) => {
    const bytes = link === undefined || digits === undefined ? null : bytesOfHex(digits);
    const header = bytes && headerOf(link!, bytes);
    if (!header || to === undefined) return [];
    const { messages, sender } = streams.take(header, payloadOf(bytes, header));
    return messages.map(({ name, fields = {} }): Message => ({ time, from, to, sender, name, fields, length }));
  });
}

/** The one in the middle: a few slow ones do not move it. */
export function median(values: readonly number[]): number | null {
  return values.length === 0 ? null : values.toSorted((a, b) => a - b)[values.length >> 1]!;
}

/** How many a second, on average. */
export function rateOf(times: readonly Nanoseconds[]): number {
  const [first, last] = [times[0] ?? 0, times.at(-1) ?? 0];
  return last > first ? Math.round((((times.length - 1) * 1e9) / (last - first)) * 1000) / 1000 : 1;
}

/** What a protocol calls a delivery and its acknowledgement, and by what the two belong together. */
export type Receipts = {
  readonly delivery: string;
  readonly acknowledgements: readonly string[];
  readonly tagOf: (message: Message) => Json;
};

/** How long a consumer needs for a message: since it came, or since it was done with the one before. */
export function handlingOf(
  messages: readonly Message[],
  consumer: NodeId,
  latency: Nanoseconds,
  { delivery, acknowledgements, tagOf }: Receipts,
): Nanoseconds {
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
  return median(times) ?? MILLISECOND;
}

export const distinct = <Value>(values: readonly Value[]): readonly Value[] => [...new Set(values)];

/** Every value of a field, however deep it stands. */
export function every(within: Json, name: string): readonly Json[] {
  if (Array.isArray(within)) return within.flatMap((one: Json) => every(one, name));
  return isObject(within)
    ? Object.entries(within).flatMap(([key, value]) =>
        key !== name ? every(value, name) : Array.isArray(value) ? value : [value],
      )
    : [];
}
