import { useSyncExternalStore } from 'react';
import { PHONE, useMedia } from '../../base/ui/useMedia.ts';

/** The least size at which the screen is laid out (px). At 1280 × 720 a label of 11 px comes to 20 px. */
const LEAST = { width: 704, height: 396 };

function subscribe(changed: () => void): () => void {
  addEventListener('resize', changed);
  return () => removeEventListener('resize', changed);
}

/** The size at which the screen is laid out, and the scale at which it then fills the window. Nothing shrinks. */
export function useScaledSize(): { scale: number; width: number; height: number } {
  const width = useSyncExternalStore(subscribe, () => innerWidth);
  const height = useSyncExternalStore(subscribe, () => innerHeight);
  const scale = useMedia(PHONE) ? 1 : Math.max(1, Math.min(width / LEAST.width, height / LEAST.height));
  return { scale, width: width / scale, height: height / scale };
}
