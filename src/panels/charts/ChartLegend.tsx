import type { ReactNode } from 'react';
import { usePolicyName } from '../controls/usePolicyName.ts';
import { useRuns, type RunOnPage } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';
import { Mark } from './drawings/PercentilesChart.tsx';

/** Which line is which run's; nothing where there is one. */
export function ChartLegend({ session }: { readonly session: Session }): ReactNode {
  const runs = useRuns(session);
  const policies = [usePolicyName(runs[0]?.session ?? session), usePolicyName(runs[1]?.session ?? session)];
  if (runs.length < 2) return null;
  // A policy that both have does not tell them apart.
  const differ = policies[0] !== policies[1];
  return (
    <div className="legend">
      {runs.map(({ letter }, at) => (
        <Key key={letter} letter={letter} policy={differ ? policies[at] : null} />
      ))}
    </div>
  );
}

function Key({
  letter,
  policy,
}: Pick<RunOnPage, 'letter'> & { readonly policy: string | null | undefined }): ReactNode {
  return (
    <span>
      <svg className="ig" width={30} height={12} viewBox="0 0 30 12" aria-hidden="true">
        <path className={`${letter === 'A' ? 'ca' : 'cb'} main`} d="M1 6H29" />
        <Mark letter={letter} x={15} y={6} />
      </svg>
      {letter} {policy}
    </span>
  );
}
