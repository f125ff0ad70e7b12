import type { FamilyNodeNames } from '../../../workers/core/model/presentation/node-names.ts';
import { merged, type Texts } from './merged.ts';

const files = import.meta.glob<Texts>('/src/**/eager-text.zh.ts', { eager: true, import: 'texts' });

const families = import.meta.glob<FamilyNodeNames>('/workers/protocols/*/node-names.ts', {
  eager: true,
  import: 'nodeNames',
});
const namesByKey = Object.values(families)
  .flatMap((family) => Object.entries(family))
  .flatMap(([id, names]) => Object.entries(names).map(([label, name]) => [`node-name.${id}.${label}`, name] as const));

/** The Chinese texts of the first picture. */
export const eagerTexts = merged(Object.values(files));

/** They have no English texts, since the labels are English. */
export const nodeNames: Texts = Object.fromEntries(namesByKey);

/** Listed here, since the list of these files would add a kilobyte to every user's first script. */
export const protocolFiles = import.meta.glob<{ readonly texts: Texts }>('/workers/protocols/**/text.zh.ts');
