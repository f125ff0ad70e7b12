/** Finds the playhead's place again in runs with other values: the same step, the end, or else the same time. */
import type { KeyStep, KeySteps } from '../../../workers/service/contract.ts';
import { lastEvent } from '../../run/frames/chunk-cache.ts';
import type { Stop } from '../../run/playback/shared-clock.ts';
import type { OpenSession } from '../../run/session/session.ts';
import type { FindPlace, RunAt } from '../../run/session/slide.ts';
import { findBranch } from '../../run/state/branches.ts';
import { isPlayingLesson } from '../../run/state/lesson.ts';
import { lessonController } from '../lessons/controller.ts';

const placeOf = ({ run, info }: RunAt) => ({ run: run.store.getState().info.run, branch: info.branch });

const stopIn = ({ run, info }: RunAt, place: Omit<Stop, 'branch'>) => ({
  run,
  stop: { ...place, branch: info.branch },
});

/** The steps that an author has named keep their order in each run. Others are known by their words without numbers. */
function findAgain({ steps, followsAction }: KeySteps, before: readonly KeyStep[], step: KeyStep): KeyStep | undefined {
  const wordsOf = ({ sentence }: KeyStep) => ('key' in sentence ? sentence.key : sentence.en.replace(/[\d.,]+/g, ''));
  const isLike = (other: KeyStep): boolean =>
    other.run === step.run && (followsAction === undefined || wordsOf(other) === wordsOf(step));
  return steps.filter(isLike)[before.filter(isLike).indexOf(step)];
}

function atKeyStep(runs: readonly OpenSession[]): FindPlace | undefined {
  const { keySteps, keyStep = -1, showsKeyStep } = runs[0]!.store.getState();
  const step = showsKeyStep ? keySteps?.steps[keyStep] : undefined;
  if (!step || step.way) return undefined;
  return async ([a, b]) => {
    const { run, branch } = placeOf(a!);
    const found = await a!.run.simulator.keySteps(run, branch, b && { ...placeOf(b), isCompared: true });
    const again = found && findAgain(found, keySteps!.steps, step);
    return again ? stopIn(again.run === 'B' && b ? b : a!, again.last) : null;
  };
}

/** The lesson's conditions are sought again, in a run that has the lesson's actions already. */
function atLessonStep(session: OpenSession): FindPlace | undefined {
  const state = session.store.getState();
  const { loaded } = lessonController(session).store.getState();
  if (!loaded || !isPlayingLesson(state)) return undefined;
  const { step } = state.lesson!.progress;
  const steps = loaded.lesson.steps.slice(0, step + 1).map(({ do: _do, task: _task, ...rest }) => rest);
  const seek = async (at: RunAt) => {
    const { run, branch } = placeOf(at);
    const { interventions } = at.info;
    const plan = await session.simulator.planLesson(run, branch, { title: '', steps, interventions });
    const planned = plan.ok ? plan.value[step] : undefined;
    return planned?.problem ? undefined : (planned?.answer ?? planned);
  };
  const { time } = session.player.playhead;
  const before = seek({ run: session, info: findBranch(state.branches, state.branch)! }).catch(() => undefined);
  return async ([at]) => {
    // The learner may have played on from the step.
    const place = (await before)?.at.time === time ? await seek(at!) : undefined;
    return place ? stopIn(at!, { event: place.event, time: place.at.time }) : null;
  };
}

function atEnd({ player }: OpenSession): FindPlace | undefined {
  const chunk = player.chunk();
  if (!chunk || chunk.nextTime !== null || player.playhead.event < lastEvent(chunk)) return undefined;
  return async ([at]) => {
    const { run, branch } = placeOf(at!);
    const event = await at!.run.simulator.locate(run, branch, at!.run.store.getState().info.scenario.horizon);
    return stopIn(at!, { event, time: null });
  };
}

/** Call it before the first value changes, while the playhead is still in its place. */
export function samePlace(runs: readonly OpenSession[]): FindPlace {
  const ways = [atLessonStep(runs[0]!), atKeyStep(runs), runs.length === 1 ? atEnd(runs[0]!) : undefined];
  return async (changed) => {
    for (const way of ways) {
      const found = await way?.(changed);
      if (found) return found;
    }
    return null;
  };
}
