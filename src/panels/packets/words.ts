import type { Translate } from '../../base/i18n/text.ts';
import type { Completion } from './completions.ts';
import type { IdsUnder } from '../../base/i18n/keys.ts';

type Words = { readonly [written: string]: IdsUnder<'packets.words.'> };

const signs: Words = {
  '==': 'is',
  '!=': 'is-not',
  '>': 'above',
  '<': 'below',
  '>=': 'at-least',
  '<=': 'at-most',
};
const ends: Words = { 'ip.src': 'from', 'ip.dst': 'to', 'ip.addr': 'either' };
const outcomes: Words = { 'frame.lost': 'lost', '!frame.lost': 'arrives' };

function conditionOf(condition: string, addresses: readonly Completion[], text: Translate): string | null {
  if (Object.hasOwn(outcomes, condition)) return text(`packets.words.${outcomes[condition]!}`);
  const [, name = '', sign = '', value = ''] =
    /^(\w+\.[\w.]+)\s*([=!<>]=|[<>])\s*([\w./:-]+|"[^"]*")$/.exec(condition) ?? [];
  if (name === '') return null;
  if (sign === '==' && Object.hasOwn(ends, name)) {
    return text(`packets.words.${ends[name]!}`, { host: addresses.find((one) => one.text === value)?.name ?? value });
  }
  return text(`packets.words.${signs[sign]!}`, {
    field: name.slice(name.indexOf('.') + 1),
    value: value.replaceAll('"', ''),
  });
}

/** A filter in words, with node names instead of addresses; null unless the filter is a conjunction of comparisons. */
export function inWords(filter: string, addresses: readonly Completion[], text: Translate): string | null {
  const conditions = filter.split(/&&|\band\b/).map((condition) => conditionOf(condition.trim(), addresses, text));
  return conditions.includes(null)
    ? null
    : text('packets.words', { conditions: conditions.join(text('packets.words.and')) });
}
