import { merged, type Texts } from './merged.ts';

const files = import.meta.glob<Texts>(
  ['/src/**/text.en.ts', '/workers/**/text.en.ts', '!/workers/{protocols,dev}/**', '!/workers/**/report/**'],
  { eager: true, import: 'texts' },
);

/** The English texts that load neither with the first picture nor with a protocol. */
export const deferredTexts = merged(Object.values(files));
