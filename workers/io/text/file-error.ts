import type { NoteArgs } from '../../core/model/event.ts';
import { texts } from './file-errors/text.en.ts';
import { InputError, type ProblemKey } from './input-error.ts';

export type FileProblemKey = ProblemKey | keyof typeof texts;

/** An `InputError` whose message may be in the file readers' texts, which the first screen does not load. */
export function fileError(key: FileProblemKey, args: NoteArgs = {}): InputError {
  const own = Object.hasOwn(texts, key) ? texts[key as keyof typeof texts] : undefined;
  return new InputError(key as ProblemKey, args, own);
}
