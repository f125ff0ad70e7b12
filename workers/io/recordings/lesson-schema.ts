import * as v from 'valibot';
import {
  CHOICES_MAX,
  CONDITIONS_MAX,
  STEPS_MAX,
  type Lesson,
  type LessonProgress,
} from '../../core/model/presentation/lesson.ts';
import { facts, inEachLanguage, number, soughtMoment, words } from '../scenarios/condition-schema.ts';
import {
  addressSchema,
  interventionSchema,
  interventionsSchema,
  lessonActionSchema,
  stageViewSchema,
  sourceSchema,
  SOURCE_LENGTH_MAX,
} from '../scenarios/scenario-schema.ts';
import { jsonObject, list, name, object, time, whole } from '../text/validate.ts';

const optional = v.exactOptional;
const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;
const hasKey = (value: unknown, key: string): boolean => isObject(value) && key in value;

// Unlike a union, choosing by the input's shape reports errors inside the chosen form.
const text = v.lazy((value) => (isObject(value) ? inEachLanguage : words));

const fixedMoment = object({ at: addressSchema });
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
  missed: optional(list(text, CONDITIONS_MAX)),
  deadline: optional(time),
  allow: optional(list(permission, CONDITIONS_MAX)),
  solution: optional(jsonObject),
});

const anyStep = {
  says: text,
  when: optional(moment),
  view: optional(stageViewSchema),
  do: optional(list(lessonActionSchema, CONDITIONS_MAX)),
};
const taskStep = object({ ...anyStep, task });
const otherStep = object({ ...anyStep, question: optional(question) });
const step = v.lazy((value) => (hasKey(value, 'task') ? taskStep : otherStep));

const lesson = object({ title: text, interventions: optional(interventionsSchema), steps: list(step, STEPS_MAX) });

/** A lesson, or the id of a lesson in the course. */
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
  score: optional(object({ points: whole, maximum: whole })),
  learner: optional(words),
  mode: optional(v.picklist(['edit', 'preview'])),
  source: optional(sourceSchema),
});
