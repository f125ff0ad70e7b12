import { formatCount } from '../../base/i18n/format.ts';
import type { useText } from '../../base/i18n/text.ts';

/** Where a run was left. Before the first step the playhead is -1, which is no step. */
export function stepText(playhead: number, text: ReturnType<typeof useText>): string {
  return playhead < 0 ? text('gallery.at-start') : text('gallery.at-step', { step: formatCount(playhead) });
}
