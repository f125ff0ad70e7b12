/**
 * Pairs the requests of HTTP with their responses: in their order on a connection of HTTP/1.1, by their stream in
 * HTTP/2.
 */
import { isObject, type Json, type JsonObject } from '../../core/util/json.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { Sender } from '../../wire/wire.ts';
import type { Header } from './headers.ts';
import type { Message } from './transport/conversation.ts';

export type HttpHeader = { readonly name: string; readonly value: string };

/** The fields of a request or response that both HTTP versions have. Sizes are bytes on the connection. */
export type HttpMessage = {
  readonly method: string;
  readonly path: string;
  readonly status: number;
  readonly phrase: string;
  readonly version: string;
  readonly headers: readonly HttpHeader[];
  body: string;
  bytes: number;
};

export type Exchange = {
  readonly client: string;
  readonly server: string;
  readonly request: HttpMessage;
  readonly sent: Nanoseconds;
  /** The duration of the TCP handshake; null if the connection was already open or is reused. */
  readonly connect: Nanoseconds | null;
  /** The arrival times of the response's first and last byte; null until then. */
  first: Nanoseconds | null;
  last: Nanoseconds | null;
  response: HttpMessage | null;
  readonly isGrpc: boolean;
  grpcStatus?: string | undefined;
  isBrokenOff?: true;
};

/** A packet, with the messages that end in it. */
export type Passing = {
  readonly time: Nanoseconds;
  readonly from: string;
  readonly to: string;
  readonly header: Header;
  readonly sender: Sender;
  readonly format: string | null;
  readonly messages: readonly Partial<Message>[];
};

type Connection = {
  opened: Nanoseconds | null;
  connect: Nanoseconds | null;
  /** The SYN, until either end sends data or closes. */
  unused?: Passing | null;
  /** The response whose body ends with the connection. */
  untilClose?: Exchange | undefined;
  readonly waiting: Exchange[];
  readonly streams: Map<Json | undefined, Exchange>;
};

export const isHttp = (format: string | null): boolean =>
  format === 'http-1.1' || format === 'http-2' || format === 'grpc';

export const headerIn = (headers: readonly HttpHeader[], wanted: string): string | undefined =>
  headers.find(({ name }) => name.toLowerCase() === wanted)?.value;

/** gRPC reports an error beside the HTTP status 200. As in a trace, such a call gets the status 500. */
export function outcomeOf(status: number, grpcStatus: string | undefined): { status: number; outcome?: string } {
  return Number(grpcStatus) > 0 ? { status: 500, outcome: `grpc-status ${grpcStatus}` } : { status };
}

const textOf = (value: Json | undefined): string =>
  typeof value === 'string' || typeof value === 'number' ? String(value) : '';
const statusOf = (text: string): number => (/^\d{3}$/.test(text) ? Number(text) : 0);
const listOf = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? value : [value ?? null]);

function firstVersion(fields: JsonObject, bytes: number): HttpMessage {
  const headers = listOf(fields['headers'])
    .filter((pair) => Array.isArray(pair))
    .map((pair) => ({ name: textOf(pair[0]), value: textOf(pair[1]) }));
  return {
    method: textOf(fields['method']),
    path: textOf(fields['uri']),
    status: statusOf(textOf(fields['code'])),
    phrase: textOf(fields['phrase']),
    version: textOf(fields['version']),
    headers,
    body: textOf(fields['body']),
    bytes,
  };
}

function secondVersion(frame: JsonObject): HttpMessage {
  const headers = listOf(frame['header']).flatMap((one) =>
    isObject(one) ? [{ name: textOf(one['name']), value: textOf(one['value']) }] : [],
  );
  return {
    method: headerIn(headers, ':method') ?? '',
    path: headerIn(headers, ':path') ?? '',
    status: statusOf(headerIn(headers, ':status') ?? ''),
    phrase: '',
    version: 'HTTP/2.0',
    headers,
    body: '',
    bytes: 0,
  };
}

/** A response such as 100 Continue comes before the real one (RFC 9110, section 15.2); none follows 101. */
const isFinal = ({ status }: HttpMessage): boolean => status >= 200 || status === 101;

/** Types of frames (RFC 9113, section 6). */
const [DATA, HEADERS] = [0, 1];
const RST_STREAM = 3;

const serverOf = ({ to, header }: Passing): string => `${to} ${header.dstPort}`;

function isRelevant({ header: { tcp, length }, format, messages }: Passing): boolean {
  const hasData = length + messages.length > 0;
  return tcp ? hasData || tcp.flags.syn || tcp.flags.fin || tcp.flags.reset : hasData && isHttp(format);
}

const isRefusal = ({ sender, header, format, messages }: Passing): boolean =>
  sender === 'server' && (header.tcp?.flags.reset || (isHttp(format) && Number(messages[0]?.fields?.['code']) >= 500));

const noHeaders: readonly HttpHeader[] = [];
const namesHost = ({ name }: HttpHeader): boolean => /^(host|:authority)$/i.test(name);

export class Exchanges {
  readonly all: Exchange[] = [];
  readonly #connections = new Map<string, Connection>();
  /** The first SYN of each connection that is not accepted yet, or was refused after its handshake. */
  readonly #attempts = new Map<Connection, Passing>();
  readonly #servers = new Set<string>();
  /** The responses that have begun, and whose stream or connection has not ended. */
  readonly #streaming = new Set<Exchange>();
  readonly #isBrief: boolean;

  /** @param detail `brief` keeps no bodies, and no header but the host of a request for the root, which names it */
  constructor(detail: 'whole' | 'brief' = 'whole') {
    this.#isBrief = detail === 'brief';
  }

  #trimmed(message: HttpMessage): HttpMessage {
    if (!this.#isBrief) return message;
    const { method, path, status, bytes } = message;
    const headers = method !== '' && /^\/*(\?|$)/.test(path) ? message.headers.filter(namesHost) : noHeaders;
    return { method, path, status, phrase: '', version: '', headers, body: '', bytes };
  }

  take(packet: Passing): void {
    const { time, header, sender, format, messages } = packet;
    if (!isRelevant(packet)) return;
    const connection = this.#connectionOf(packet);
    this.#trackAttempt(packet, connection);
    if (format === 'http-1.1' && sender === 'server' && header.length > 0 && connection.waiting[0]) {
      connection.waiting[0].first ??= time;
    }
    for (const { fields, length = 0, unanswered = 0, isBrokenOff, endsAtClose } of messages) {
      for (const skipped of connection.waiting.splice(0, unanswered)) skipped.first = null;
      if (isBrokenOff && sender === 'server' && connection.waiting[0]) connection.waiting[0].isBrokenOff = true;
      if (!fields) continue;
      if (endsAtClose) connection.untilClose = connection.waiting[0];
      if (format === 'http-1.1') this.#takeHttp1Message(packet, connection, firstVersion(fields, length));
      else if (isHttp(format)) this.#takeHttp2Frame(packet, connection, fields, length);
    }
    if (sender === 'server') this.#extendBody(packet, connection);
  }

  /**
   * Adds a request without a response for each connection that a server of HTTP did not accept.
   * @returns how many other connections were not accepted, and how many responses have no end
   */
  finish(): number {
    const failed = [...this.#attempts].filter(([, syn]) => this.#servers.has(serverOf(syn)));
    for (const [connection, syn] of failed) this.#beginExchange(syn, connection, firstVersion({}, 0));
    return this.#attempts.size - failed.length + this.#streaming.size;
  }

  #trackAttempt(packet: Passing, connection: Connection): void {
    const { syn, ack } = packet.header.tcp?.flags ?? {};
    if (syn && !ack) this.#attempts.set(connection, (connection.unused ??= packet));
    else if (connection.unused && isRefusal(packet)) this.#attempts.set(connection, connection.unused);
    else if (syn || (packet.sender === 'client' && packet.header.length > 0)) this.#attempts.delete(connection);
    if (!syn) connection.unused = null;
  }

  #extendBody({ time, header }: Passing, connection: Connection): void {
    const exchange = connection.untilClose;
    if (!exchange) return;
    const { fin, reset } = header.tcp?.flags ?? {};
    exchange.last = time;
    if (reset) exchange.isBrokenOff = true;
    if (fin || reset) {
      this.#streaming.delete(exchange);
      connection.untilClose = undefined;
    } else this.#streaming.add(exchange);
  }

  #connectionOf({ time, from, to, header: { srcPort, dstPort, tcp } }: Passing): Connection {
    const isFirst = from === to ? srcPort < dstPort : from < to;
    const key = isFirst ? `${from} ${srcPort} ${to} ${dstPort}` : `${to} ${dstPort} ${from} ${srcPort}`;
    const { syn = false, ack = false } = tcp?.flags ?? {};
    let connection = this.#connections.get(key);
    // A SYN during the handshake is a retransmission. A later SYN reuses the ports for a new connection.
    if (!connection || (syn && !ack && connection.opened === null)) {
      connection = { opened: syn && !ack ? time : null, connect: null, waiting: [], streams: new Map() };
      this.#connections.set(key, connection);
    }
    if (syn && ack && connection.opened !== null) {
      [connection.connect, connection.opened] = [time - connection.opened, null];
    }
    return connection;
  }

  #beginExchange(packet: Passing, connection: Connection, request: HttpMessage): Exchange {
    const { time, from, to } = packet;
    this.#servers.add(serverOf(packet));
    const exchange = {
      client: from,
      server: to,
      request: this.#trimmed(request),
      isGrpc: /^application\/grpc(?!-web)/.test(headerIn(request.headers, 'content-type') ?? ''),
      sent: time,
      connect: connection.connect,
      first: null,
      last: null,
      response: null,
    };
    connection.connect = null;
    this.all.push(exchange);
    return exchange;
  }

  #takeHttp1Message(packet: Passing, connection: Connection, message: HttpMessage): void {
    if (message.method !== '') connection.waiting.push(this.#beginExchange(packet, connection, message));
    const answered = isFinal(message) ? connection.waiting.shift() : undefined;
    if (answered) {
      Object.assign(answered, {
        first: answered.first ?? packet.time,
        last: packet.time,
        response: this.#trimmed(message),
      });
    }
  }

  #takeHttp2Frame(packet: Passing, connection: Connection, frame: JsonObject, length: number): void {
    const { type, streamid } = frame;
    const reset = type === RST_STREAM && packet.sender === 'server' && connection.streams.get(streamid);
    if (reset && this.#streaming.delete(reset)) reset.isBrokenOff = true;
    if (type !== DATA && type !== HEADERS) return;
    const head = secondVersion(frame);
    if (head.method !== '') connection.streams.set(streamid, this.#beginExchange(packet, connection, head));
    const exchange = connection.streams.get(streamid);
    if (!exchange) return;
    exchange.grpcStatus ??= headerIn(head.headers, 'grpc-status');
    if (isFinal(head)) Object.assign(exchange, { first: packet.time, response: this.#trimmed(head) });
    const message = packet.sender === 'client' ? exchange.request : exchange.response;
    if (!message) return;
    message.bytes += length;
    if (packet.sender === 'server') {
      exchange.last = packet.time;
      this.#trackStreamEnd(exchange, frame);
    } else if (!this.#isBrief) message.body += textOf(frame['data']);
  }

  /** Records a response’s end. Without `grpc-status`, a gRPC one is broken off, or stays open if it has trailers. */
  #trackStreamEnd(exchange: Exchange, { type, flags }: JsonObject): void {
    const hasEnded = isObject(flags) && flags['end_stream'];
    const lacksStatus = exchange.isGrpc && exchange.grpcStatus === undefined;
    if (hasEnded && lacksStatus && type === DATA) exchange.isBrokenOff = true;
    if (hasEnded && (!lacksStatus || type === DATA)) this.#streaming.delete(exchange);
    else this.#streaming.add(exchange);
  }
}
