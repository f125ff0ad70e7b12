import { merged, type Texts } from './merged.ts';

const files = import.meta.glob<Texts>('/src/**/eager-text.zh.ts', { eager: true, import: 'texts' });

/** The Chinese texts of the first picture. */
export const eagerTexts = merged(Object.values(files));

/** Listed here, since the list of these files would add a kilobyte to every user's first script. */
export const protocolFiles = import.meta.glob<{ readonly texts: Texts }>('/workers/protocols/**/text.zh.ts');
