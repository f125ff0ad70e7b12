/** A lesson as an animation: the run passes from step to step, and each step's text stays long enough to be read. */
import type { FoundMoment } from '../../../../workers/service/contract.ts';
import type { LessonText } from '../../../../workers/core/model/presentation/lesson.ts';
import { currentLanguage } from '../../../base/i18n/text.ts';
import { sessionNames } from '../../../run/state/session-names.ts';
import type { Session } from '../../../run/state/types.ts';
import { lessonController } from '../../lessons/controller.ts';
import { filledText } from '../../lessons/Words.tsx';
import { framesOf, whenShown, type Shot } from './shots.ts';

/** The seconds of playback between two steps. */
const PASSING = 1.6;
const CHARACTERS_PER_SECOND = { en: 18, zh: 6 };

export async function* lessonShotsOf(session: Session, rate: number): AsyncGenerator<Shot> {
  const { player, store } = session;
  const controller = lessonController(session);
  const { loaded } = controller.store.getState();
  const { lesson: before, branch } = store.getState();
  let time: number | null = null;
  async function* passTo(moment: FoundMoment, says: LessonText, done: number): AsyncGenerator<Shot> {
    const caption = filledText(says, moment.slots, sessionNames(session));
    const to = { event: moment.event, time: moment.at.time };
    if (time !== null && time < to.time) {
      player.seekTime(time);
      await whenShown(session);
      for await (const passed of framesOf(session, { from: player.playhead, to, seconds: PASSING }, rate)) {
        if (passed < 1) yield { caption, seconds: 1 / rate, done };
      }
    }
    player.seekEvent(to.event, to.time);
    await whenShown(session);
    time = to.time;
    yield { caption, seconds: 1 + Math.round(caption.length / CHARACTERS_PER_SECOND[currentLanguage()]), done };
  }
  try {
    for (const [index, planned] of loaded?.plan.entries() ?? []) {
      const { says, question } = loaded!.lesson.steps[index]!;
      const done = index / loaded!.plan.length;
      await controller.goTo(index);
      yield* passTo(planned, says, done);
      if (!question || !planned.answer) continue;
      await controller.next();
      const right = question.choices[planned.answer.correct[0] ?? -1];
      yield* passTo(planned.answer, question.explains ?? right?.says ?? says, done);
    }
  } finally {
    // An export must not count as the learner's progress.
    await controller.goTo(before?.progress.step ?? 0);
    store.setState({ lesson: before ?? null });
    session.switchBranch(branch);
  }
}
