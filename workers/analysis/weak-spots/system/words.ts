import type { Statement } from '../../../core/contract/weak-spots.ts';
import { translator, type InEachLanguage } from '../../../core/model/presentation/language.ts';
import { texts as en } from './text.en.ts';
import { texts as zh } from './text.zh.ts';

type Key = keyof typeof en;
type Label = { [Each in Key]: Each extends `label.${infer Name}` ? Name : never }[Key];

/** A piece of a sentence. `label` stands for it on the diagram. */
export type Clause = {
  readonly key: Key;
  readonly slots?: { readonly [name: string]: string | number };
  readonly failure?: InEachLanguage;
  readonly label?: Label;
};

/** A statement about a part, which fills the slot `part`. */
export type PartClause = Clause & Pick<Statement, 'kind' | 'part'>;

export function inEachLanguage(
  write: (text: ReturnType<typeof translator<Key>>, language: keyof InEachLanguage) => string,
): InEachLanguage {
  return { en: write(translator<Key>({ en, zh }, 'en'), 'en'), zh: write(translator<Key>({ en, zh }, 'zh'), 'zh') };
}

/** One sentence for each list of clauses. */
export function joinClauses(sentences: readonly (readonly Clause[])[]): InEachLanguage {
  return inEachLanguage((text, language) => {
    const write = ({ key, slots, failure }: Clause) => text(key, { ...slots, failure: failure?.[language] ?? '' });
    return sentences
      .filter((clauses) => clauses.length > 0)
      .map((clauses) => clauses.map(write).join(text('join.clauses')) + text('join.stop'))
      .join('')
      .trim();
  });
}
