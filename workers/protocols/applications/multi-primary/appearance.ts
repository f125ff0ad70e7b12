import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message } from './state.ts';
import { notes } from './notes.ts';

/** The databases are stacked, each showing its own copy of the cart. */
export const multiPrimaryAppearance: ProtocolAppearance<Message> = {
  title: { en: 'Multi-primary replication', zh: '多主复制' },
  nodes: {
    shopper: {
      name: 'multi-primary.node.client',
      outline: 'circle',
      column: 0,
      end: true,
      setting: 'clients',
      offersWork: true,
    },
    primary: { name: 'multi-primary.node.server', outline: 'frame', column: 1, setting: 'servers' },
  },
  members: () => ({ kinds: { primary: 'restart' }, cluster: 'primary', lists: { servers: {} } }),
  glyphs: {
    Get: { shape: 'circle', hue: 'slate' },
    Found: { shape: 'circle', hue: 'slate', hollow: true },
    Put: { shape: 'diamond', hue: 'slate' },
    Add: { shape: 'diamond', hue: 'slate' },
    Remove: { shape: 'diamond', hue: 'orange' },
    Saved: { shape: 'diamond', hue: 'slate', hollow: true },
    Replicate: { shape: 'square', hue: 'blue', line: 'solid' },
    Compare: { shape: 'dot', hue: 'blue', hollow: true },
  },
  detail: (message) =>
    message.kind === 'Replicate' ? `[${message.clock.map(({ node, count }) => `${node} ${count}`).join(', ')}]` : '',
  versionsIn: () => [],
  remembers: true,
  requestText: () => 'write',
  notes,
};
