import type { TextPlace } from './decode.ts';
import { fileError } from './file-error.ts';
import type { InputError } from './input-error.ts';
import type { PlacedKey } from './file-errors/text.en.ts';

/** Where in a file something was found: line and column of a text, or the path in a JSON document. */
export type FilePosition = TextPlace | { readonly path: string };

/** An error at a position in a file: the sentence begins with the position. */
export function placedError(
  key: PlacedKey,
  place: FilePosition,
  args: { readonly [slot: string]: string | number },
): InputError {
  return fileError('path' in place ? `${key}.path` : `${key}.line`, { ...args, ...place });
}
