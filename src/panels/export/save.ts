import { currentLanguage } from '../../base/i18n/text.ts';
import { download } from '../../base/ui/download.ts';
import type { Session } from '../../run/state/types.ts';
import { dotsOf, pictureOf } from './picture.ts';

/** Saves the visible run as an image, with its title and the current caption. */
export async function save({ store, player }: Session, as: 'svg' | 'png'): Promise<void> {
  const { id, text } = store.getState().info.scenario;
  const { event, time } = player.playhead;
  const said = document.querySelector('.caption .say p')?.textContent ?? '';
  const picture = pictureOf(text[currentLanguage()].title, `${(time / 1e9).toFixed(4)} s · ${said}`);
  const content = as === 'png' ? await dotsOf(picture) : new Blob([picture.text], { type: 'image/svg+xml' });
  download(content, `${id}-${Math.max(0, event)}.${as}`);
}
