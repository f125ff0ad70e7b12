import { merged, type Texts } from './merged.ts';

const files = import.meta.glob<Texts>('/src/**/eager-text.zh.ts', { eager: true, import: 'texts' });

/** The Chinese texts of the first picture. */
export const eagerTexts = merged(Object.values(files));
