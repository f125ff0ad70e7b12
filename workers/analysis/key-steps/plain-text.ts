/** A key step as plain text, outside the page. */
import type { KeyStep } from '../../core/contract/key-steps.ts';
import type { InEachLanguage } from '../../core/model/presentation/language.ts';
import type { Topology } from '../../core/model/topology.ts';
import { lookUp } from '../../core/util/names.ts';
import { namesIn } from './wording.ts';

export type Texts = { readonly [key: string]: string };

/** @param texts the captions of the run's protocols in that language */
export function stepText(
  { run, sentence }: KeyStep,
  topology: Topology,
  texts: Texts,
  language: keyof InEachLanguage,
): string {
  const prefix = run === null ? '' : `[${run}] `;
  if (!('key' in sentence)) return prefix + sentence[language];
  const { key, args } = sentence;
  const names = namesIn(topology);
  const plural = args['count'] === 1 ? '_one' : '_other';
  const keys = [`${key}_${String(args['form'])}`, key].flatMap((name) => [name + plural, `${name}_other`, name]);
  const template = keys.map((name) => lookUp(texts, name)).find(Boolean) ?? key;
  const fill = (written: string, slot: string, one?: string, other?: string): string => {
    const value = lookUp(args, slot);
    if (value === undefined) return written;
    if (one && other) return Number(Array.isArray(value) ? value.length : value) === 1 ? one : other;
    return [value]
      .flat()
      .map((item) => names.get(item) ?? item ?? '–')
      .join(', ');
  };
  return (
    prefix +
    template
      .replace(/<\/?\w>/g, '')
      .replace(/\{(\w+)(?::([\w ]+)\|([\w ]+))?\}/g, fill)
      .trim()
  );
}
