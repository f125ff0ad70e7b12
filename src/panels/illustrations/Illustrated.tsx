import type { ReactNode } from 'react';
import { useMeasures } from '../../run/state/measures.ts';
import { NothingYet } from '../shared/NothingYet.tsx';
import type { StageViewProps } from '../shared/stage-view.ts';
import { MajoritiesView } from './MajoritiesView.tsx';
import { MapsView } from './MapsView.tsx';
import { QueuesView } from './QueuesView.tsx';
import { TurnsView } from './TurnsView.tsx';
import './illustrations.css';

/** The illustration of the view's kind, from the highest protocol that has one. */
export function Illustrated(props: StageViewProps): ReactNode {
  const { session, view } = props;
  const measures = useMeasures(session, 'illustrations');
  const shown = measures?.illustrations?.findLast(({ kind }) => kind === view.kind);
  if (!shown) return measures && <NothingYet session={session} view={view} />;
  if (shown.kind === 'majorities') return <MajoritiesView {...props} shown={shown} />;
  if (shown.kind === 'turns') return <TurnsView {...props} shown={shown} />;
  if (shown.kind === 'maps') return <MapsView {...props} shown={shown} />;
  return shown.kind === 'queues' ? <QueuesView {...props} shown={shown} /> : null;
}
