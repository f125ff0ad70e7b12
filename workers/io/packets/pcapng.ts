/** Captures as files: pcapng (IETF draft-ietf-opsawg-pcapng). */
import type { Nanoseconds } from '../../core/model/time.ts';
import { joined } from '../../wire/joined.ts';
import { encodeUtf8 } from '../../wire/kinds/utf8.ts';

/** Types of blocks and codes of options (sections 4.1 to 4.5, 3.5). */
const [SECTION, INTERFACE, NAMES, PACKET] = [0x0a0d0d0a, 1, 4, 6] as const;
const [COMMENT, IF_NAME, EPB_FLAGS, IF_TSRESOL, USER_APPLICATION] = [1, 2, 2, 9, 4] as const;
/** The type of a link (tcpdump.org/linktypes.html). */
export const ETHERNET = 1;
/** Powers of ten in a second: times are in nanoseconds. */
const RESOLUTION = 9;
const IPV4_RECORD = 1;

type Option = readonly [code: number, value: Uint8Array];

/** Pads to a multiple of four bytes. */
function padded(length: number): number {
  return length + (-length & 3);
}

/** A block: its type, and its body with the length before and after. Numbers are little-endian. */
function block(
  type: number,
  fixed: readonly number[],
  data: Uint8Array = new Uint8Array(),
  options: readonly Option[] = [],
): Uint8Array {
  const optionBytes = options.reduce((sum, [, value]) => sum + 4 + padded(value.length), options.length > 0 ? 4 : 0);
  const length = 12 + 4 * fixed.length + padded(data.length) + optionBytes;
  const bytes = new Uint8Array(length);
  const view = new DataView(bytes.buffer);
  const words = [type, length, ...fixed];
  for (const [index, word] of words.entries()) view.setUint32(4 * index, word, true);
  let at = 4 * words.length;
  bytes.set(data, at);
  at += padded(data.length);
  for (const [code, value] of options) {
    view.setUint16(at, code, true);
    view.setUint16(at + 2, value.length, true);
    bytes.set(value, at + 4);
    at += 4 + padded(value.length);
  }
  view.setUint32(length - 4, length, true);
  return bytes;
}

/** The beginning of a file. The section length is −1, meaning unknown. */
export function sectionBlock(application: string): Uint8Array {
  return block(SECTION, [0x1a2b3c4d, 1, 0xffff_ffff, 0xffff_ffff], undefined, [
    [USER_APPLICATION, encodeUtf8(application)],
  ]);
}

/** A capture interface; packets refer to it by its index in the file. */
export function interfaceBlock(name: string, link: number): Uint8Array {
  return block(INTERFACE, [link, 0], undefined, [
    [IF_NAME, encodeUtf8(name)],
    [IF_TSRESOL, Uint8Array.of(RESOLUTION)],
  ]);
}

/** Names of addresses. */
export function namesBlock(names: readonly (readonly [ip: string, name: string])[]): Uint8Array {
  const records = names.map(([ip, name]) => {
    const value = [...ip.split('.').map(Number), ...encodeUtf8(name), 0];
    const record = new Uint8Array(4 + padded(value.length));
    record.set([IPV4_RECORD, 0, value.length & 0xff, value.length >> 8, ...value]);
    return record;
  });
  // Four zeros end the records.
  return block(NAMES, [], joined([...records, new Uint8Array(4)]));
}

/** Bits 5 to 8 of a packet's flags: the length of its link checksum (4.3.1). Without them analysers guess. */
const CHECKED = Uint8Array.of(4 << 5, 0, 0, 0);

/** @param length includes uncaptured bytes @param isChecked whether the packet ends with Ethernet's checksum */
export function packetBlock(
  where: number,
  time: Nanoseconds,
  bytes: Uint8Array,
  length: number,
  isChecked: boolean,
  comment: string,
): Uint8Array {
  return block(PACKET, [where, Math.floor(time / 0x1_0000_0000), time % 0x1_0000_0000, bytes.length, length], bytes, [
    [COMMENT, encodeUtf8(comment)],
    ...(isChecked ? [[EPB_FLAGS, CHECKED] as const] : []),
  ]);
}
