import { merged, type TextModule } from './merged.ts';

/** What is said around the first picture. */
export const deferredUiTexts = merged(
  Object.values(
    import.meta.glob<TextModule>(
      '/src/{run/actions,app/shell/bar,app/gallery,stage/input,panels/{caption,controls,inspector,timeline}}/text.en.ts',
      { eager: true },
    ),
  ),
);
