import type { Violation } from '../../../workers/core/model/invariant.ts';
import type { Check, TapeIndex } from '../../../workers/service/contract.ts';
import { hasText, type Translate } from '../../base/i18n/text.ts';
import type { Sentence } from '../interventions/sentences.ts';

/** The translation key and arguments of an invariant's display name. Falls back to a generic text with the raw name. */
export function invariantLine(name: string): Sentence {
  const key = `invariant.${name}`;
  return hasText(key) ? { key, args: {} } : { key: 'invariant.unnamed', args: { name } };
}

/**
 * The translation key and arguments of the sentence that describes a violation. An invariant with several such
 * sentences puts the key in the violation's `args.sentence`.
 */
export function brokenLine({ invariant, args }: Violation): Sentence {
  const { sentence } = args;
  const key = typeof sentence === 'string' ? sentence : `invariant.${invariant}.broken`;
  return hasText(key) ? { key, args } : { key: 'invariant.broken', args: { name: invariant } };
}

/** An invariant's display name in the current language. */
export function invariantText(name: string, text: Translate): string {
  const { key, args } = invariantLine(name);
  return text(key, args);
}

/**
 * The translated title for a violation of an invariant. The invariant's own name cannot serve as the title: it says
 * what should hold, which is the opposite of what happened.
 */
export function violationText(name: string, text: Translate): string {
  const key = `invariant.${name}.violated`;
  return hasText(key) ? text(key) : text('invariant.violated', { name: invariantText(name, text) });
}

export function isOffAt({ offFrom = Infinity, offDuring }: Check, event: number): boolean {
  return offFrom <= event || !!offDuring?.some(([from, until]) => from <= event && event < until);
}

/**
 * Whether the verdicts that a run gets at rest apply at an event. Between an intervention and the next rest they do
 * not: routes that are right in the end may be broken there.
 */
export function countsAsRested(marks: TapeIndex['marks'], event: number): boolean {
  const disturbed = marks.findLast((mark) => mark.kind === 'intervention' && mark.applied && mark.event <= event);
  const rests = marks.filter(({ kind }) => kind === 'settled');
  return rests.some((rest) => !disturbed || (disturbed.event <= rest.event && rest.event <= event));
}
