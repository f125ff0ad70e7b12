import { use, useEffect, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../base/i18n/text.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import type { Session } from '../../run/state/types.ts';
import { preferences, setPreference } from '../../base/preferences/preferences.ts';
import { FIRST_LESSON, lessonHash } from '../../run/persistence/route.ts';
import { showsWelcome } from './welcome.ts';
import { OpenMenuContext } from '../../base/ui/open-menu.ts';

/**
 * On the first visit, one line on what the page is and where to begin. After an intervention the line offers to share
 * the run.
 */
export function WelcomeBanner({
  session,
  className,
}: {
  readonly session: Session;
  readonly className: 'only-desk' | 'only-phone';
}): ReactNode {
  const text = useText();
  const [shown, show] = useState(() => !preferences.getState().greeted);
  // A visit ends with its page: until then the line stays, also in the next run.
  useEffect(() => {
    const greeted = (): void => setPreference('greeted', true);
    window.addEventListener('pagehide', greeted);
    return () => window.removeEventListener('pagehide', greeted);
  }, []);
  const fits = useStore(session.store, showsWelcome);
  const open = use(OpenMenuContext);
  const branches = useStore(session.store, (state) => state.branches.length);
  const [atFirst] = useState(branches);
  if (!shown || !fits) return null;
  const close = (): void => {
    setPreference('greeted', true);
    show(false);
  };
  const acted = branches > atFirst;
  const line = acted ? 'app.hello.acted' : 'app.hello';
  return (
    <div className={`hello ${className}`}>
      <p>{text(className === 'only-phone' ? `${line}.short` : line)}</p>
      {acted ? (
        <button type="button" onClick={() => open('share')}>
          {text('app.hello.send')}
        </button>
      ) : (
        <a href={lessonHash(FIRST_LESSON)}>{text('app.hello.stories')}</a>
      )}
      <IconButton icon="close" size={14} name={text('app.hello.close')} onClick={close} />
    </div>
  );
}
