import type { ReactNode } from 'react';
import type { Session } from '../../run/state/types.ts';
import { RunLabel } from '../settings/RunLabel.tsx';
import './run-name.css';

/** The name of the run whose data is shown, if there are two runs. */
export function RunName({ session }: { readonly session: Session }): ReactNode {
  return (
    <p className="runname">
      <RunLabel session={session} />
    </p>
  );
}
