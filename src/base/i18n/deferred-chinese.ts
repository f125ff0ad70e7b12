import { merged, type Texts } from './merged.ts';

const files = import.meta.glob<Texts>(
  ['/src/**/text.zh.ts', '/workers/**/text.zh.ts', '!/workers/{protocols,dev}/**', '!/workers/**/report/**'],
  { eager: true, import: 'texts' },
);

/** The Chinese texts that load neither with the first picture nor with a protocol. */
export const deferredTexts = merged(Object.values(files));
