import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message } from './state.ts';
import { notes } from './notes.ts';

/** How the page draws nodes and requests. */
export const balanceAppearance: ProtocolAppearance<Message> = {
  requestText: () => 'request',
  nodes: {
    client: { name: 'balance.node.client', outline: 'circle', column: 0, end: true, offersWork: true },
    balancer: { name: 'balance.node.balancer', outline: 'diamond', column: 1, setting: 'balancers' },
    server: { name: 'balance.node.server', outline: 'box', column: 2, setting: 'servers', weighted: true },
  },
  members: ({ scaleTarget, requestsMax = 0 }) => ({
    // An autoscaler decides by itself how many servers work.
    kinds: { ...(!scaleTarget && { server: 'live' }), client: 'live' },
    lists: { servers: { weights: 0, speeds: 1, serverLimits: requestsMax, maxFails: null, failTimeout: null } },
  }),
  glyphs: {
    Request: { shape: 'circle', hue: 'blue' },
    Response: { shape: 'circle', hue: 'teal', hollow: true },
    HealthCheck: { shape: 'dot', hue: 'slate' },
    HealthReply: { shape: 'dot', hue: 'slate', hollow: true },
    Reset: { shape: 'dot', hue: 'orange' },
  },
  marks(message) {
    if (message.kind === 'Response') return message.status === 200 ? {} : { refused: true };
    return message.kind === 'Request' && message.attempt > 1 ? { attempt: message.attempt } : {};
  },
  hasPolicy: true,
  asksOnAnswers: ({ loop }) => loop === 'closed',
  times: [
    'attemptTimeout',
    'backOff',
    'connectTimeout',
    'healthTimeout',
    'queueTimeout',
    'retryTime',
    'healthInterval',
    'ejectTime',
    'slowStart',
    'warmUp',
    'scaleInterval',
    'scaleDownWindow',
    'bootTime',
    'think',
    'serviceMean',
    'timeout',
  ],
  pseudocode: true,
  notes,
};
