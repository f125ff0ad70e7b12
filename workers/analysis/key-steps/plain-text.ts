/** Key steps and answers as plain text, outside the page. */
import type { KeyStep } from '../../core/contract/key-steps.ts';
import type { NoteArgs } from '../../core/model/event.ts';
import type { InEachLanguage } from '../../core/model/presentation/language.ts';
import { fillTemplate, listVariants, pluralText } from '../../core/model/presentation/template.ts';
import type { Topology } from '../../core/model/topology.ts';
import { lookUp } from '../../core/util/names.ts';
import { namesIn } from './wording.ts';

export type Texts = { readonly [key: string]: string };

/** What to print for a value that is the id of a node or link. `isNode`: the template marks it as a node. */
type NameOf = (value: unknown, isNode: boolean) => string | undefined;

export function plainText(key: string, args: NoteArgs, texts: Texts, nameOf: NameOf): string {
  const variants = listVariants(key, args).map((name) => lookUp(texts, name));
  return fillTemplate(variants.find(Boolean) ?? key, (piece, isNode) => {
    const value = lookUp(args, piece.slot);
    if (value === undefined) return `{${piece.slot}}`;
    if (piece.kind === 'plural') return pluralText(piece, args);
    const items = [value].flat().map((item) => nameOf(item, isNode) ?? item ?? '–');
    return items.join(', ');
  }).trim();
}

/** @param texts the captions of the run's protocols in that language */
export function stepText(
  { run, sentence }: Pick<KeyStep, 'run' | 'sentence'>,
  topology: Topology,
  texts: Texts,
  language: keyof InEachLanguage,
): string {
  const prefix = run === null ? '' : `[${run}] `;
  if (!('key' in sentence)) return prefix + sentence[language];
  const names = namesIn(topology);
  return prefix + plainText(sentence.key, sentence.args, texts, (id) => names.get(id));
}
