import { layersOf } from '../../../workers/core/model/presentation/layers.ts';
import type { SessionState } from './types.ts';

export function haveSameLayers(one: SessionState, other: SessionState): boolean {
  return layersOf(one.info.scenario).join() === layersOf(other.info.scenario).join();
}

/**
 * Validates the hidden layers that a link or a file lists: unknown names are dropped, and at least one layer stays
 * visible.
 */
export function hiddenAmong(
  { scenario }: Pick<SessionState['info'], 'scenario'>,
  named: readonly string[],
): readonly string[] {
  const all = layersOf(scenario);
  const hidden = all.filter((layer) => named.includes(layer));
  return hidden.length < all.length ? hidden : [];
}
