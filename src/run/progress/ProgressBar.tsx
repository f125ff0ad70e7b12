import { useEffect, useEffectEvent, useState, type ReactNode } from 'react';
import type { Simulator, Task } from '../../../workers/service/contract.ts';
import { formatCount } from '../../base/i18n/format.ts';
import { useText } from '../../base/i18n/text.ts';
import { useProgress } from './useProgress.ts';

export type ProgressProps = {
  readonly simulator: Pick<Simulator, 'progress'>;
  readonly task: Task;
  readonly stop: () => void;
  /** What is said until the worker reports progress, if not the task's name. */
  readonly waiting?: string;
};

/** Shows the progress of the worker's task, with a Stop button. */
export function ProgressBar({ simulator, task, stop, waiting }: ProgressProps): ReactNode {
  const text = useText();
  const [stopping, setStopping] = useState(false);
  const stopAgain = useEffectEvent(stop);
  const progress = useProgress(simulator, task);
  useEffect(() => {
    // The user pressed Stop, but the worker still reports progress. An operation may consist of several requests, and
    // the next may have begun, so send Stop again.
    if (stopping && progress) stopAgain();
  }, [stopping, progress]);
  const press = (): void => {
    setStopping(true);
    stop();
  };
  // Progress without an event number means that the worker is still reading a capture file, not yet simulating.
  const doing = progress && progress.event === undefined ? 'read' : task;
  const name = stopping ? text('app.task.stopping') : (!progress && waiting) || text(`app.task.${doing}`);
  return (
    <div className="progress">
      <p>
        {progress?.event !== undefined && !stopping
          ? text('app.task.at', { task: name, step: formatCount(progress.event) })
          : `${name}…`}
      </p>
      <progress value={progress?.fraction} aria-label={name} />
      <button type="button" className="btn primary" onClick={press}>
        {text('app.task.stop')}
      </button>
    </div>
  );
}
