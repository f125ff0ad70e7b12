import { useCallback, useSyncExternalStore } from 'react';
import type { Playhead, Session } from '../../run/state/types.ts';

/** Whether the playhead passes a test. The component renders again only when that changes. */
export function usePlayheadTest({ player }: Session, test: (playhead: Playhead) => boolean): boolean {
  const subscribe = useCallback((changed: () => void) => player.onFrame(changed), [player]);
  return useSyncExternalStore(subscribe, () => test(player.playhead));
}
