/** Fills in the sentence of a step, and decides which observations one sentence can speak of. */
import { shownArgs } from '../../core/model/event.ts';
import { formatFigure } from '../../core/model/presentation/answer.ts';
import type { InEachLanguage } from '../../core/model/presentation/language.ts';
import type { FamilySteps, StepWording } from '../../core/model/presentation/key-steps.ts';
import { textInLanguage, type LessonText } from '../../core/model/presentation/lesson.ts';
import { fillTemplate, listSlots } from '../../core/model/presentation/template.ts';
import type { Topology } from '../../core/model/topology.ts';
import { lookUp } from '../../core/util/names.ts';
import type { Observation } from './observations.ts';
import { generalSentences } from './sentences.ts';

export type Sentences = NonNullable<FamilySteps['sentences']>;
type Language = keyof InEachLanguage;

const LISTED_MAX = 5;

/** The key of an observation's sentence: `KEY_FORM` if it has a form, which may say the opposite of the plain note. */
export const nameOf = ({ key, args: { form } }: Pick<Observation, 'key' | 'args'>): string =>
  typeof form === 'string' ? `${key}_${form}` : key;

/** Undefined for a note that is told by its caption. A protocol may give the reason for a loss. */
export function wordingOf(observation: Observation, sentences: Sentences): StepWording | undefined {
  const { source, key, args } = observation;
  const name = nameOf(observation);
  if (source === 'note') return lookUp(sentences, name);
  const general = generalSentences[name] ?? generalSentences[key];
  const why = lookUp(sentences, `${source}_${String(args['form'])}`)?.says;
  return general && why ? { ...general, why } : general;
}

/** The slots in which the observations of one step agree, and those whose values are listed. */
export function slotsOf({ says = '', why = '' }: Partial<StepWording>): { same: string[]; listed: string[] } {
  const texts = [says, why].flatMap((text) => [textInLanguage('en', text), textInLanguage('zh', text)]);
  const slots = texts.flatMap(listSlots);
  return {
    same: slots.flatMap(({ slot, listed }) => (listed ? [] : slot)),
    listed: slots.flatMap(({ slot, listed }) => (listed ? slot : [])),
  };
}

/** An observation with its short sentence, if it has one. Its `kind` is that sentence, or else its key and form. */
export type Worded = Observation & { readonly wording: StepWording | undefined; readonly kind: string };

export function withWording(observation: Observation, sentences: Sentences): Worded {
  const { source, key, args, event } = observation;
  const wording = wordingOf(observation, sentences);
  // The notes of a user's code carry their key in `args`.
  const variant = args['en' in args ? 'key' : 'form'] ?? '';
  const kind = wording ? textInLanguage('en', wording.says) : `${key} ${String(variant)}`;
  return { source, key, args, event, wording, kind };
}

/** The values of some slots as one text, by which observations are compared. */
export function valuesIn({ args }: Observation, slots: readonly string[]): string {
  return JSON.stringify(slots.map((slot) => lookUp(args, slot)));
}

/** The names of nodes and links by their ids. */
export function namesIn({ nodes, links }: Topology): ReadonlyMap<unknown, string> {
  const names = new Map(nodes.map(({ id, name, label }) => [id, name ?? label]));
  return new Map([
    ...links.map(({ id, ends }) => [id, ends.map((end) => names.get(end)).join('–')] as const),
    ...names,
  ]);
}

const byName = new Intl.Collator('en', { numeric: true }).compare;

/** A list in words. A long list of nodes is told by its length, and another long list by its beginning. */
function listText(items: readonly string[], { nodes }: Topology): InEachLanguage {
  const count = items.length;
  const sorted = items.toSorted(byName);
  const upTo = (end: number, comma: string): string => sorted.slice(0, end).join(comma);
  const last = sorted.at(-1) ?? '';
  if (count === 1) return { en: last, zh: last };
  if (count <= LISTED_MAX) return { en: `${upTo(-1, ', ')} and ${last}`, zh: `${upTo(-1, '、')} 和 ${last}` };
  const labels = new Set(nodes.map(({ name, label }) => name ?? label));
  const areNodes = items.every((item) => labels.has(item));
  if (!areNodes) return { en: `${upTo(2, ', ')} and ${count - 2} more`, zh: `${upTo(2, '、')} 等` };
  if (count === nodes.length) return { en: `all ${count} nodes`, zh: `全部 ${count} 个节点` };
  return { en: `${count} nodes`, zh: `${count} 个节点` };
}

/** Fills a text's slots with the values of all `members`. A slot that they lack stays in braces, so that tests see it. */
export function fillIn(
  text: LessonText,
  members: readonly Pick<Observation, 'args'>[],
  topology: Topology,
): InEachLanguage {
  const names = namesIn(topology);
  const isFraction = (value: unknown): value is number => typeof value === 'number' && !Number.isInteger(value);
  const valuesOf = (slot: string): string[] =>
    members
      .flatMap(({ args }) => lookUp(shownArgs(args), slot) ?? [])
      .map((value) => names.get(value) ?? (isFraction(value) ? formatFigure('', value) : String(value)));
  const inLanguage = (language: Language): string =>
    fillTemplate(textInLanguage(language, text), (piece) => {
      const { slot, listed } = piece;
      const values = valuesOf(slot);
      const different = [...new Set(values)];
      if (values.length === 0) return slot in members[0]!.args ? '–' : `{${slot}${listed}}`;
      if (piece.kind === 'plural') return different.length === 1 ? piece.one : piece.other;
      return listed === '*' ? values.join(language === 'zh' ? '、' : ', ') : listText(different, topology)[language];
    });
  // A list in words needs a capital at the start of a sentence, and no spaces between Chinese words.
  return {
    en: inLanguage('en').replace(/^all(?= \d)/, 'All'),
    zh: inLanguage('zh').replace(/(\p{Script=Han}) (?=\p{Script=Han})/gu, '$1'),
  };
}
