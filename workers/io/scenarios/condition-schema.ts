/** The texts, facts and moments that lessons and suggestions have in common. */
import * as v from 'valibot';
import { LESSON_TEXT_MAX, CONDITIONS_MAX } from '../../core/model/presentation/lesson.ts';
import { jsonObject, list, name, object, time } from '../text/validate.ts';

const optional = v.exactOptional;

export const words = v.pipe(v.string(), v.maxLength(LESSON_TEXT_MAX, 'value.id'));
export const inEachLanguage = object({ en: words, zh: words });

export const number = v.pipe(v.number(), v.finite('value.finite'));
const bounds = { from: optional(number), to: optional(number) };

export const fact = v.variant('kind', [
  object({ kind: v.literal('link'), link: name, cut: v.boolean() }),
  object({ kind: v.literal('node'), node: name, up: v.boolean() }),
  object({ kind: v.literal('role'), role: name, node: optional(name) }),
  object({ kind: v.literal('roles'), role: name, ...bounds }),
  object({ kind: v.literal('number'), name, node: optional(name), ...bounds }),
  object({ kind: v.literal('underway'), message: name, link: optional(name) }),
  object({ kind: v.literal('notes'), note: name, slots: optional(jsonObject), ...bounds }),
  object({ kind: v.literal('metric'), name, ...bounds }),
  object({ kind: v.literal('check'), invariant: optional(name), violated: v.boolean() }),
]);
export const facts = list(fact, CONDITIONS_MAX);

export const soughtMoment = object({
  time: optional(time),
  note: optional(name),
  slots: optional(jsonObject),
  facts: optional(facts),
  after: optional(time),
});

export const dropMessage = object({ kind: v.literal('drop-message'), message: name });
