import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import { nodes } from '../nodes.ts';
import type { Message } from './state.ts';
import { notes } from './notes.ts';

export const probeAppearance: ProtocolAppearance<Message> = {
  workload: true,
  nodes,
  members: () => ({ kinds: { router: 'by-itself' } }),
  glyphs: { Probe: { shape: 'square', hue: 'blue' } },
  versionsIn: () => [],
  notes,
};
