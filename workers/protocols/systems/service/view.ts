import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import { balanceAppearance } from '../../balancing/balance/view.ts';
import type { Message } from './state.ts';

const failures = { timeout: [], overload: [], 'rate-limit': [], error: [], connection: [], breaker: [] };
const ended = ['node', 'trace', 'took'];

export const serviceAppearance: ProtocolAppearance<Message> = {
  title: { en: 'Services', zh: '服务' },
  nodes: {
    clients: { name: 'service.node.clients', outline: 'circle', column: 0, end: true, setting: 'clients' },
    balancer: { name: 'balance.node.balancer', outline: 'diamond', column: 1, end: true, setting: 'balancers' },
    service: { name: 'service.node.service', outline: 'frame', column: 2, end: true },
    cache: { name: 'service.node.cache', outline: 'frame', column: 3, end: true, setting: 'caches' },
    database: { name: 'service.node.database', outline: 'frame', column: 4, end: true, setting: 'databases' },
  },
  glyphs: {
    ...balanceAppearance.glyphs,
    Release: { shape: 'dot', hue: 'blue' },
    Reset: { shape: 'dot', hue: 'orange' },
  },
  seenThrough: true,
  stepsAtNotes: true,
  opensAtCharts: true,
  versionsIn: () => [],
  marks: (message) => (message.kind === 'Response' && message.status !== 200 ? { refused: true } : {}),
  times: [
    'work',
    'timeout',
    'backOff',
    'breakerTime',
    'ttl',
    'attemptTimeout',
    'healthInterval',
    'ejectTime',
    'slowStart',
  ],
  notes: {
    ...balanceAppearance.notes,
    'service.request': {
      weight: 50,
      slots: ['node', 'part', 'trace', 'key'],
      about: ['trace'],
      forms: { publishes: [] },
    },
    'service.call': {
      weight: 45,
      slots: ['node', 'to', 'part', 'trace', 'span', 'parent', 'attempt'],
      forms: { again: [] },
    },
    'service.return': { weight: 36, slots: [...ended, 'part', 'span'], forms: failures },
    'service.late': { weight: 34, slots: ['node'] },
    'service.queue': { weight: 46, slots: ['node', 'trace', 'waiting'] },
    'service.work': { weight: 44, slots: ['node', 'part', 'trace', 'parent', 'waited', 'takes'] },
    'service.cache': {
      weight: 54,
      slots: ['node', 'trace', 'key', 'hits', 'misses'],
      forms: { hit: [], miss: [], joined: [] },
    },
    'service.answer': { weight: 48, slots: ended },
    'service.refuse': { weight: 70, slots: ended, forms: failures },
    'service.skip': { weight: 71, slots: ended },
    'service.done': { weight: 58, slots: [...ended, 'part'], about: ['trace'] },
    'service.fail': { weight: 74, slots: [...ended, 'part'], about: ['trace'], forms: failures },
    'service.retry': { weight: 67, slots: ['node', 'part', 'attempt', 'attempts', 'delay'] },
    'service.budget': { weight: 75, slots: ['node', 'part', 'retries', 'allowed'] },
    'service.breaker-opens': { weight: 84, slots: ['node', 'part', 'failures', 'time'] },
    'service.breaker-closes': { weight: 82, slots: ['node', 'part'] },
    'service.breaker-refuses': { weight: 60, slots: ['node', 'part', 'trace'] },
    'connection.send': { weight: 62, slots: ['node', 'peer', 'messages'], forms: { waited: [], gap: [], timeout: [] } },
    'connection.arrive': { weight: 33, slots: ['node', 'peer'], forms: { early: [], duplicate: [], stale: [] } },
    'connection.reset': { weight: 77, slots: ['node', 'peer'] },
    'service.load': { weight: 5, slots: ['node', 'part', 'percent', 'waiting'] },
  },
};
