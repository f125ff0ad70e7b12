import { useSyncExternalStore } from 'react';

/** Whether a media query holds now. */
export function useMedia(query: string): boolean {
  return useSyncExternalStore(
    (changed) => {
      const list = matchMedia(query);
      list.addEventListener('change', changed);
      return () => list.removeEventListener('change', changed);
    },
    () => matchMedia(query).matches,
  );
}

/** The layout of one column, in which drawer and inspector are tabs of one panel. */
export const PHONE = '(max-width: 719px)';

/** The finger is the pointer: there is no edge to aim at, and nothing to click twice. */
export const TOUCH = '(pointer: coarse)';
