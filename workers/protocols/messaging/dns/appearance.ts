import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message } from './state.ts';
import { notes } from './notes.ts';

export const dnsAppearance: ProtocolAppearance<Message> = {
  spelling: 'DNS',
  nodes: { disc: { name: 'dns.node.host', outline: 'disc' } },
  glyphs: { Query: { shape: 'circle', hue: 'violet' }, Response: { shape: 'circle', hue: 'violet', hollow: true } },
  notes,
};
