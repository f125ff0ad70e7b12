/** Changes to a lesson that is being written. Pure. */
import { compareAddresses, type Address } from '../../../../workers/core/model/intervention.ts';
import type { InEachLanguage } from '../../../../workers/core/model/presentation/language.ts';
import type {
  LessonMoment,
  LessonStep,
  LessonText,
  Permission,
  Task,
} from '../../../../workers/core/model/presentation/lesson.ts';
import type { Json } from '../../../../workers/core/util/json.ts';

export const stepKinds = ['note', 'question', 'task'] as const;
export type StepKind = (typeof stepKinds)[number];

export function kindOf({ question, task }: LessonStep): StepKind {
  if (task) return 'task';
  return question ? 'question' : 'note';
}

/** @param reveal where a question shows its answer */
export function newStep(kind: StepKind, at: Address, reveal: Address): LessonStep {
  const choices = [{ says: '', correct: true } as const, { says: '' }];
  return {
    says: '',
    when: { at },
    ...(kind === 'question' && { question: { choices, reveal: { at: reveal } } }),
    ...(kind === 'task' && { task: { goal: [] } }),
  };
}

export function fixedAt(moment: LessonMoment | undefined): Address | undefined {
  return moment && 'at' in moment ? moment.at : undefined;
}

/** The index for a new step: after the last step at or before its address. */
export function indexFor(steps: readonly LessonStep[], at: Address): number {
  return 1 + steps.findLastIndex(({ when }) => compareAddresses(fixedAt(when) ?? at, at) <= 0);
}

/** Moves a step to another moment. A question that moves past its answer takes the answer along. */
export function movedTo(step: LessonStep, at: Address): LessonStep {
  const { when, question } = step;
  const [asked, revealed] = [fixedAt(when), fixedAt(question?.reveal)];
  if (!question || !asked || !revealed || compareAddresses(at, revealed) < 0) return { ...step, when: { at } };
  const time = at.time + Math.max(1, revealed.time - asked.time);
  return { ...step, when: { at }, question: { ...question, reveal: { at: { time, done: 0, order: 0 } } } };
}

/** The task with other permissions. Its solution keeps only the settings that are still allowed. */
export function allowing({ allow: _before, solution = {}, ...task }: Task, allow: readonly Permission[]): Task {
  const kept = Object.entries(solution).filter(([name]) => allow.some((each) => 'name' in each && each.name === name));
  return {
    ...task,
    ...(allow.length > 0 && { allow }),
    ...(kept.length > 0 && { solution: Object.fromEntries(kept) }),
  };
}

/** The task with a setting's value in its solution, or without that setting. */
export function solvedWith({ solution = {}, ...task }: Task, name: string, value: Json | undefined): Task {
  const { [name]: _before, ...others } = solution;
  const now = value === undefined ? others : { ...solution, [name]: value };
  return Object.keys(now).length > 0 ? { ...task, solution: now } : task;
}

export function swapped<Item>(items: readonly Item[], one: number, other: number): readonly Item[] {
  return items.with(one, items[other]!).with(other, items[one]!);
}

/** Editing a bilingual text changes only the current language. */
export function rewritten(text: LessonText, language: keyof InEachLanguage, words: string): LessonText {
  return typeof text === 'string' ? words : { ...text, [language]: words };
}
