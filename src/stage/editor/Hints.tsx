import type { ReactNode } from 'react';
import { useText } from '../../base/i18n/text.ts';
import { useFrame } from '../../run/state/useFrame.ts';
import { TOUCH, useMedia } from '../../base/ui/useMedia.ts';
import type { Session } from '../../run/state/types.ts';
import './draw.css';

/** Hints for drawing. Each disappears once the user has followed it. */
export function Hints({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const touch = useMedia(TOUCH);
  const frame = useFrame(session);
  if (!frame || frame.playhead.event !== -1) return null;
  const { nodes, links } = frame;
  const written =
    nodes.some(({ spec }) => spec.label !== spec.id) || links.some(({ state }) => state.directions[0].cost !== 1);
  const hints = [
    ...(nodes.length === 1 ? (['node'] as const) : []),
    ...(nodes.length > 0 && links.length === 0 ? (['link'] as const) : []),
    ...(nodes.length > 0 && !written ? (['write'] as const) : []),
    ...(links.length === 0 && !touch ? (['keys'] as const) : []),
  ];
  return (
    <ul className="hints">
      {hints.map((hint) => (
        <li key={hint}>
          {text(touch && hint !== 'keys' ? `draw.hint.${hint}.touch` : `draw.hint.${hint}`)}
          <small>{text(`draw.hint.${hint}.what`)}</small>
        </li>
      ))}
    </ul>
  );
}
