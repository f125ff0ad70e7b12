/** Marks a learner's responses, for the page and for `netsplit grade`. */
import type { PlannedStep, StepMark } from '../../core/contract/types.ts';
import type { Lesson, LessonStep, Response } from '../../core/model/presentation/lesson.ts';
import { judgeTask, type Judging } from './judge.ts';

type Outcome = Pick<StepMark, 'outcome' | 'why'>;

async function outcomeOf(
  judging: Judging,
  { task }: LessonStep,
  planned: PlannedStep,
  { choice, failedAttempt, attempt = failedAttempt }: Partial<Response> = {},
): Promise<Outcome> {
  if (task && attempt) {
    const verdict = await judgeTask(judging, task, planned, attempt);
    return verdict.done ? { outcome: 'passed' } : { outcome: 'failed', why: verdict.why };
  }
  if (!planned.answer || choice === undefined) return { outcome: 'skipped' };
  return { outcome: planned.answer.correct.includes(choice) ? 'passed' : 'failed' };
}

/** A mark for each question and task that has no problem. Of several responses to one step, the first counts. */
export async function markResponses(
  judging: Judging,
  { steps }: Lesson,
  plan: readonly PlannedStep[],
  responses: readonly Response[],
): Promise<readonly StepMark[]> {
  const marks: StepMark[] = [];
  for (const [index, step] of steps.entries()) {
    const planned = plan[index]!;
    if (planned.problem || (!step.question && !step.task)) continue;
    const response = responses.find((each) => each.step === index);
    const outcome = await outcomeOf(judging, step, planned, response);
    marks.push({ step: index, kind: step.task ? 'task' : 'question', ...outcome });
  }
  return marks;
}
