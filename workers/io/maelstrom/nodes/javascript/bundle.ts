/**
 * A program of several files as one text. The main file comes first, and a comment after each file gives its name and
 * its resolved imports. So the main file's lines keep their numbers, and a text without such a comment is one file.
 */
import * as v from 'valibot';
import { fileError } from '../../../text/file-error.ts';

const MARK = '//# end of file ';
const Trailer = v.object({
  name: v.string(),
  /** File names by specifier. */
  imports: v.optional(v.record(v.string(), v.string())),
  /** For the main file: the program's arguments. */
  args: v.optional(v.array(v.string())),
});

export type BundledFile = v.InferOutput<typeof Trailer> & { readonly text: string };

export const isBundle = (code: string): boolean => code.includes(`\n${MARK}{`);

export function bundle(files: readonly BundledFile[]): string {
  return files.map(({ text, ...trailer }) => `${text.trimEnd()}\n${MARK}${JSON.stringify(trailer)}\n`).join('');
}

function trailerOf(json: string, file: string, line: number): v.InferOutput<typeof Trailer> {
  try {
    return v.parse(Trailer, JSON.parse(json));
  } catch {
    throw fileError('node.bundle', { place: `${file}:${line}`, line });
  }
}

/** @returns the files, each with the number of lines before it */
export function unbundle(code: string, name: string): readonly (BundledFile & { readonly offset: number })[] {
  const lines = code.split('\n');
  const ends = lines.flatMap((line, index) => (line.startsWith(`${MARK}{`) ? [index] : []));
  if (ends.length === 0) return [{ name, text: code, offset: 0 }];
  return ends.map((end, index) => {
    const offset = (ends[index - 1] ?? -1) + 1;
    // Text typed below the last comment belongs to the last file.
    const below = index === ends.length - 1 ? ['', ...lines.slice(end + 1)] : [];
    const text = [...lines.slice(offset, end), ...below].join('\n');
    return { ...trailerOf(lines[end]!.slice(MARK.length), name, end + 1), text, offset };
  });
}
