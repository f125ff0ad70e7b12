import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message } from './state.ts';
import { notes } from './notes.ts';

/** An observer of the link sees records, but not their content. */
export const tlsAppearance: ProtocolAppearance<Message> = {
  spelling: 'TLS',
  seenThrough: true,
  nodes: { disc: { name: 'tls.node.host', outline: 'disc' } },
  glyphs: {
    ClientHello: { shape: 'diamond', hue: 'violet' },
    ServerHello: { shape: 'diamond', hue: 'violet', hollow: true },
    Finished: { shape: 'diamond', hue: 'slate' },
    Record: { shape: 'square', hue: 'slate' },
    Alert: { shape: 'hexagon', hue: 'orange' },
  },
  line: ({ kind, ...said }) => (kind === 'Alert' && 'alert' in said ? said.alert : ''),
  notes,
};
