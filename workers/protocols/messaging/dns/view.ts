import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message } from './state.ts';

/** How queries and responses look, and how heavy the notes are. */
export const dnsAppearance: ProtocolAppearance<Message> = {
  spelling: 'DNS',
  nodes: { disc: { name: 'dns.node.host', outline: 'disc' } },
  glyphs: { Query: { shape: 'circle', hue: 'violet' }, Response: { shape: 'circle', hue: 'violet', hollow: true } },
  versionsIn: () => [],
  notes: {
    'dns.ask': { weight: 72, slots: ['node', 'resolver', 'name'], forms: { again: ['attempt', 'attempts', 'waited'] } },
    'dns.recurse': { weight: 66, slots: ['node', 'name', 'takes'] },
    'dns.answer': { weight: 60, slots: ['node', 'to', 'name', 'host'], forms: { none: [] } },
    'dns.found': { weight: 80, slots: ['node', 'name', 'took', 'host'], forms: { none: [] } },
  },
};
