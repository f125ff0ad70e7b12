import { type ReactNode } from 'react';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import type { Session } from '../../run/state/types.ts';

const StageTables = lazyComponent(
  () => import('./StageTables.tsx'),
  (module) => module.StageTables,
);

/**
 * The stage as tables, with the same commands: for whoever does not see it, or would rather read (key T). Loaded when
 * it is wanted.
 */
export function StageTable({ session }: { readonly session: Session }): ReactNode {
  return <StageTables session={session} />;
}
