import { useSyncExternalStore, type ReactNode } from 'react';
import { useText } from '../../../base/i18n/text.ts';
import type { Session } from '../../../run/state/types.ts';
import { translateWord } from '../../scene/node-status.ts';
import { listArrowNames } from './arrows.ts';

/** What the arrows between nodes mean. */
export function ArrowKey({ session: { player } }: { readonly session: Session }): ReactNode {
  useText();
  const names = useSyncExternalStore(
    (changed) => player.onFrame(changed),
    () => listArrowNames(player.frame() ?? { nodes: [] }).join('\n'),
  );
  return (names === '' ? [] : names.split('\n')).map((name, kind) => (
    <span key={name}>
      <svg className={`ig pointer kind${kind}`} width="22" height="16" viewBox="-11 -8 22 16" aria-hidden="true">
        <path d="M-10 0H4" />
        <path className="head" d="M11 0 3 -4V4z" />
      </svg>
      {translateWord(name)}
    </span>
  ));
}
