import { useEffect, useState, type ReactNode } from 'react';
import { useText } from '../../base/i18n/text.ts';
import { useProgress } from '../../run/progress/useProgress.ts';
import type { Session } from '../../run/state/types.ts';

/** A quicker answer comes without a bar (ms). */
const SLOW = 1000;

/** The progress of a long comparison, which the user can end for the answer so far. */
export function Comparing({ session: { simulator } }: { readonly session: Session }): ReactNode {
  const text = useText();
  const progress = useProgress(simulator, 'answer');
  const [isSlow, setSlow] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setSlow(true), SLOW);
    return () => clearTimeout(timer);
  }, []);
  if (!isSlow || !progress?.fraction) return null;
  return (
    <div className="comparing">
      <progress value={progress.fraction} aria-label={text('app.task.answer')} />
      <button
        type="button"
        className="btn"
        onClick={({ currentTarget }) => {
          currentTarget.closest('section')?.focus();
          void simulator.stop('answer');
        }}
      >
        {text('answer.so-far')}
      </button>
    </div>
  );
}
