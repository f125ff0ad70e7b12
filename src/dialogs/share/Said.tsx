import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../base/i18n/text.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import type { Session } from '../../run/state/types.ts';
import './share.css';

/** What whoever shared the run says of it, until it has been put away. */
export function Said({ session }: { readonly session: Session }): ReactNode {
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
