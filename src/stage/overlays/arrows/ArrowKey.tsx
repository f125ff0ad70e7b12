import { useSyncExternalStore, type ReactNode } from 'react';
import { useText } from '../../../base/i18n/text.ts';
import type { Session } from '../../../run/state/types.ts';
import { translateWord } from '../../scene/node-status.ts';
import { listArrowKinds, type Arrow } from './arrows.ts';

/** What the arrows between nodes mean. */
export function ArrowKey({ session: { player } }: { readonly session: Session }): ReactNode {
  useText();
  const listed = useSyncExternalStore(
    (changed) => player.onFrame(changed),
    () => JSON.stringify([...listArrowKinds(player.frame() ?? { nodes: [] })]),
  );
  return (JSON.parse(listed) as [string, Arrow['kind']][]).map(([name, kind]) => (
    <span key={name}>
      <svg className={`ig pointer kind${kind}`} width="22" height="16" viewBox="-11 -8 22 16" aria-hidden="true">
        <path d={kind === 'band' ? 'M-10 0H10' : 'M-10 0H4'} />
        {kind === 'band' ? null : <path className="head" d="M11 0 3 -4V4z" />}
      </svg>
      {translateWord(name)}
    </span>
  ));
}
