import { useEffect, useState } from 'react';
import type { Progress, Simulator, Task } from '../../../workers/service/contract.ts';

/** The interval at which the worker is polled for progress (ms). */
const INTERVAL = 200;

/** The progress of the worker's task; null while the worker reports none. */
export function useProgress(simulator: Pick<Simulator, 'progress'>, task: Task): Progress | null {
  const [progress, setProgress] = useState<Progress | null>(null);
  useEffect(() => {
    let wanted = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const ask = async (): Promise<void> => {
      // If the worker has died, the session tells the user, so the error is ignored here.
      const answer = await simulator.progress(task).catch(() => null);
      if (!wanted) return;
      setProgress(answer);
      timer = setTimeout(() => void ask(), INTERVAL);
    };
    void ask();
    return () => {
      wanted = false;
      clearTimeout(timer);
    };
  }, [simulator, task]);
  return progress;
}
