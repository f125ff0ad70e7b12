import { merged, type TextModule } from './merged.ts';

/** What is said around the first picture. */
export const soon = merged(
  Object.values(
    import.meta.glob<TextModule>(
      '../{acts,app/bar,caption,controls,gallery,inspector,stage/around,timeline}/text.en.ts',
      { eager: true },
    ),
  ),
);
