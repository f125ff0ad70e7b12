import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import { listIn } from '../../../core/util/json.ts';
import { balanceAppearance } from '../../balancing/balance/appearance.ts';
import type { Message } from './state.ts';
import { notes } from './notes.ts';
import { isServed, outcomeOf } from './outcome.ts';

export const serviceAppearance: ProtocolAppearance<Message> = {
  title: { en: 'Services', zh: '服务' },
  requestText: () => 'request',
  nodes: {
    clients: {
      name: 'service.node.clients',
      outline: 'circle',
      column: 0,
      end: true,
      setting: 'clients',
      offersWork: true,
    },
    balancer: { name: 'balance.node.balancer', outline: 'diamond', column: 1, end: true, setting: 'balancers' },
    service: { name: 'service.node.service', outline: 'frame', column: 2, end: true },
    cache: { name: 'service.node.cache', outline: 'frame', look: 'chip', column: 3, end: true, setting: 'caches' },
    database: {
      name: 'service.node.database',
      outline: 'frame',
      look: 'cylinder',
      column: 4,
      end: true,
      setting: 'databases',
    },
    control: {
      name: 'service.node.control',
      outline: 'frame',
      column: 2,
      end: true,
      isControlPlane: true,
      setting: [],
    },
  },
  members: (config) => ({
    kinds: { service: 'live', balancer: 'restart', cache: 'restart', database: 'restart', client: 'restart' },
    lists: { ...balanceAppearance.members!(config).lists, backups: {}, instances: {}, callers: {} },
    nestedLists: [['calls', 'nodes']],
    // An autoscaler and a rolling update decide by themselves which instances run.
    fixed: config['autoscaling'] || config['standby'] ? listIn(config['instances']) : [],
    spares: listIn(config['standby']),
  }),
  glyphs: {
    ...balanceAppearance.glyphs,
    Probe: { shape: 'dot', hue: 'slate' },
    Report: { shape: 'dot', hue: 'slate' },
    Members: { shape: 'dot', hue: 'slate' },
    OutboxPoll: { shape: 'dot', hue: 'slate' },
    OutboxRows: { shape: 'dot', hue: 'orange' },
    OutboxDelete: { shape: 'dot', hue: 'slate' },
    Release: { shape: 'dot', hue: 'blue' },
  },
  seenThrough: true,
  stepsAtNotes: true,
  opensAtCharts: true,
  versionsIn: () => [],
  marks: (message) => (message.kind === 'Response' && !isServed(outcomeOf(message.status)) ? { refused: true } : {}),
  times: [
    ...balanceAppearance.times!,
    'failTimeout',
    'start',
    'work',
    'breakerTime',
    'hedge',
    'poolTimeout',
    'messageBackOff',
    'deregisterAfter',
    'gracePeriod',
    'restartBackOff',
    'killAfter',
    'readyAfter',
    'ttl',
  ],
  notes: { ...balanceAppearance.notes, ...notes },
};
