import { useCallback, useSyncExternalStore, type ReactNode } from 'react';
import type { Task } from '../../../workers/core/model/presentation/story.ts';
import { useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import type { Session } from '../../run/state/types.ts';
import { isDone, show, snapshotOf } from './tell.ts';

/** Whether a task is done, judged on the run as it stands; there is nothing to do where there is none. */
export function useTask(session: Session, task: Task | undefined): boolean {
  const subscribe = useCallback((changed: () => void) => session.player.onFrame(changed), [session]);
  return useSyncExternalStore(subscribe, () => {
    const frame = session.player.frame();
    return !task || (frame !== null && isDone(task, snapshotOf(session, frame)));
  });
}

/** Says when a task is done; until then, it can be shown. */
export function TaskLine({
  session,
  task,
  done,
}: {
  readonly session: Session;
  readonly task: Task;
  readonly done: boolean;
}): ReactNode {
  const text = useText();
  return (
    <>
      <output className="done">
        {done ? (
          <>
            <Icon name="check" />
            {text('story.done')}
          </>
        ) : null}
      </output>
      {done ? null : (
        <button type="button" className="btn ghost" onClick={() => void show(session, task)}>
          {text('story.show')}
        </button>
      )}
    </>
  );
}
