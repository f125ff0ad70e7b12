/** A short way to write the key steps of built-in scenarios. */
import { say, type NamedStep, type NamedSteps, type StepLabel } from '../../../core/model/presentation/key-steps.ts';
import type { NoteKey } from '../../../core/model/note.ts';
import { SECOND } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';

/** Values of the note's slots, the second from which it is sought, and the number of notes. */
type Where = JsonObject & { readonly since?: number; readonly notes?: number };

const stepIn =
  (run: Pick<NamedStep, 'in'>) =>
  (
    note: NoteKey | `${'action' | 'lost' | 'check'}.${string}`,
    { since, notes, ...slots }: Where = {},
    ...[en, zh, whyEn, whyZh]: Partial<Parameters<typeof say>>
  ): NamedStep => ({
    ...run,
    note,
    slots,
    ...(since !== undefined && { time: Math.round(since * SECOND) }),
    ...(notes !== undefined && { count: notes }),
    ...(en && zh && say(en, zh, whyEn, whyZh)),
  });

export const step = stepIn({});
export const inA = stepIn({ in: 'A' });
export const inB = stepIn({ in: 'B' });

export const labelled = (label: StepLabel, named: NamedStep): NamedStep => ({ ...named, label });

/** For a suggestion that changes only the values and times in the steps. */
export const withAndWithout = (steps: readonly NamedStep[]): NamedSteps => ({ steps, stepsBefore: steps });

/** A step that keeps its usual sentence, with the reason that it has in one scenario. */
export const because = (named: NamedStep, en: string, zh: string): NamedStep => ({ ...named, why: { en, zh } });
