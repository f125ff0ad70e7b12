/**
 * Encodes messages as HTTP/1.1 with the codec in `workers/wire`. Requests and health checks are GET, or POST with a
 * body; responses carry their status. Other fields go into `X-` headers, as with real proxies. Names and keys are
 * percent-encoded, so that each character is one ASCII byte.
 */
import type { JsonObject } from '../../../core/util/json.ts';
import { valuesOf } from '../../../wire/field.ts';
import { decode as decodeFields, encode as encodeFields } from '../../../wire/codec.ts';
import { http1 } from '../../../wire/codecs/web/http1.ts';
import type { Message as AnyMessage, Status } from './state.ts';

/** The messages that have an HTTP encoding: all except the TCP reset. */
export type Message = Exclude<AnyMessage, { readonly kind: 'Reset' }>;
type RequestMessage = Extract<Message, { readonly kind: 'Request' }>;
type ResponseMessage = Extract<Message, { readonly kind: 'Response' }>;
type Header = readonly [name: string, value: string | number];
/** The head of an HTTP message: the three parts of the start line, and the headers. */
export type Head = { readonly start: readonly [string, string | number, string]; readonly headers: readonly Header[] };

const PROXY: Header = ['Via', '1.1 balancer'];
// The HTTP reason phrases (RFC 9110, section 15). The user can change a status in flight to any number, and the phrase
// is then empty (RFC 9112, section 4).
export const phrases: { readonly [status in Status]?: string } = {
  200: 'OK',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
};

/** Percent-encodes a text (RFC 3986, section 2.3). A lone surrogate has no encoding, and becomes U+FFFD. */
export function percentEncode(text: string): string {
  return /^[\w.~-]*$/.test(text) ? text : encodeURIComponent(text.replace(/\p{Surrogate}/gu, '\ufffd'));
}

function requestHead({
  client,
  request,
  key,
  demand,
  attempt,
  leg,
  stream,
  bytes,
  answer,
  context,
}: RequestMessage): Head {
  const headers: Header[] = [['Host', 'service']];
  if (leg === 2) headers.push(PROXY);
  headers.push(
    ['X-Request-Id', `${percentEncode(client)}/${request}`],
    ['X-Attempt', attempt],
    ['X-Stream', stream],
    ['X-Work', demand],
    ['X-Answer', answer],
  );
  if (context) {
    headers.push(
      ['X-Trace-Id', percentEncode(context.trace)],
      ['X-Write', Number(context.write)],
      ['X-Timeout', context.timeout],
    );
  }
  if (bytes > 0) headers.push(['Content-Length', bytes]);
  return {
    start: [
      bytes > 0 ? 'POST' : 'GET',
      `/${percentEncode(context?.endpoint ?? '')}?key=${percentEncode(key)}`,
      'HTTP/1.1',
    ],
    headers,
  };
}

function responseHead({ client, request, attempt, leg, stream, status, server, queue, bytes }: ResponseMessage): Head {
  const headers: Header[] = server === '' ? [] : [['Server', percentEncode(server)]];
  if (leg === 4) headers.push(PROXY);
  headers.push(
    ['X-Request-Id', `${percentEncode(client)}/${request}`],
    ['X-Attempt', attempt],
    ['X-Stream', stream],
    ['X-Queue', queue],
    ['Content-Length', bytes],
  );
  return { start: ['HTTP/1.1', status, phrases[status] ?? ''], headers };
}

export function httpHead(message: Message): Head {
  switch (message.kind) {
    case 'Request':
      return requestHead(message);
    case 'Response':
      return responseHead(message);
    case 'HealthCheck':
      return {
        start: ['GET', '/health', 'HTTP/1.1'],
        headers: [
          ['Host', 'service'],
          ['X-Check', message.number],
        ],
      };
    case 'HealthReply':
      return {
        start: ['HTTP/1.1', 200, 'OK'],
        headers: [
          ['X-Check', message.number],
          ['X-Queue', message.queue],
          ['Content-Length', 0],
        ],
      };
  }
}

/** Bytes of the body. */
export function httpBodyLength(message: Message): number {
  return message.kind === 'Request' || message.kind === 'Response' ? message.bytes : 0;
}

/**
 * The length of a value as text. An integer's digits are counted arithmetically, because converting it is slow and this
 * runs for every message.
 */
export function lengthAsText(value: string | number): number {
  if (typeof value === 'string' || value < 0 || !Number.isSafeInteger(value)) return String(value).length;
  let digits = 1;
  for (let power = 10; power <= value; power *= 10) digits++;
  return digits;
}

/** The length in bytes of an HTTP message's start line and headers, including separators and line ends. */
export function lengthOfHead({ start, headers }: Head): number {
  let length = start[0].length + lengthAsText(start[1]) + start[2].length + 6;
  for (const header of headers) length += header[0].length + lengthAsText(header[1]) + 4;
  return length;
}

/** The start line and the headers, as fields of the HTTP codec in `workers/wire`. */
export function httpFields(message: Message): JsonObject {
  return fieldsOfHead(httpHead(message));
}

export function fieldsOfHead({ start, headers }: Head): JsonObject {
  const [first, second, third] = start;
  const line: JsonObject =
    typeof second === 'number'
      ? { version: first, code: second, phrase: third }
      : { method: first, uri: second, version: third };
  return { ...line, headers: headers.map(([name, value]) => [name, String(value)]) };
}

/** Encodes a message, with a filler body of the stated length. */
export function encodeHttp(message: Message): Uint8Array {
  const body = httpBodyLength(message);
  return encodeFields(http1, { ...httpFields(message), ...(body > 0 && { body: 'x'.repeat(body) }) }, 'client').bytes;
}

type Fields = ReadonlyMap<string, string>;

/**
 * Decodes a message.
 * @throws Error with what is wrong and what was expected
 */
export function decodeHttp(bytes: Uint8Array): Message {
  const said = valuesOf(decodeFields(http1, bytes, 'client').fields);
  const headers = said['headers'] as readonly (readonly [string, string])[];
  const fields: Fields = new Map(headers.map(([name, value]) => [name.toLowerCase(), value]));
  const length = fields.has('content-length') ? numberOf(fields, 'content-length') : 0;
  const { code, uri } = said;
  return typeof code === 'number'
    ? responseOf(code, fields, length)
    : requestOf(typeof uri === 'string' ? uri : '', fields, length);
}

function valueOf(fields: Fields, name: string): string {
  const value = fields.get(name);
  if (value === undefined) throw new Error(`the field ${name} is missing`);
  return value;
}

function numberOf(fields: Fields, name: string): number {
  const value = valueOf(fields, name);
  if (!/^\d+$/.test(value)) throw new Error(`${name} is "${value}"; expected a whole number`);
  return Number(value);
}

function identityOf(fields: Fields): {
  readonly client: string;
  readonly request: number;
  readonly attempt: number;
  readonly stream: number;
} {
  const id = valueOf(fields, 'x-request-id');
  const [, client, request] = /^([^/]*)\/(\d+)$/.exec(id) ?? [];
  if (client === undefined || request === undefined) throw new Error(`x-request-id is "${id}"; expected CLIENT/NUMBER`);
  return {
    client: decodeURIComponent(client),
    request: Number(request),
    attempt: numberOf(fields, 'x-attempt'),
    stream: numberOf(fields, 'x-stream'),
  };
}

function requestOf(uri: string, fields: Fields, bytes: number): Message {
  if (uri === '/health') return { kind: 'HealthCheck', number: numberOf(fields, 'x-check') };
  const [, key] = /^\/\?key=(.*)$/.exec(uri) ?? [];
  if (key === undefined) throw new Error(`"${uri}" is no request; expected /?key=…`);
  return {
    kind: 'Request',
    ...identityOf(fields),
    leg: fields.has('via') ? 2 : 1,
    key: decodeURIComponent(key),
    demand: numberOf(fields, 'x-work'),
    bytes,
    answer: numberOf(fields, 'x-answer'),
  };
}

const statuses: readonly Status[] = [200, 429, 500, 502, 503, 504];

function responseOf(code: number, fields: Fields, bytes: number): Message {
  const status = statuses.find((one) => one === code);
  if (status === undefined) throw new Error(`${code} is no answer; expected one of ${statuses.join(', ')}`);
  const queue = numberOf(fields, 'x-queue');
  if (fields.has('x-check')) return { kind: 'HealthReply', number: numberOf(fields, 'x-check'), queue };
  return {
    kind: 'Response',
    ...identityOf(fields),
    leg: fields.has('via') ? 4 : 3,
    status,
    server: decodeURIComponent(fields.get('server') ?? ''),
    queue,
    bytes,
  };
}
