import { merged, type TextModule } from './merged.ts';

/** What can be wrong with what somebody gave us, and what charts and dialogs say that are not on the first screen. */
export const remainingTexts = merged(
  Object.values(
    import.meta.glob<TextModule>(['/workers/{io/text,core/kernel}/text.en.ts', '/src/**/text.en.ts'], { eager: true }),
  ),
);
