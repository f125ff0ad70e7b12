import { appearanceOf } from '../protocols/appearance.ts';
import { capital } from './format.ts';

/** How a protocol of a run is written where people read it. */
export function protocolName(name: string): string {
  return appearanceOf(name)?.spelling ?? capital(name);
}
