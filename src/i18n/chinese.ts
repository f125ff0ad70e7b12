import { merged, type TextModule } from './merged.ts';

/** All that the page says, in Chinese. */
export const chinese = merged(
  Object.values(
    import.meta.glob<TextModule>(
      [
        './zh.ts',
        '../**/text.zh.ts',
        '../../workers/protocols/**/text.zh.ts',
        '../../workers/{formats,kernel,checks}/text.zh.ts',
      ],
      { eager: true },
    ),
  ),
);
