import * as v from 'valibot';
import {
  CHOICES_MAX,
  CONDITIONS_MAX,
  LESSON_TEXT_MAX,
  STEPS_MAX,
  type Lesson,
  type LessonProgress,
} from '../../core/model/presentation/lesson.ts';
import {
  addressSchema,
  interventionSchema,
  interventionsSchema,
  sourceSchema,
  SOURCE_LENGTH_MAX,
} from '../scenarios/scenario-schema.ts';
import { jsonObject, list, name, object, time, whole } from '../text/validate.ts';

const optional = v.exactOptional;
const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;
const hasKey = (value: unknown, key: string): boolean => isObject(value) && key in value;

const words = v.pipe(v.string(), v.maxLength(LESSON_TEXT_MAX, 'value.id'));
const inEachLanguage = object({ en: words, zh: words });
// Unlike a union, a choice by the input's shape reports what is wrong inside the chosen form.
const text = v.lazy((value) => (isObject(value) ? inEachLanguage : words));

const number = v.pipe(v.number(), v.finite('value.finite'));
const bounds = { from: optional(number), to: optional(number) };

const fact = v.variant('kind', [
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
const facts = list(fact, CONDITIONS_MAX);

const fixedMoment = object({ at: addressSchema });
const soughtMoment = object({
  time: optional(time),
  note: optional(name),
  slots: optional(jsonObject),
  facts: optional(facts),
  after: optional(time),
});
const moment = v.lazy((value) => (hasKey(value, 'at') ? fixedMoment : soughtMoment));

const choice = object({ says: text, correct: optional(v.literal(true)), facts: optional(facts) });
const question = object({ choices: list(choice, CHOICES_MAX), reveal: moment, explains: optional(text) });

const actionKinds = interventionSchema.options.map(({ entries }) => entries.kind.literal);
const permission = v.variant('kind', [
  object({ kind: v.literal('action'), action: v.picklist(actionKinds), max: optional(whole) }),
  object({ kind: v.literal('setting'), name, max: optional(number) }),
  object({ kind: v.literal('code') }),
]);
const task = object({
  goal: facts,
  deadline: optional(time),
  allow: optional(list(permission, CONDITIONS_MAX)),
  solution: optional(jsonObject),
});

const dropMessage = object({ kind: v.literal('drop-message'), message: name });
const action = v.variant('kind', [...interventionSchema.options, dropMessage]);

const anyStep = { says: text, when: optional(moment), do: optional(list(action, CONDITIONS_MAX)) };
const taskStep = object({ ...anyStep, task });
const otherStep = object({ ...anyStep, question: optional(question) });
const step = v.lazy((value) => (hasKey(value, 'task') ? taskStep : otherStep));

const lesson = object({ title: text, interventions: optional(interventionsSchema), steps: list(step, STEPS_MAX) });

/** A lesson, or the id of one of the course. */
export const lessonSchema: v.GenericSchema<unknown, Lesson | string> = v.lazy((value) =>
  typeof value === 'string' ? name : lesson,
);

const attempt = object({
  interventions: interventionsSchema,
  set: optional(jsonObject),
  code: optional(v.pipe(v.string(), v.maxLength(SOURCE_LENGTH_MAX, 'value.id'))),
});

const response = object({
  step: whole,
  choice: optional(whole),
  attempt: optional(attempt),
  failedAttempt: optional(attempt),
});

export const progressSchema: v.GenericSchema<unknown, LessonProgress> = object({
  step: whole,
  responses: list(response, STEPS_MAX),
  finished: optional(v.literal(true)),
  learner: optional(words),
  mode: optional(v.picklist(['edit', 'preview'])),
  source: optional(sourceSchema),
});
