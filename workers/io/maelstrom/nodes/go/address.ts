/** A WASI module and its arguments as one text, which a scenario can carry: a `data:` address. */
import { gunzipSync, gzipSync } from 'fflate';
import { isIntact } from '../../../../wire/codecs/encodings/gzip.ts';
import * as v from 'valibot';
import { SERVICES } from '../../../../protocols/maelstrom/services.ts';
import { bytesOf } from '../../../code/data-address.ts';
import { fileError } from '../../../text/file-error.ts';
import { InputError } from '../../../text/input-error.ts';

/** The largest module in bytes. Go's have 3 to 10 million. */
const MODULE_MAX = 32_000_000;
const tooLarge = (): InputError => fileError('node.module-size', { maximum: MODULE_MAX / 1_000_000 });

export const isWebAssembly = (bytes: Uint8Array): boolean => String.fromCharCode(...bytes.subarray(0, 4)) === '\0asm';

/**
 * A test gets the services that its code names, but a module's names are compressed. Go's linker keeps only the strings
 * that a program uses. A name that is concatenated from parts could be any service.
 */
function servicesIn(module: Uint8Array): readonly string[] {
  const text = new TextDecoder('latin1').decode(module);
  return /(?<!lin|seq|lww)-kv/.test(text) ? SERVICES : SERVICES.filter((name) => text.includes(name));
}

/** @throws InputError */
export function addressOf(module: Uint8Array, args: readonly string[] = []): string {
  if (module.length > MODULE_MAX) throw tooLarge();
  const packed = gzipSync(module, { level: 3, mtime: 0 });
  let binary = '';
  for (let at = 0; at < packed.length; at += 8192) binary += String.fromCharCode(...packed.subarray(at, at + 8192));
  const about = `services=${servicesIn(module).join('+')};args=${encodeURIComponent(JSON.stringify(args))}`;
  return `data:application/wasm+gzip;${about};base64,${btoa(binary)}`;
}

/** @throws InputError */
export function moduleAt(address: string): { readonly module: Uint8Array<ArrayBuffer>; readonly args: string[] } {
  try {
    const args = decodeURIComponent(/^[^,]*;args=([^;,]*)/.exec(address)?.[1] ?? '[]');
    const packed = bytesOf(address);
    // gzip ends with the uncompressed size.
    const size = new DataView(packed.buffer).getUint32(packed.length - 4, true);
    if (size > MODULE_MAX) throw tooLarge();
    const module = new Uint8Array(size);
    gunzipSync(packed, { out: module });
    if (!isIntact(packed, module)) throw fileError('node.module-damaged');
    return { module, args: v.parse(v.array(v.string()), JSON.parse(args)) };
  } catch (error) {
    throw error instanceof InputError ? error : fileError('node.module-damaged');
  }
}
