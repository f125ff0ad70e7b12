import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../base/i18n/text.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { newerPage } from './offline.ts';

/** A newer version is offered, never forced: a run may be playing. */
export function NewerPage(): ReactNode {
  const { ready } = useStore(newerPage);
  const text = useText();
  if (!ready) return null;
  return (
    <output className="newer">
      <span>{text('app.newer')}</span>
      <button type="button" className="btn" onClick={() => location.reload()}>
        {text('app.newer.reload')}
      </button>
      <IconButton icon="close" name={text('app.newer.later')} onClick={() => newerPage.setState({ ready: false })} />
    </output>
  );
}
