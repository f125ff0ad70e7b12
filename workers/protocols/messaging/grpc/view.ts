import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message } from './state.ts';

const about = ['node', 'peer', 'number'];

/** How a call with streams looks. */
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
  versionsIn: () => [],
  notes: {
    'grpc.call': { weight: 90, slots: ['node', 'server', 'path', 'timeout'], forms: { patient: [] } },
    'grpc.begin': { weight: 82, slots: ['node', 'client', 'path', 'window'] },
    'grpc.send': { weight: 64, slots: [...about, 'bytes', 'window'] },
    'grpc.blocked': { weight: 86, slots: [...about, 'waiting'] },
    'grpc.room': { weight: 83, slots: ['node', 'peer', 'increment'] },
    'grpc.got': { weight: 66, slots: [...about, 'bytes', 'waiting'], forms: { part: [] } },
    'grpc.handled': { weight: 70, slots: [...about, 'took', 'waiting'] },
    'grpc.update': { weight: 72, slots: ['node', 'peer', 'increment'] },
    'grpc.finish': { weight: 84, slots: ['node', 'peer', 'status', 'sent'] },
    'grpc.end': { weight: 94, slots: ['node', 'status', 'got', 'took'], forms: { failed: [] } },
    'grpc.stop': {
      weight: 88,
      slots: ['node', 'peer', 'sent', 'unsent'],
      forms: { expired: [], broken: [], ignored: [] },
    },
    'grpc.late': { weight: 50, slots: ['node', 'number'] },
  },
};
