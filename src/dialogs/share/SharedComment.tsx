import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../base/i18n/text.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import type { Session } from '../../run/state/types.ts';
import '../../panels/share/share.css';

/** The comment that the sender of a link wrote, until the reader closes it. */
export function SharedComment({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const comment = useStore(session.store, (state) => state.comment ?? '');
  if (comment === '') return null;
  return (
    <div className="said" role="note">
      <p>{text('share.said', { comment })}</p>
      <IconButton icon="close" name={text('kit.close')} onClick={() => session.store.setState({ comment: '' })} />
    </div>
  );
}
