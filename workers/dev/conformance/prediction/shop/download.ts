/** A download from Jaeger in a hundredth of its size, as a fixture holds it. */
import { promisify } from 'node:util';
import { brotliCompress, brotliDecompressSync, constants } from 'node:zlib';
import type { Json } from '../../../../core/util/json.ts';

/** What tells of the machine, and the ports of clients, which differ from span to span. */
const LEFT_OUT = /^(process\.(command|executable|owner)|host\.id|os\.)|(peer|client|local)\.port$/;

/** What is random cannot be compressed, so ids are numbered and tags sorted. */
export async function packDownload(text: string): Promise<string> {
  const ids = new Map<string, string>();
  const shorten = (key: string, value: Json): Json => {
    if (key === 'tags' && value) {
      const tags = (value as { key: string }[]).filter((tag) => !LEFT_OUT.test(tag.key));
      return tags.sort((a, b) => a.key.localeCompare(b.key));
    }
    if (typeof value !== 'string' || !/^(trace|span)ID$/.test(key)) return value;
    if (!ids.has(value)) ids.set(value, (ids.size + 1).toString(16));
    return ids.get(value)!;
  };
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9 };
  const packed = await promisify(brotliCompress)(JSON.stringify(JSON.parse(text, shorten)), { params });
  return packed.toString('base64');
}

export const unpackDownload = (packed: string): Uint8Array => brotliDecompressSync(Buffer.from(packed, 'base64'));
