/** The framing of HTTP/1.1 (RFC 9112, section 6.3). */
import type { Sender } from '../../../wire/wire.ts';
import { hasAt, textAt } from '../bytes.ts';
import type { Framer, Part } from './framer.ts';
import { MORE, NONE } from './framing.ts';

/** How a body ends: after a number of bytes, with its last chunk, or with the connection. */
type Body = number | 'chunks' | 'close' | null;

const [CR, LF] = [13, 10];
/** Servers refuse longer heads. */
const HEAD_MAX = 65_536;

const firstLine = /^(HTTP\/1\.\d \d{3}|[\w-]{3,20} [^\r\n]+ HTTP\/1\.\d\r?\n)/i;
/** The target may be cut off, or longer than a segment. */
const knownMethod = /^(GET|HEAD|POST|PUT|DELETE|OPTIONS|PATCH) (\/|https?:\/\/)\S*$/;
const unfinishedLine = /^[\w-]{1,20}$|^HTTP\/[\d. ]*$|^[\w-]{3,20} [^\n\0]*$/i;
const methods = ['GET /', 'HEAD /', 'POST /', 'PUT /', 'DELETE /', 'OPTIONS /', 'PATCH /'];

function lineAt(bytes: Uint8Array, at: number): string {
  const end = bytes.indexOf(LF, at);
  return textAt(bytes, at, end < 0 ? bytes.length : end + 1);
}

export function isHttpStart(bytes: Uint8Array, at: number): boolean {
  const first = bytes[at]!;
  if (first < 0x41 || first > (at === 0 ? 0x7a : 0x50)) return false;
  const isLikely =
    hasAt(bytes, at, 'HTTP/1.') ||
    (at === 0 ? bytes.subarray(3, 21).includes(0x20) : methods.some((method) => hasAt(bytes, at, method)));
  if (!isLikely) return false;
  const line = lineAt(bytes, at);
  return firstLine.test(line) || (at === 0 && knownMethod.test(line));
}

/** The offset after the first empty line; -1 if there is none yet. */
function endOfHead(bytes: Uint8Array, at: number): number {
  for (let end = bytes.indexOf(LF, at); end >= 0; end = bytes.indexOf(LF, end + 1)) {
    if (bytes[end + 1] === LF) return end + 2;
    if (bytes[end + 1] === CR && bytes[end + 2] === LF) return end + 3;
  }
  return -1;
}

function bodyOf(head: string): Body {
  if (/\ntransfer-encoding:[^\n]*chunked\s*\n/i.test(head)) return 'chunks';
  const length = /\ncontent-length:[ \t]*(\d{1,15})\s*\n/i.exec(head)?.[1];
  return length === undefined ? 'close' : Number(length) || null;
}

export class Http1Framer implements Framer {
  /** The protocol that follows the last response: its name in `Upgrade`, or '' after CONNECT. */
  upgrade: string | null = null;
  /** The methods of the requests that wait for their responses. */
  #methods: string[] = [];
  readonly #bodies: { [sender in Sender]: Body } = { client: null, server: null };
  /** The body of a request that waits for "100 Continue" is a message of its own. */
  #isBodyLater = false;
  /** After a gap in the responses: the least number of responses that were missed. */
  #missed: number | null = null;
  #isPipelined = false;

  isStart = isHttpStart;

  abandon(sender: Sender, begun: Uint8Array): void {
    const wasInHead = this.#bodies[sender] === null;
    this.#bodies[sender] = null;
    if (wasInHead && begun.length > 0) {
      if (sender === 'client') this.#methods.push(lineAt(begun, 0).split(' ')[0]!);
      else this.#methods.shift();
    } else if (sender === 'server') this.#missed = Math.max(this.#missed ?? 0, Number(wasInHead));
  }

  /**
   * Forgets the requests whose responses were in a gap. A client that does not pipeline waits only for its last.
   * @returns their number
   */
  #skipUnanswered(): number {
    const earlier = Math.max(0, this.#methods.length - 1);
    if (this.#missed === null) this.#isPipelined ||= earlier > 0;
    const count = this.#missed === null ? 0 : this.#isPipelined ? Math.min(earlier, this.#missed) : earlier;
    this.#missed = null;
    return this.#methods.splice(0, count).length;
  }

  next(bytes: Uint8Array, at: number, sender: Sender): Part | typeof MORE | typeof NONE {
    const body = this.#bodies[sender];
    const isLater = sender === 'client' && this.#isBodyLater;
    // A client that gets a final response instead of "100 Continue" may send no body.
    if (body === null || ((isLater || body === 'close') && isHttpStart(bytes, at))) {
      return this.#head(bytes, at, sender);
    }
    if (body === 'close') return { length: bytes.length - at, isLast: true, isTail: true };
    const part = body === 'chunks' ? chunk(bytes, at) : { length: body, isLast: true };
    if (part === MORE || part === NONE) return part;
    if (part.isLast) this.#bodies[sender] = null;
    if (!isLater) return part;
    this.#isBodyLater = false;
    return { ...part, head: 1, conversation: { methods: [], later: body } };
  }

  #head(bytes: Uint8Array, at: number, sender: Sender): Part | typeof MORE | typeof NONE {
    // Some clients write an empty line after a body.
    if (bytes[at] === CR || bytes[at] === LF) return { length: 1, isLast: true, isTail: true };
    const end = endOfHead(bytes, at);
    if (end < 0) {
      const line = lineAt(bytes, at);
      return bytes.length - at < HEAD_MAX && (firstLine.test(line) || unfinishedLine.test(line)) ? MORE : NONE;
    }
    const head = textAt(bytes, at, end);
    if (!firstLine.test(head)) return NONE;
    const isResponse = /^HTTP\//i.test(head);
    const unanswered = isResponse ? this.#skipUnanswered() : 0;
    const conversation = { methods: this.#methods.slice(0, 1), later: null };
    const body = isResponse ? this.#response(head) : this.#request(head, end === bytes.length);
    this.#bodies[sender] = body;
    const endsAtClose = body === 'close';
    const isLast = body === null || endsAtClose || (sender === 'client' && this.#isBodyLater);
    const length = (endsAtClose ? bytes.length : end) - at;
    return { length, isLast, head: end - at, conversation, unanswered, endsAtClose };
  }

  #request(head: string, isAlone: boolean): Body {
    this.#methods.push(head.slice(0, head.indexOf(' ')));
    const body = bodyOf(head);
    if (body === 'close') return null;
    this.#isBodyLater = body !== null && isAlone && /\nexpect:[ \t]*100-continue/i.test(head);
    return body;
  }

  #response(head: string): Body {
    const status = Number(head.slice(9, 12));
    const method = status >= 200 || status === 101 ? this.#methods.shift() : undefined;
    if (status === 101) this.upgrade = /\nupgrade:[ \t]*(\S+)/i.exec(head)?.[1]?.toLowerCase() ?? '';
    else if (method === 'CONNECT' && status < 300) this.upgrade = '';
    const hasNone = method === 'HEAD' || status < 200 || status === 204 || status === 304 || this.upgrade !== null;
    return hasNone ? null : bodyOf(head);
  }
}

/** A chunk with its size; the last one with the trailer (section 7.1). */
function chunk(bytes: Uint8Array, at: number): Part | typeof MORE | typeof NONE {
  const end = bytes.indexOf(LF, at);
  if (end < 0) return bytes.length - at < HEAD_MAX ? MORE : NONE;
  const digits = /^[\da-f]{1,12}(?=[;\s])/i.exec(textAt(bytes, at, end + 1))?.[0];
  if (digits === undefined) return NONE;
  const size = Number.parseInt(digits, 16);
  if (size > 0) return { length: end + 1 - at + size + 2, isLast: false };
  const trailer = endOfHead(bytes, at);
  if (trailer < 0) return bytes.length - at < HEAD_MAX ? MORE : NONE;
  return { length: trailer - at, isLast: true };
}
