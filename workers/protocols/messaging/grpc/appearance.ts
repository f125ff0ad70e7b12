import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message } from './state.ts';
import { notes } from './notes.ts';

export const grpcAppearance: ProtocolAppearance<Message> = {
  spelling: 'gRPC',
  nodes: { disc: { name: 'grpc.node.program', outline: 'disc' } },
  roles: { caller: { look: 'open', hue: 'slate' }, callee: { look: 'open', hue: 'slate' } },
  glyphs: {
    HEADERS: { shape: 'diamond', hue: 'orange' },
    SETTINGS: { shape: 'dot', hue: 'slate' },
    DATA: { shape: 'square', hue: 'blue', hollow: true },
    WINDOW_UPDATE: { shape: 'triangle', hue: 'teal' },
    TRAILERS: { shape: 'hexagon', hue: 'violet' },
    RST_STREAM: { shape: 'triangle', hue: 'orange' },
  },
  notes,
};
