import type { ReactNode } from 'react';
import { useText } from '../../../base/i18n/text.ts';
import type { Session } from '../../../run/state/types.ts';
import { useFrame } from '../../../run/state/useFrame.ts';
import { KeyEntry } from '../../legend/KeyEntry.tsx';
import { translateWord } from '../../scene/node-status.ts';
import { listArrowKinds } from './arrows.ts';

/** The legend of the arrows between nodes. */
export function ArrowKey({ session }: { readonly session: Session }): ReactNode {
  useText();
  return [...listArrowKinds(useFrame(session) ?? { nodes: [] })].map(([name, kind]) => (
    <KeyEntry key={name} name={translateWord(name)} className={`pointer kind${kind}`} width={22}>
      <path d={kind === 'band' ? 'M1 0H21' : 'M1 0H15'} />
      {kind === 'band' ? null : <path className="head" d="M22 0 14 -4V4z" />}
    </KeyEntry>
  ));
}
