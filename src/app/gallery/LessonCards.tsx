import type { ReactNode } from 'react';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { CourseLesson, LessonProgress } from '../../../workers/core/model/presentation/lesson.ts';
import { COURSE_HASH, lessonHash, useHash } from '../../run/persistence/route.ts';
import type { RecentRun } from '../../run/persistence/types.ts';
import type { Simulator } from '../../../workers/service/contract.ts';
import { useLanguage, useText, type Translate } from '../../base/i18n/text.ts';
import { classes } from '../../stage/scene/classes.ts';
import { CardPicture } from './CardPicture.tsx';

type Props = {
  readonly course: readonly CourseLesson[];
  readonly scenarios: readonly Scenario[];
  readonly simulator: Simulator;
  readonly recent: readonly RecentRun[];
  /** The lessons are those that a search has found. */
  readonly isFound?: boolean;
};

function progressText({ steps }: CourseLesson, progress: LessonProgress | undefined, text: Translate): string {
  if (!progress) return text('gallery.lesson', { steps: steps.length });
  if (!progress.finished) return text('gallery.lesson.begun', { step: progress.step + 1, steps: steps.length });
  if (progress.score) return text('gallery.lesson.score', progress.score);
  const asked = steps.filter(({ question, task }) => question ?? task).length;
  return text('gallery.lesson.answered', { answered: progress.responses.length, asked });
}

function progressIn(lesson: CourseLesson, recent: readonly RecentRun[]): LessonProgress | undefined {
  return recent.find(({ hash }) => hash === lessonHash(lesson))?.recording.progress;
}

/** Leads to the first lesson that has not been finished. */
function NextLesson({ course, recent }: Pick<Props, 'course' | 'recent'>): ReactNode {
  const text = useText();
  const index = course.findIndex((lesson) => !progressIn(lesson, recent)?.finished);
  const lesson = course[index];
  return lesson ? (
    <a className="btn ghost" href={lessonHash(lesson)}>
      {text('gallery.lesson.next', { number: index + 1, lessons: course.length })}
    </a>
  ) : null;
}

/** The course, with each lesson's progress in this browser. At the course's own URL, all lessons are shown. */
export function LessonCards({ course, scenarios, simulator, recent, isFound = false }: Props): ReactNode {
  const text = useText();
  const language = useLanguage();
  const expanded = useHash() === COURSE_HASH;
  if (course.length === 0) return null;
  return (
    <section className={classes('starts course', { expanded: expanded || isFound })} aria-labelledby="course">
      <header>
        <h2 id="course">
          {text('gallery.course')} <span>{text('gallery.course.lead')}</span>
        </h2>
        {isFound ? null : <NextLesson course={course} recent={recent} />}
      </header>
      <ul>
        {course.map((lesson) => {
          const scenario = scenarios.find(({ id }) => id === lesson.scenario);
          return (
            <li key={lesson.id}>
              <a href={lessonHash(lesson)}>
                {scenario ? <CardPicture simulator={simulator} of={scenario} /> : <div className="thumb" />}
                <strong>{lesson.title[language]}</strong>
                <span>{progressText(lesson, progressIn(lesson, recent), text)}</span>
              </a>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
