import { useCallback, useEffect, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Response } from '../../../workers/core/model/presentation/lesson.ts';
import { useText } from '../../base/i18n/text.ts';
import { Dialog } from '../../base/ui/Dialog.tsx';
import { useAsync } from '../../run/state/useAsync.ts';
import type { Session } from '../../run/state/types.ts';
import { lessonController, updateProgress, type LoadedLesson } from './controller.ts';
import { HandOver } from './HandOver.tsx';

const NAME_LENGTH_MAX = 100;

type Props = { readonly session: Session; readonly loaded: LoadedLesson };

/** The points that `netsplit grade` would give. Without any response they are only noted, for the lesson's card. */
export function Score({ session, loaded, responses }: Props & { readonly responses: readonly Response[] }): ReactNode {
  const text = useText();
  const mark = useCallback(
    () => session.simulator.markLesson(session.store.getState().info.run, loaded.home, loaded.lesson, responses),
    [session, loaded, responses],
  );
  const answer = useAsync(session, mark);
  const marks = answer?.ok ? answer.value : [];
  const points = marks.filter(({ outcome }) => outcome === 'passed').length;
  const maximum = marks.length;
  useEffect(() => {
    if (maximum > 0) updateProgress(session, { score: { points, maximum } });
  }, [session, points, maximum, answer]);
  if (maximum === 0 || responses.length === 0) return null;
  // A task can be tried again; only the first prediction counts.
  const open = marks
    .filter(({ kind, outcome }) => outcome === 'skipped' || (kind === 'task' && outcome === 'failed'))
    .map(({ step }) => String(step + 1));
  return (
    <p className="lessonnote">
      {text('lesson.score', { points, maximum })}{' '}
      {open.length > 0 ? <span>{text('lesson.score.open', { steps: open })}</span> : null}
    </p>
  );
}

/** A learner's result, as a link or a file for the teacher. */
export function ResultDialog({ session, loaded, close }: Props & { readonly close: () => void }): ReactNode {
  const text = useText();
  const lesson = useStore(session.store, (state) => state.lesson);
  const isJudging = useStore(lessonController(session).store, (state) => state.isJudging);
  if (!lesson) return null;
  const { progress } = lesson;
  return (
    <Dialog title={text('lesson.result.save')} close={close}>
      <Score session={session} loaded={loaded} responses={progress.responses} />
      <label className="lessonfield">
        {text('lesson.result.name')}
        <input
          type="text"
          autoComplete="name"
          maxLength={NAME_LENGTH_MAX}
          value={progress.learner ?? ''}
          onChange={(event) => updateProgress(session, { learner: event.target.value })}
        />
      </label>
      <p className="muted">{text('lesson.result.what')}</p>
      {isJudging ? (
        <output>{text('lesson.judging')}</output>
      ) : (
        <HandOver session={session} home={loaded.home} lesson={lesson} />
      )}
      {progress.responses.length > 0 ? <ClearAnswers session={session} close={close} /> : null}
    </Dialog>
  );
}

/** Clears the answers for the next learner at the same browser. The first press asks for confirmation. */
function ClearAnswers({ session, close }: { readonly session: Session; readonly close: () => void }): ReactNode {
  const text = useText();
  const [isAsking, setAsking] = useState(false);
  const clear = (): void => {
    void lessonController(session).clear();
    close();
  };
  return (
    <button type="button" className="btn ghost" onClick={isAsking ? clear : () => setAsking(true)}>
      {text(isAsking ? 'lesson.clear.confirm' : 'lesson.clear')}
    </button>
  );
}
