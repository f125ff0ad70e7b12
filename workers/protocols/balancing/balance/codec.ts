/**
 * Encodes messages as HTTP/1.1 with the codec in `workers/wire`. Requests and health checks are GET, or POST with a
 * body; responses carry their status. Other fields go into `X-` headers, as with real proxies. Names and keys are
 * percent-encoded, so that each character is one ASCII byte.
 */
import type { JsonObject } from '../../../core/util/json.ts';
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
