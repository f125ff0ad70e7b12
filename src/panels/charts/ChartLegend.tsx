import type { ReactNode } from 'react';
import { useRuns } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';
import { RunLabel } from '../settings/RunLabel.tsx';
import { hueOfRun } from './groups.ts';
import { Mark } from './drawings/PercentilesChart.tsx';

/** The legend of two runs' line styles. Renders nothing for a single run. */
export function ChartLegend({ session }: { readonly session: Session }): ReactNode {
  const runs = useRuns(session);
  if (runs.length < 2) return null;
  return (
    <div className="legend">
      {runs.map((run) => (
        <span key={run.letter}>
          <svg className={`ig ${hueOfRun(run.letter)}`} width={30} height={12} viewBox="0 0 30 12" aria-hidden="true">
            <path className={`${run.letter === 'A' ? 'ca' : 'cb'} main`} d="M1 6H29" />
            <Mark letter={run.letter} x={15} y={6} />
          </svg>
          <RunLabel session={run.session} />
        </span>
      ))}
    </div>
  );
}
