import { useEffect, useEffectEvent, useState, type ReactNode } from 'react';
import type { Progress, Simulator, Task } from '../../../workers/service/contract.ts';
import { formatCount } from '../../base/i18n/format.ts';
import { useText } from '../../base/i18n/text.ts';

/** The interval at which the worker is polled for progress (ms). */
const INTERVAL = 200;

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
  const [progress, setProgress] = useState<Progress | null>(null);
  const [stopping, setStopping] = useState(false);
  const stopAgain = useEffectEvent(stop);
  useEffect(() => {
    let wanted = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const ask = async (): Promise<void> => {
      // If the worker has died, the session tells the user, so the error is ignored here.
      const answer = await simulator.progress(task).catch(() => null);
      if (!wanted) return;
      setProgress(answer);
      // The user pressed Stop, but the worker still reports progress. An operation may consist of several requests, and
      // the next may have begun, so send Stop again.
      if (stopping && answer) stopAgain();
      timer = setTimeout(() => void ask(), INTERVAL);
    };
    void ask();
    return () => {
      wanted = false;
      clearTimeout(timer);
    };
  }, [simulator, task, stopping]);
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
