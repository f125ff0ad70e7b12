import { layersOf } from '../../../workers/core/model/presentation/layers.ts';
import type { SessionState } from './types.ts';

export function haveSameLayers(one: SessionState, other: SessionState): boolean {
  return layersOf(one.info.scenario).join() === layersOf(other.info.scenario).join();
}
