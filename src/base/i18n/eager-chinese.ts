import { merged, type Texts } from './merged.ts';

const files = import.meta.glob<Texts>('/src/**/eager-text.zh.ts', { eager: true, import: 'texts' });

/** The Chinese texts of the first picture. */
export const eagerTexts = merged(Object.values(files));

/** The list of these files would add a kilobyte to the first script of every reader. */
export const protocolFiles = import.meta.glob<{ readonly texts: Texts }>('/workers/protocols/**/text.zh.ts');
