import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message } from './state.ts';

const reconciled = ['node', 'from', 'known', 'new', 'ahead'];

/** Databases show the cart as each of them has it, one below the other. */
export const multiPrimaryAppearance: ProtocolAppearance<Message> = {
  title: { en: 'Multi-primary replication', zh: '多主复制' },
  nodes: {
    shopper: { name: 'multi-primary.node.client', outline: 'circle', column: 0, end: true, setting: 'clients' },
    primary: { name: 'multi-primary.node.server', outline: 'frame', column: 1, setting: 'servers' },
  },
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
  versionsIn: () => [],
  remembers: true,
  notes: {
    'multi-primary.ask': { weight: 42, slots: ['node', 'to', 'number', 'item', 'items'], forms: { remove: [] } },
    'multi-primary.write': { weight: 52, slots: ['node', 'client', 'number', 'count', 'items', 'ahead'] },
    'multi-primary.too-old': { weight: 86, slots: ['node', 'client', 'number', 'count', 'by', 'behind', 'ahead'] },
    'multi-primary.done': { weight: 60, slots: ['node', 'from', 'number', 'item', 'took'], forms: { remove: [] } },
    'multi-primary.take': { weight: 50, slots: reconciled },
    'multi-primary.conflict': {
      weight: 92,
      slots: [...reconciled, 'by', 'versions', 'items', 'gone'],
      forms: { siblings: [], set: [] },
    },
    'multi-primary.reached': { weight: 36, slots: ['node', 'from', 'count', 'ahead'] },
    'multi-primary.unite': { weight: 84, slots: ['node', 'from', 'versions', 'items'] },
    'multi-primary.give-up': { weight: 78, slots: ['node', 'server', 'to', 'number', 'waited'] },
  },
};
