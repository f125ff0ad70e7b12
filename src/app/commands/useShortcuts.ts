import { useEffect, useEffectEvent, useRef } from 'react';
import { preferences } from '../../base/preferences/preferences.ts';
import type { CommandActions } from './commands.ts';
import { shortcutOf } from './shortcuts.ts';

/** Listens to the playback shortcuts while a run is on the page. */
export function useShortcuts(actions: CommandActions): void {
  const clicked = useRef(false);
  /** Space acts on its release, unless it was held for a drag that pans. */
  const onRelease = useRef<(() => void) | null>(null);
  const listen = useEffectEvent((press: KeyboardEvent): void => {
    if (press.key === 'Tab') clicked.current = false;
    if (press.defaultPrevented) return;
    const execute = shortcutOf(
      press,
      { singleKeys: preferences.getState().singleKeys, clicked: clicked.current },
      actions,
    );
    if (!execute) return;
    press.preventDefault();
    // A replayed key press has no release.
    if (press.key !== ' ' || !press.isTrusted) execute();
    else if (!press.repeat) onRelease.current = execute;
  });
  useEffect(() => {
    const listening = new AbortController();
    const { signal } = listening;
    window.addEventListener('keydown', (press) => listen(press), { signal });
    const release = (event: KeyboardEvent): void => {
      if (event.key !== ' ' || !onRelease.current) return;
      // Firefox clicks a button on the release of Space, even if the key press was cancelled.
      event.preventDefault();
      onRelease.current();
      onRelease.current = null;
    };
    const point = (): void => {
      clicked.current = true;
      onRelease.current = null;
    };
    window.addEventListener('keyup', release, { signal });
    window.addEventListener('pointerdown', point, { signal, capture: true });
    return () => listening.abort();
  }, []);
}
