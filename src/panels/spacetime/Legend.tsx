import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../base/i18n/text.ts';
import { plainName } from '../../base/i18n/message-names.ts';
import { Glyph } from '../../base/protocols/Glyph.tsx';
import type { Session } from '../../run/state/types.ts';
import { piecesOf } from './model/pieces.ts';
import { FoldedLegend } from '../../base/ui/FoldedLegend.tsx';

/**
 * The legend of the arrows: the kinds of messages so far, requests by name and replies by shape. General entries come
 * first, since the list may be cut off.
 */
export function Legend({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const hidden = useStore(session.store, (state) => state.hidden) ?? [];
  const kinds = useStore(piecesOf(session).kinds).filter(({ layer }) => !hidden.includes(layer));
  // Of message kinds with the same glyph, only the first is listed.
  const looks = kinds.map(({ glyph, small }) => JSON.stringify([glyph, small]));
  const requests = kinds.filter(({ glyph }, at) => glyph.hollow !== true && looks.indexOf(looks[at]!) === at);
  const reply = kinds.find(({ glyph }) => glyph.hollow === true);
  return (
    <FoldedLegend className="legend only-desk">
      {reply ? (
        <span>
          <Glyph glyph={reply.glyph} />
          {text('spacetime.legend.reply')}
        </span>
      ) : null}
      {kinds.length === 0 ? null : (
        <span>
          <svg className="ig" width={14} height={14} viewBox="-7 -7 14 14" aria-hidden="true">
            <path className="lostmark" d="M-3.5-3.5l7 7m0-7l-7 7" />
          </svg>
          {text('spacetime.legend.lost')}
        </span>
      )}
      {requests.map(({ process, name, glyph, small }) => (
        <span key={`${process} ${name} ${small}`} data-minor>
          <Glyph glyph={glyph} marks={{ small }} />
          {plainName(process, name, { small })}
        </span>
      ))}
    </FoldedLegend>
  );
}
