import type { NoteArgs } from '../../core/model/event.ts';
import { InputError, type ProblemKey } from './input-error.ts';
import { texts } from './short-errors/text.en.ts';

export type ShortProblemKey = ProblemKey | keyof typeof texts;

/** An `InputError` whose message may be in the texts that only the short form's reader loads. */
export class ShortError extends InputError {
  constructor(key: ShortProblemKey, args: NoteArgs = {}) {
    super(key as ProblemKey, args, Object.hasOwn(texts, key) ? texts[key as keyof typeof texts] : undefined);
  }
}
