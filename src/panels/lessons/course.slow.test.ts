// Every lesson of the course is played from beginning to end, on the runs that people see.
import { afterEach, describe, expect, test } from 'vitest';
import { textInLanguage, type CourseLesson, type LessonStep } from '../../../workers/core/model/presentation/lesson.ts';
import type { PlannedStep } from '../../../workers/service/contract.ts';
import { course } from '../../../workers/protocols/course.ts';
import { builtinScenarios, catalog } from '../../../workers/protocols/registry.ts';
import { createSimulator } from '../../../workers/service/simulator.ts';
import { createSession } from '../../run/session/create-session.ts';
import type { OpenSession } from '../../run/session/session.ts';
import type { Source } from '../../run/state/source.ts';
import { extrasOf } from '../../run/state/view-state.ts';
import { runningClock } from '../../run/testing/fake-clock.ts';
import { FakeWorker } from '../../run/testing/fake-worker.ts';
import { connectToWorker, type SimulatorClient } from '../../run/worker/client.ts';
import { findBranch } from '../../run/state/branches.ts';
import { sceneOf } from '../caption/scene.ts';
import { slidersOf } from '../../run/settings/sliders.ts';
import { lessonController } from './controller.ts';

const clients: SimulatorClient[] = [];

afterEach(() => {
  for (const client of clients.splice(0)) client.close();
});

async function opened(source: Source): Promise<OpenSession> {
  const client = connectToWorker(() => new FakeWorker(createSimulator(catalog)));
  clients.push(client);
  const answer = await createSession(client, source, { clock: runningClock(), reducedMotion: () => true });
  if (!answer.ok) throw new Error(answer.problem.key);
  await settled(answer.value);
  return answer.value;
}

const scenarioOf = ({ scenario }: CourseLesson) => builtinScenarios.find(({ id }) => id === scenario)!;
const sourceOf = ({ id, scenario }: CourseLesson): Source => ({ kind: 'scenario', request: { scenario }, lesson: id });

async function settled(session: OpenSession): Promise<void> {
  await lessonController(session).settled();
  await new Promise<void>((resolve) => {
    const look = (): void => {
      if (!session.store.getState().idle) return;
      stop();
      resolve();
    };
    const stop = session.store.subscribe(look);
    look();
  });
}

/** The slots that a step's texts name, and that its moments do not have. */
function missingSlots({ says, question }: LessonStep, { slots, answer }: PlannedStep): string[] {
  const texts = [[says, slots] as const, [question?.explains ?? '', answer?.slots ?? {}] as const];
  return texts.flatMap(([text, known]) =>
    [...`${textInLanguage('en', text)}${textInLanguage('zh', text)}`.matchAll(/\{(\w+)\}/g)].flatMap(([, slot = '']) =>
      slot in known ? [] : [slot],
    ),
  );
}

/** Does what the lesson's solution does, as a learner would. */
async function solve(session: OpenSession, { task }: LessonStep, { solution = [] }: PlannedStep): Promise<void> {
  if (task?.solution) await lessonController(session).applySettings(task.solution);
  for (const each of solution) await session.act(each.do);
  await settled(session);
}

describe.each(course.map((lesson) => [lesson.id, lesson] as const))('%s', (_id, lesson) => {
  const { steps, title } = lesson;

  test('names its subject, has a question that the run answers, and ends at its sliders with a summary or a question', () => {
    const [subject = ''] = title.en.toLowerCase().split(/[:’ ]/);
    expect(textInLanguage('en', steps[0]!.says).toLowerCase()).toContain(subject);
    const choices = steps.flatMap(({ question }) => question?.choices ?? []);
    expect(choices.length).toBeGreaterThan(1);
    expect(choices.filter(({ correct, facts }) => correct ?? !facts)).toEqual([]);
    const [en, zh] = (['en', 'zh'] as const).map((language) => textInLanguage(language, steps.at(-1)!.says));
    const sumsUp = en!.includes('In short:') && zh!.includes('小结：');
    const invites = en!.endsWith('?') && zh!.endsWith('？');
    expect(slidersOf(scenarioOf(lesson))).not.toEqual([]);
    expect(steps.some(({ task }) => task) ? sumsUp : invites).toBe(true);
  });

  test('has each moment, one right answer to each question, and tasks that need their solution', async () => {
    const session = await opened(sourceOf(lesson));
    const { simulator, store, player } = session;
    const controller = lessonController(session);
    const { plan, home } = controller.store.getState().loaded!;
    const { run } = store.getState().info;
    expect(plan.flatMap(({ problem }, step) => (problem ? [{ step, problem }] : []))).toEqual([]);
    for (const [index, step] of steps.entries()) {
      const planned = plan[index]!;
      await controller.goTo(index);
      await settled(session);
      expect(player.playhead).toEqual({ event: planned.event, time: planned.at.time });
      expect(missingSlots(step, planned)).toEqual([]);
      expect(planned.answer?.correct ?? [0]).toHaveLength(1);
      if (planned.answer) {
        controller.pick(planned.answer.correct[0]!);
        await controller.next();
      }
      if (!step.task) continue;
      const unaided = await simulator.judgeTask(run, home, step.task, planned, { interventions: [] });
      expect({ index, unaided }).toMatchObject({
        index,
        unaided: { why: { key: expect.stringMatching(/not-reached|missed/) } },
      });
      const unexplained = step.task.goal.filter(({ kind }, at) => kind !== 'metric' && !step.task?.missed?.[at]);
      expect(unexplained).toEqual([]);
      await solve(session, step, planned);
      expect({ index, ...controller.store.getState().verdict }).toEqual({ index, done: expect.any(Object) });
    }
    const marks = await simulator.markLesson(run, home, lesson, store.getState().lesson!.progress.responses);
    const asked = steps.filter(({ question, task }) => question ?? task);
    expect(marks).toMatchObject({ value: asked.map(() => ({ outcome: 'passed' })) });
  }, 60_000);
});

describe('a task', () => {
  const lesson = course.find(({ id }) => id === 'who-leads')!;
  const task = lesson.steps.findIndex((step) => step.task);

  async function atTask(): Promise<OpenSession> {
    const session = await opened(sourceOf(lesson));
    await lessonController(session).goTo(task);
    await settled(session);
    return session;
  }

  async function reopened(session: OpenSession): Promise<OpenSession> {
    const { info, branch } = session.store.getState();
    const { event } = session.player.playhead;
    const link = await session.simulator.share(info.run, branch, event, await extrasOf(session, undefined, ''));
    return opened({ kind: 'link', link: link!, scenario: lesson.scenario });
  }

  test('whose solution is shown earns nothing, also when the run is opened again', async () => {
    const session = await atTask();
    await lessonController(session).showSolution();
    await settled(session);
    expect(lessonController(session).store.getState().verdict?.done).toBeTruthy();
    expect(session.store.getState().lesson?.progress.responses).toEqual([]);
    expect((await reopened(session)).store.getState().lesson?.progress.responses).toEqual([]);
  });

  test('that is untouched shows its solution at Next, for no point, and the next step only then', async () => {
    const session = await atTask();
    const controller = lessonController(session);
    await controller.next();
    await settled(session);
    expect(controller.store.getState().verdict?.done).toBeTruthy();
    expect(session.store.getState().lesson?.progress).toMatchObject({ step: task, responses: [] });
    await controller.next();
    expect(session.store.getState().lesson?.progress.step).toBe(task + 1);
  });

  test('keeps a failed attempt until one succeeds, and a shown solution does not replace it', async () => {
    const session = await atTask();
    const controller = lessonController(session);
    const responsesOf = ({ store }: OpenSession) => store.getState().lesson?.progress.responses;
    const crash = async (node: string): Promise<void> => {
      await controller.restart();
      await settled(session);
      await session.act({ kind: 'crash', node });
      await settled(session);
    };
    await crash('S1');
    await controller.showSolution();
    await settled(session);
    const failed = [
      {
        step: task,
        failedAttempt: { interventions: [expect.objectContaining({ do: { kind: 'crash', node: 'S1' } })] },
      },
    ];
    expect(responsesOf(await reopened(session))).toEqual(failed);
    await crash('S4');
    await crash('S1');
    expect(responsesOf(session)).toEqual([{ step: task, attempt: expect.any(Object) }]);
  });

  test('says why an attempt does not count', async () => {
    const session = await atTask();
    await session.act({ kind: 'cut', link: 'S1-S2' });
    await settled(session);
    const why = { key: 'lesson.action', args: { action: 'cut' } };
    expect(lessonController(session).store.getState().verdict).toEqual({ done: null, why });
  });

  test('is judged when it is tried without a change', async () => {
    const session = await atTask();
    await lessonController(session).applySettings({});
    await settled(session);
    expect(lessonController(session).store.getState().verdict).toMatchObject({ why: { key: 'lesson.not-reached' } });
  });

  test('comes back as the learner has left it, until it is started again', async () => {
    const session = await atTask();
    const controller = lessonController(session);
    await session.act({ kind: 'crash', node: 'S1' });
    const { branch } = session.store.getState();
    await Promise.all([controller.next(), controller.back()]);
    await settled(session);
    expect(session.store.getState().branch).toBe(branch);
    expect(controller.store.getState().verdict).toMatchObject({
      why: { key: 'lesson.not-reached', args: { fact: 0, count: 0 } },
    });
    await controller.restart();
    expect([session.store.getState().branch, controller.store.getState().verdict]).toEqual([0, null]);
  });

  test('is shared as it stands, and is judged again where the link is opened', async () => {
    const session = await atTask();
    await session.act({ kind: 'crash', node: 'S4' });
    await settled(session);
    const other = await reopened(session);
    expect(other.player.playhead.event).toBe(session.player.playhead.event);
    expect(lessonController(other).store.getState().verdict?.done).toBeTruthy();
  });
});

test('a lesson that was saved at another moment than its step’s reopens at the step, with the answer hidden', async () => {
  const lesson = course.find(({ id }) => id === 'who-leads')!;
  const session = await opened(sourceOf(lesson));
  const step = lesson.steps.findIndex(({ question }) => question);
  const planned = lessonController(session).store.getState().loaded!.plan[step]!;
  await lessonController(session).goTo(step);
  await settled(session);
  const { info, branch } = session.store.getState();
  const extras = await extrasOf(session, undefined, '');
  const link = await session.simulator.share(info.run, branch, planned.answer!.event + 1, extras);
  const other = await opened({ kind: 'link', link: link!, scenario: lesson.scenario });
  expect(other.store.getState().lesson?.progress.step).toBe(step);
  expect(other.player.playhead.event).toBe(planned.event);
  expect(lessonController(other).store.getState().isRevealed).toBe(false);
});

test('captions give the lesson’s solution to the lesson, and the same action by the learner to the learner', async () => {
  const lesson = course.find(({ id }) => id === 'what-survives')!;
  const session = await opened(sourceOf(lesson));
  const controller = lessonController(session);
  const actors = (): string[] => {
    const { branches, branch } = session.store.getState();
    const { who } = sceneOf(session, session.player.chunk()!, null);
    return findBranch(branches, branch)!.interventions.map(who);
  };
  const task = lesson.steps.findIndex((step) => step.task);
  await controller.goTo(task);
  await settled(session);
  await solve(session, lesson.steps[task]!, controller.store.getState().loaded!.plan[task]!);
  expect(actors()).toContain('you');
  await controller.showSolution();
  await settled(session);
  expect(actors()).toContain('lesson');
  expect(actors()).not.toContain('you');
});
