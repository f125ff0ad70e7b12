import type { NoteArgs } from '../../core/model/event.ts';
import { texts } from './file-errors/text.en.ts';
import { InputError, type ProblemKey } from './input-error.ts';

export type FileProblemKey = ProblemKey | keyof typeof texts;

/** An `InputError` that may have a sentence which only the readers of files load, so that the first picture does not wait for it. */
export function fileError(key: FileProblemKey, args: NoteArgs = {}): InputError {
  const own = Object.hasOwn(texts, key) ? texts[key as keyof typeof texts] : undefined;
  return new InputError(key as ProblemKey, args, own);
}
