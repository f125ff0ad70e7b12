/** The framing of BGP, DNS over TCP, TLS, HTTP/2 and WebSocket. */
import { hasAt, u16At, u32At } from '../bytes.ts';
import { chainOf, MORE, NONE, type Framing } from './framing.ts';

const BGP_HEAD = 19;

export const bgp: Framing = {
  length(bytes, at) {
    for (let next = at; next < at + 16 && next < bytes.length; next++) if (bytes[next] !== 0xff) return NONE;
    if (bytes.length < at + BGP_HEAD) return MORE;
    const length = u16At(bytes, at + 16);
    return length < BGP_HEAD || bytes[at + 18] === 0 || bytes[at + 18]! > 6 ? NONE : length;
  },
  isStart: (bytes, at, sender) => bgp.length(bytes, at, sender) > 0,
};

const DNS_HEAD = 12;

export const dns: Framing = {
  length: (bytes, at) => (bytes.length < at + 2 ? MORE : u16At(bytes, at) < DNS_HEAD ? NONE : 2 + u16At(bytes, at)),
  // One question, and a name after the header.
  isStart: (bytes, at) => at === 0 && u16At(bytes, 0) > DNS_HEAD && u16At(bytes, 6) === 1 && bytes[14]! < 64,
};

const [HANDSHAKE, APPLICATION_DATA] = [22, 23];
/** RFC 5246, section 6.2.3. */
const RECORD_MAX = 16_384 + 2_048;

export const tls: Framing = {
  length(bytes, at) {
    if (bytes[at]! < 20 || bytes[at]! > 24) return NONE;
    if (bytes.length < at + 5) return MORE;
    const length = u16At(bytes, at + 3);
    return bytes[at + 1] !== 3 || bytes[at + 2]! > 4 || length > RECORD_MAX ? NONE : 5 + length;
  },
  isStart(bytes, at, sender) {
    if (tls.length(bytes, at, sender) <= 5) return false;
    const chain = chainOf(tls, bytes, at, sender);
    // Among random bytes, one place in 200 million looks like application data of TLS 1.2 or 1.3.
    const isUsual = bytes[at] === APPLICATION_DATA && bytes[at + 2] === 3;
    return chain !== null && (at === 0 || isUsual || chain.isExact || chain.count > 1);
  },
  head: (bytes, at) => (bytes[at] === APPLICATION_DATA ? 5 : Infinity),
};

export const isTlsHello = (bytes: Uint8Array): boolean =>
  bytes[0] === HANDSHAKE && tls.length(bytes, 0, 'client') > 0 && (bytes[5] === 1 || bytes[5] === 2);

export const FRAME_HEAD = 9;
export const [DATA, HEADERS] = [0, 1];
const FRAME_LENGTH_USUAL = 16_384;

/** Frame types (RFC 9113, section 6): the valid flags, whether it belongs to a stream, and its valid lengths. */
const frames: readonly (readonly [flags: number, hasStream: boolean | null, fits: (length: number) => boolean])[] = [
  [0x09, true, () => true],
  [0x2d, true, (length) => length > 0],
  [0x00, true, (length) => length === 5],
  [0x00, true, (length) => length === 4],
  [0x01, false, (length) => length % 6 === 0],
  [0x0c, true, (length) => length >= 4],
  [0x01, false, (length) => length === 8],
  [0x00, false, (length) => length >= 8],
  [0x00, null, (length) => length === 4],
  [0x04, true, () => true],
];

const frameLength = (bytes: Uint8Array, at: number): number => u32At(bytes, at) >>> 8;

/** A frame as clients and servers write them. Zeros are no such frame. */
function usualFrame(bytes: Uint8Array, at: number): number {
  if (bytes.length < at + FRAME_HEAD) return MORE;
  const frame = frames[bytes[at + 3]!];
  const [length, stream] = [frameLength(bytes, at), u32At(bytes, at + 5)];
  if (!frame || length > FRAME_LENGTH_USUAL || (bytes[at + 4]! & ~frame[0]) !== 0 || bytes[at + 5]! >= 0x10) {
    return NONE;
  }
  const hasStream = frame[1] === null || (frame[1] ? stream % 2 === 1 : stream === 0);
  const isEmpty = length === 0 && bytes[at + 3] === DATA && bytes[at + 4] === 0;
  return hasStream && frame[2](length) && !isEmpty ? FRAME_HEAD + length : NONE;
}

/** Whether several frames follow each other from `at` on. A single frame header may match by chance. */
export function areFrames(bytes: Uint8Array, at: number): boolean {
  const chain = chainOf({ length: usualFrame }, bytes, at, 'client');
  return chain !== null && (chain.isExact || chain.count > 1);
}

export const http2: Framing = {
  length(bytes, at) {
    if (bytes.length < at + FRAME_HEAD) return MORE;
    if (hasAt(bytes, at, 'PRI * ')) return 24;
    return bytes[at + 3]! > 0x20 ? NONE : FRAME_HEAD + frameLength(bytes, at);
  },
  isStart(bytes, at) {
    if (bytes[at] !== 0) return hasAt(bytes, at, 'PRI * HTTP/2');
    return at === 0 ? usualFrame(bytes, 0) > 0 : areFrames(bytes, at);
  },
  head: (bytes, at) => (bytes[at + 3] === DATA ? FRAME_HEAD : Infinity),
};

/** Whether a DATA frame holds exactly one message of gRPC. */
export function isGrpcData(bytes: Uint8Array, at: number): boolean {
  const isData = bytes[at + 3] === DATA && bytes[at + FRAME_HEAD]! <= 1 && bytes.length >= at + FRAME_HEAD + 5;
  return isData && u32At(bytes, at + FRAME_HEAD + 1) === frameLength(bytes, at) - 5;
}

/** RFC 6455, section 5.2. */
export const websocket: Framing = {
  length(bytes, at) {
    if ((bytes[at]! & 0x37) > 2) return NONE;
    const short = bytes[at + 1]! & 0x7f;
    const head = short === 126 ? 4 : short === 127 ? 10 : 2;
    if (bytes.length < at + head) return MORE;
    if (short === 127 && u32At(bytes, at + 2) > 0) return NONE;
    const length = short === 126 ? u16At(bytes, at + 2) : short === 127 ? u32At(bytes, at + 6) : short;
    return head + (bytes[at + 1]! >= 0x80 ? 4 : 0) + length;
  },
  head: () => 200,
};
