import { merged, type TextModule } from './merged.ts';

/** All that the page says, in Chinese. */
export const chinese = merged(
  Object.values(
    import.meta.glob<TextModule>(
      [
        './zh.ts',
        '/src/**/text.zh.ts',
        '/workers/protocols/**/text.zh.ts',
        '/workers/{io/text,core/kernel}/text.zh.ts',
      ],
      { eager: true },
    ),
  ),
);
