import type { ReactNode } from 'react';
import type { Queues } from '../../../workers/core/model/presentation/illustration.ts';
import { useMeasures } from '../../run/state/measures.ts';
import { NothingYet } from '../shared/NothingYet.tsx';
import type { StageViewProps } from '../shared/stage-view.ts';
import { MajoritiesView } from './MajoritiesView.tsx';
import { MapsView } from './MapsView.tsx';
import { QueuesView } from './QueuesView.tsx';
import { TurnsView } from './TurnsView.tsx';
import { useIsAsking } from './useIsAsking.ts';
import './illustrations.css';

function withoutReasons(shown: Queues): Queues {
  const rows = shown.rows.filter(({ isReason }) => !isReason);
  const unwatched = rows.map((row) => ({
    ...row,
    items: row.items.map((item) => (item.watches ? { ...item, watches: [] } : item)),
  }));
  return { ...shown, rows: unwatched };
}

/** The illustration of the view's kind, from the highest protocol that has one. Marks and reasons wait for a prediction. */
export function Illustrated(given: StageViewProps): ReactNode {
  const { session, view } = given;
  const isAsking = useIsAsking(session);
  const { mark: _mark, ...unmarked } = view;
  const props = isAsking ? { ...given, view: unmarked } : given;
  const measures = useMeasures(session, 'illustrations');
  const shown = measures?.illustrations?.findLast(({ kind }) => kind === view.kind);
  if (!shown) return measures && <NothingYet session={session} view={view} />;
  if (shown.kind === 'majorities') return <MajoritiesView {...props} shown={shown} />;
  if (shown.kind === 'turns') return <TurnsView {...props} shown={shown} />;
  if (shown.kind === 'maps') return <MapsView {...props} shown={shown} />;
  return shown.kind === 'queues' ? <QueuesView {...props} shown={isAsking ? withoutReasons(shown) : shown} /> : null;
}
