/** HTTP/1.1 (RFC 9112). */
import type { Input, Kind } from '../../kinds/kind.ts';
import { octets, octetsOf, octetsOfSize, plain, upTo, type Octets } from '../../kinds/octets.ts';
import { encodeUtf8 } from '../../kinds/utf8.ts';
import type { Codec } from '../../codec.ts';
import type { Wire } from '../../wire.ts';

/**
 * `methods`: those of the pending requests, which decide whether a response has a body. `later`: how a body ends that
 * was announced and comes later.
 */
type Conversation = { readonly methods: readonly Octets[]; readonly later: End };
type Headers = readonly (readonly [name: string, value: string])[];

const LINE = '\r\n';
const word = upTo(' ');
const line = upTo(LINE);
const nameRead = upTo(':');

/** A status code is three digits and a space. */
const statusCode: Kind<number> = {
  expected: '100 … 999',
  read(input) {
    const digits = plain(word.read(input));
    return /^[1-9]\d\d$/.test(digits) ? Number(digits) : input.refuse(digits, this.expected);
  },
  accept: (given) =>
    Number.isInteger(given) && Number(given) >= 100 && Number(given) <= 999 ? Number(given) : undefined,
  write: (output, value) => word.write(output, String(value)),
};

/** RFC 9110, section 5.6.2. */
const token = /^[\w!#$%&'*+.^`|~-]+$/;

const bare = (name: string): string => name.replace(/:[ \t]*$/, '');

/**
 * A header's name, its colon, and the spaces before the value. Any spacing other than one space is shown as part of the
 * name.
 */
const headerName: Kind<string> = {
  expected: 'Name: ',
  read(input) {
    const name = nameRead.read(input);
    let spaces = '';
    for (; input.peek() === 0x20 || input.peek() === 0x09; input.skip(1)) spaces += String.fromCharCode(input.peek()!);
    if (typeof name !== 'string' || !token.test(name)) return input.refuse(name, this.expected);
    return spaces === ' ' ? name : `${name}:${spaces}`;
  },
  accept: (given) => (typeof given === 'string' && token.test(bare(given)) ? given : undefined),
  write: (output, value) => output.put(encodeUtf8(value.includes(':') ? value : `${value}: `)),
};

function headersOf(wire: Wire): Headers {
  const headers: [string, string][] = [];
  wire.list('headers', () => {
    while (wire.writing ? wire.more('header') : !wire.begins(LINE)) {
      wire.list('header', () =>
        headers.push([
          bare(wire.field('name', headerName)).toLowerCase(),
          plain(wire.field('value', line)).toLowerCase(),
        ]),
      );
    }
    wire.literal(13, 10);
  });
  return headers;
}

/** The bytes of a line, with its end. */
function wholeLine(input: Input): string {
  const end = input.ahead.findIndex((byte, at, bytes) => byte === 13 && bytes[at + 1] === 10);
  return plain(octetsOf(input.take(end < 0 ? input.ahead.length + 2 : end + 2)));
}

/** The chunks with their sizes, up to the last one and the trailer (section 7.1). */
const chunks: Kind<Octets> = {
  ...octets,
  read(input: Input) {
    const { ahead } = input;
    for (let size = 1; size > 0;) {
      const start = wholeLine(input);
      const digits = /^[\da-f]{1,8}(?=[;\s])/i.exec(start)?.[0] ?? input.refuse(start, '0 … ffffffff');
      size = Number.parseInt(digits, 16);
      input.take(size);
      if (size > 0 && wholeLine(input) !== LINE) input.refuse(digits, 'CR LF');
    }
    while (wholeLine(input) !== LINE);
    return octetsOf(ahead.subarray(0, ahead.length - input.ahead.length));
  },
};

/** How a body ends (section 6.3): after a byte count, with its last chunk, or with the connection. Null: no body. */
type End = number | 'chunks' | 'close' | null;

function endOf(headers: Headers, asked: boolean): End {
  const valueOf = (name: string): string | undefined => headers.find(([one]) => one === name)?.[1];
  if (valueOf('transfer-encoding')?.endsWith('chunked')) return 'chunks';
  const length = valueOf('content-length');
  if (length !== undefined && /^\d{1,15}$/.test(length)) return Number(length) || null;
  return asked ? null : 'close';
}

function bodyOf(wire: Wire, end: End): void {
  if (wire.writing) {
    if (wire.more('body')) wire.field('body', octets);
  } else if (end !== null && (end !== 'close' || wire.more('body'))) {
    wire.field('body', end === 'chunks' ? chunks : end === 'close' ? octets : octetsOfSize(end));
  }
}

function request(wire: Wire<Conversation>): void {
  const method = wire.field('method', word);
  wire.field('uri', word);
  wire.field('version', line);
  const headers = headersOf(wire);
  const end = endOf(headers, true);
  // A client that waits for "100 Continue" sends the body later, as a message of its own.
  const later =
    end !== null &&
    !wire.more('body') &&
    headers.some(([name, value]) => name === 'expect' && value === '100-continue');
  wire.conversation = { methods: [...wire.conversation.methods, method], later: later ? end : null };
  if (!later) bodyOf(wire, end);
}

function answer(wire: Wire<Conversation>): void {
  wire.field('version', word);
  const code = wire.field('code', statusCode);
  wire.field('phrase', line);
  const end = endOf(headersOf(wire), false);
  const [method, ...waiting] = wire.conversation.methods;
  if (code >= 200) wire.conversation = { ...wire.conversation, methods: waiting };
  const none = method === 'HEAD' || code < 200 || code === 204 || code === 304;
  // If the conversation begins with a response, the request is unknown, and may have been a HEAD.
  const unknown = method === undefined && !wire.more('body');
  bodyOf(wire, none || unknown ? null : end);
}

/** When a body is encoded piece by piece, later pieces have no head. They are decoded together, after the last one. */
function isPiece(wire: Wire<Conversation>): boolean {
  return (
    wire.writing &&
    ['method', 'code'].every((name) => wire.given(name) === undefined) &&
    wire.given('body') !== undefined
  );
}

function message(wire: Wire<Conversation>): void {
  const { later } = wire.conversation;
  if (isPiece(wire) && later === null) return bodyOf(wire, null);
  if (wire.begins('HTTP/') || wire.begins('http/') || wire.given('code') !== undefined) answer(wire);
  else if (later === null || wire.sender === 'server') request(wire);
  else {
    wire.conversation = { ...wire.conversation, later: null };
    bodyOf(wire, later);
  }
}

export const http1: Codec<Conversation> = { begin: { methods: [], later: null }, message };
