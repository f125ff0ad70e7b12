import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { loadDeferredTexts } from '../../base/i18n/text.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import type { Session } from '../../run/state/types.ts';
import type * as DeferredUi from './deferred-ui.ts';
import { placeholders } from './placeholders.tsx';

const parts = createStore<{ readonly deferredUi: typeof DeferredUi }>(() => ({ deferredUi: placeholders }));

/**
 * The UI around the stage. It loads after the first picture has been drawn; until then placeholders reserve its room.
 */
export function useDeferredUi({ player, store }: Session): typeof DeferredUi {
  const deferredUi = useStore(parts, (state) => state.deferredUi);
  const isThere = deferredUi !== placeholders;
  useEffect(() => {
    if (isThere) return undefined;
    const load = async (): Promise<void> => {
      const [loaded] = await Promise.all([importWithRetry(() => import('./deferred-ui.ts')), loadDeferredTexts()]);
      parts.setState({ deferredUi: loaded });
    };
    // The stage's listener runs first, so the frame has been drawn when this task ends.
    let stop = (): void => {};
    const pictured = (): void => {
      stop();
      setTimeout(load);
    };
    // A lesson does not wait for a frame, since its player seeks to the first picture.
    if (player.frame() || store.getState().lesson) pictured();
    else stop = player.onFrame(pictured);
    return () => stop();
  }, [isThere, player, store]);
  useEarlyKeys(isThere);
  return deferredUi;
}

/** Replays the keys that were pressed before their listeners were attached. */
function useEarlyKeys(isListening: boolean): void {
  const early = useRef<readonly KeyboardEvent[]>([]);
  useEffect(() => {
    for (const press of early.current) press.target?.dispatchEvent(new KeyboardEvent(press.type, press));
    early.current = [];
    if (isListening) return undefined;
    const keep = (press: KeyboardEvent): void => void (early.current = [...early.current, press]);
    addEventListener('keydown', keep);
    return () => removeEventListener('keydown', keep);
  }, [isListening]);
}
