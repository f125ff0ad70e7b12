/** Snappy, LZ4 and Zstandard, as Kafka's clients write them. Only decompression is implemented. */
import { Decompress } from 'fzstd';
import lz4js from 'lz4js';
import snappyjs from 'snappyjs';
import { joined } from '../../joined.ts';
import type { Packing } from '../../wire.ts';
import { BYTES_MAX } from './gzip.ts';

/** @param unpack may throw if the bytes are not in its format */
function unpacking(name: string, unpack: (bytes: Uint8Array) => Uint8Array | null): Packing {
  return {
    name,
    unpack(bytes) {
      try {
        return unpack(bytes);
      } catch {
        return null;
      }
    },
  };
}

const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

/** Java's clients write snappy-java's stream format: "\x82SNAPPY\0", two versions, and length-prefixed blocks. */
const [XERIAL, XERIAL_HEAD] = [0x8253_4e41, 16];

export const snappy = unpacking('snappy', (bytes) => {
  const view = viewOf(bytes);
  if (bytes.length < XERIAL_HEAD || view.getUint32(0) !== XERIAL) return snappyjs.uncompress(bytes, BYTES_MAX);
  const blocks: Uint8Array[] = [];
  for (let [at, room] = [XERIAL_HEAD, BYTES_MAX]; at < bytes.length; room -= blocks.at(-1)!.length) {
    const end = at + 4 + view.getUint32(at);
    blocks.push(snappyjs.uncompress(bytes.subarray(at + 4, end), room));
    at = end;
  }
  return joined(blocks);
});

const LZ4_MAGIC = 0x184d_2204;
const [BLOCK_CHECKSUM, CONTENT_SIZE, STORED] = [0x10, 0x08, 0x8000_0000];
/** The maximum compression ratio of an LZ4 block. */
const LZ4_RATIO = 255;

/** The frame is read here: the library's reader believes any length, and misplaces the checksums of blocks. */
export const lz4 = unpacking('lz4', (bytes) => {
  const view = viewOf(bytes);
  if (view.getUint32(0, true) !== LZ4_MAGIC) return null;
  const flags = view.getUint8(4);
  const out = new Uint8Array(Math.min(BYTES_MAX, LZ4_RATIO * bytes.length));
  let [at, length] = [flags & CONTENT_SIZE ? 15 : 7, 0];
  for (let word = view.getUint32(at, true); word !== 0; word = view.getUint32(at, true)) {
    const size = word % STORED;
    const block = bytes.subarray(at + 4, at + 4 + size);
    if (word >= STORED) out.set(block, length);
    length = word >= STORED ? length + size : lz4js.decompressBlock(block, out, 0, block.length, length);
    if (!(length <= out.length)) return null;
    at += 4 + size + (flags & BLOCK_CHECKSUM ? 4 : 0);
  }
  return out.slice(0, length);
});

export const zstd = unpacking('zstd', (bytes) => {
  const blocks: Uint8Array[] = [];
  let length = 0;
  new Decompress((block) => {
    length += block.length;
    if (length > BYTES_MAX) throw new RangeError('too long');
    blocks.push(block);
  }).push(bytes, true);
  return joined(blocks);
});
