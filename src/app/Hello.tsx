import { useEffect, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../i18n/text.ts';
import { IconButton } from '../kit/IconButton.tsx';
import type { Session } from '../simulation/types.ts';
import { preferences, setPreference } from '../stores/preferences.ts';
import { greets } from './greets.ts';

/** On the first visit, one line on what the page is, and where to begin. */
export function Hello({ session, className }: { readonly session: Session; readonly className: 'only-desk' | 'only-phone' }): ReactNode {
  const text = useText();
  const [shown, show] = useState(() => !preferences.getState().greeted);
  // A visit ends with its page: until then the line stays, also in the next run.
  useEffect(() => {
    const greeted = (): void => setPreference('greeted', true);
    window.addEventListener('pagehide', greeted);
    return () => window.removeEventListener('pagehide', greeted);
  }, []);
  const fits = useStore(session.store, greets);
  if (!shown || !fits) return null;
  const close = (): void => {
    setPreference('greeted', true);
    show(false);
  };
  return (
    <div className={`hello ${className}`}>
      <p>{text(className === 'only-phone' ? 'app.hello.short' : 'app.hello')}</p>
      <a href="#/">{text('app.hello.stories')}</a>
      <IconButton icon="close" size={14} name={text('app.hello.close')} onClick={close} />
    </div>
  );
}
