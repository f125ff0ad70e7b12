import { merged, type TextModule } from './merged.ts';
import { soon } from './soon.ts';

/** What can be wrong with what somebody gave us, and what charts and dialogs say that are not on the first screen. */
export const later = {
  ...soon,
  ...merged(
    Object.values(
      import.meta.glob<TextModule>(
        [
          '../../workers/{formats,kernel,checks}/text.en.ts',
          '../{activity,beside,charts,delays,draw,drawer,hash,hearsay,hunt,interventions,logs,open,operations,packets,palette,picture,search,settings,share,spacetime,stories,streams,tracks,why}/text.en.ts',
        ],
        { eager: true },
      ),
    ),
  ),
};
