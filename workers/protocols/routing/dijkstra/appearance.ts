import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import { nodes } from '../nodes.ts';
import { notes } from './notes.ts';

/** How the page draws the search. */
export const dijkstraAppearance: ProtocolAppearance<never> = {
  title: { en: 'Dijkstra', zh: 'Dijkstra 算法' },
  nodes,
  costs: true,
  members: () => ({ kinds: { router: 'by-itself' } }),
  glyphs: {},
  pseudocode: true,
  notes,
};
