import type { FamilyViews } from '../../core/model/presentation/stage-view.ts';

export const stageViews: FamilyViews = {
  defaults: {
    patterns: { kind: 'messages' },
    tcp: { kind: 'window' },
    http: { kind: 'activity' },
    grpc: { kind: 'activity' },
    calls: { kind: 'activity' },
    tls: { kind: 'sequence' },
    dns: { kind: 'sequence' },
    quic: { kind: 'sequence' },
    udp: { kind: 'sequence' },
  },
  named: {
    'message-receipt': { kind: 'messages', mark: 2 },
    'message-causal-order': { kind: 'messages', nodes: ['Cid'] },
    'message-delivery': { kind: 'messages', mark: 3 },
    'message-storm': { kind: 'network' },
    'message-end-to-end': { kind: 'activity' },
    'message-wait-or-send': { kind: 'activity' },
    'message-encodings': { kind: 'activity' },
    'message-hello': { kind: 'sequence' },
    'message-post': { kind: 'sequence' },
    'message-phases': { kind: 'sequence' },
    'message-eavesdropper': { kind: 'sequence' },
    'message-chunks': { kind: 'messages', mark: 1 },
    'message-go-away': { kind: 'sequence', nodes: ['T', 'C', 'S'] },
    'message-over-udp': { kind: 'activity', mark: '/file-6' },
    'message-pipelining': { kind: 'activity', mark: '/file-2' },
    'message-flow-control': { kind: 'activity', mark: '/file-1' },
    'message-raft-over-tcp': { kind: 'timeline', id: 'leader' },
  },
};
