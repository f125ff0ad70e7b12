/** Requests and their answers as browsers and proxies save them (HTTP Archive 1.2). */
import { Exchanges, headerIn, isHttp, type Exchange, type HttpMessage, type Passing } from '../captures/exchanges.ts';
import { headerOf } from '../captures/headers.ts';
import { payloadOf, Streams } from '../captures/streams.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import type { JsonObject } from '../../core/util/json.ts';
import type { PacketId } from '../../core/model/packet.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import { valuesOf } from '../../wire/field.ts';
import { encodeUtf8 } from '../../wire/kinds/utf8.ts';
import type { FileWriter } from './file-writer.ts';
import { Framer } from './framer.ts';
import type { Frame } from './link-frame.ts';
import { HostNames } from './host-names.ts';
import { headerLayers, payloadLayers } from './layers.ts';
import { ETHERNET } from './pcapng.ts';

/** Sees packets as their clients do: requests when they leave, responses when they arrive. */
export class Archive implements FileWriter {
  readonly #framer: Framer;
  readonly #labels: HostNames;
  readonly #streams = new Streams();
  readonly #exchanges = new Exchanges();
  /** The servers' packets in flight. */
  readonly #underway = new Map<PacketId, Frame>();

  constructor(scenario: Scenario, registry: Registry) {
    this.#framer = new Framer(scenario, registry, true);
    this.#labels = new HostNames(scenario.topology.nodes.map(({ id, name, label }) => ({ id, label: name ?? label })));
  }

  get isEmpty(): boolean {
    return this.#exchanges.all.length === 0;
  }

  begin(): Iterable<Uint8Array> {
    return [];
  }

  take(event: TapeEvent): Iterable<Uint8Array> {
    const { input, time } = event;
    if (input.kind === 'receive' || input.kind === 'drop') {
      const arrived = this.#underway.get(input.packet);
      this.#underway.delete(input.packet);
      if (arrived && input.kind === 'receive') this.#look(arrived, time);
    }
    for (const frame of this.#framer.take(event)) {
      if (frame.message === null || input.kind === 'hop') continue;
      if (frame.payload.sender === 'server') this.#underway.set(frame.packet, frame);
      else this.#look(frame, time);
    }
    const altered = this.#framer.alteredBy(event);
    if (altered && this.#underway.has(altered.packet)) this.#underway.set(altered.packet, altered);
    return [];
  }

  end(): Iterable<Uint8Array> {
    const log = {
      version: '1.2',
      creator: { name: 'Netsplit', version: '1' },
      entries: this.#exchanges.all.map((exchange) => entryOf(exchange, this.#labels)),
    };
    return [encodeUtf8(`${JSON.stringify({ log }, null, 1)}\n`)];
  }

  #look(frame: Frame, time: Nanoseconds): void {
    const { bytes, captured, carried, from, to } = frame;
    const header = headerOf(captured ?? ETHERNET, bytes);
    if (!header) return;
    const isSegment = header.tcp && (captured !== null || carried !== undefined);
    // Only TCP can distinguish a duplicate from a new message.
    if (frame.copied && !isSegment) return;
    const heard = isSegment ? this.#streams.take(header, payloadOf(bytes, header), frame.hints) : wholeIn(frame);
    this.#exchanges.take({ ...heard, time, from, to, header });
  }
}

/**
 * A packet of a run without connections of its own, or of an archive, holds whole messages, and nothing is sent again.
 */
function wholeIn({ bytes, captured, payload }: Frame): Pick<Passing, 'format' | 'sender' | 'messages'> {
  const { start, end } = headerLayers(bytes, captured);
  const layers = isHttp(payload.format) ? payloadLayers(bytes, start, end, payload) : [];
  return {
    format: payload.format,
    sender: payload.sender,
    messages: layers.map(({ fields, length }) => ({ fields: valuesOf(fields), length })),
  };
}

const milliseconds = (time: Nanoseconds): number => time / MILLISECOND;
const bodySizeOf = ({ headers }: HttpMessage): number => Number(headerIn(headers, 'content-length') ?? 0);
const typeOf = ({ headers }: HttpMessage): string => headerIn(headers, 'content-type') ?? '';

function requestOf(request: HttpMessage, server: string): JsonObject {
  const { method, path, version, headers, body, bytes } = request;
  const host = headerIn(headers, 'host') ?? headerIn(headers, ':authority') ?? server;
  const bodySize = bodySizeOf(request);
  const posted = bodySize > 0 && { postData: { mimeType: typeOf(request), text: body } };
  return {
    method,
    url: `http://${host}${path}`,
    httpVersion: version,
    cookies: [],
    headers,
    queryString: [],
    ...posted,
    headersSize: bytes - bodySize,
    bodySize,
  };
}

function responseOf(response: HttpMessage): JsonObject {
  const { status, phrase, version, headers, bytes } = response;
  const size = bodySizeOf(response);
  return {
    status,
    statusText: phrase,
    httpVersion: version,
    cookies: [],
    headers,
    content: { size, mimeType: typeOf(response) },
    redirectURL: '',
    headersSize: Math.max(0, bytes - size),
    bodySize: size,
  };
}

/** The run starts at the Unix epoch. The remaining fraction of a millisecond counts as blocked time. */
function entryOf(
  { client, server, request, response, sent, connect, first, last }: Exchange,
  labels: HostNames,
): JsonObject {
  const begun = milliseconds(sent - (connect ?? 0));
  const started = Math.floor(begun);
  const [blocked, connecting] = [begun - started, milliseconds(connect ?? 0)];
  const [wait, receive] = first === null ? [0, 0] : [milliseconds(first - sent), milliseconds((last ?? first) - first)];
  const [from, to] = [labels.of(client), labels.of(server)];
  return {
    startedDateTime: new Date(started).toISOString(),
    time: blocked + connecting + wait + receive,
    request: requestOf(request, to),
    // Browsers write the status 0 where no answer came.
    response: responseOf(response ?? { ...request, status: 0, headers: [], bytes: 0 }),
    cache: {},
    timings: { blocked, dns: -1, connect: connect === null ? -1 : connecting, send: 0, wait, receive },
    _from: from,
    _to: to,
  };
}
