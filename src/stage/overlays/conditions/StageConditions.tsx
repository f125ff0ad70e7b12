import { useEffect, type ReactNode, type RefObject } from 'react';
import { useMeasures } from '../../../run/state/measures.ts';
import type { Session } from '../../../run/state/types.ts';
import type { MountedStage } from '../../mount.ts';

type Props = { readonly session: Session; readonly stage: RefObject<MountedStage | null> };

/** Hands the conditions at the playhead to the stage. */
export function StageConditions({ session, stage }: Props): ReactNode {
  const conditions = useMeasures(session)?.conditions;
  useEffect(() => stage.current?.showConditions(conditions ?? []), [conditions, stage]);
  return null;
}
