import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message, Request } from './state.ts';

const entry = ['node', 'client', 'number', 'index', 'timeline'];

/** Databases are large and show their logs: shade and number of a cell are the timeline in which it was written. */
export const replicationAppearance: ProtocolAppearance<Message> = {
  title: { en: 'Database replication', zh: '数据库复制' },
  nodes: {
    database: { name: 'replication.node.database', outline: 'disc', setting: 'servers' },
    monitor: { name: 'replication.node.monitor', outline: 'tag', setting: 'monitor', end: true },
    client: { name: 'replication.node.client', outline: 'circle', setting: 'clients', end: true },
  },
  glyphs: {
    Write: { shape: 'diamond', hue: 'slate' },
    Written: { shape: 'diamond', hue: 'slate', hollow: true },
    ReadOnly: { shape: 'diamond', hue: 'slate', hollow: true },
    Read: { shape: 'circle', hue: 'slate' },
    Row: { shape: 'circle', hue: 'slate', hollow: true },
    Log: { shape: 'square', hue: 'blue', line: 'solid' },
    Received: { shape: 'square', hue: 'blue', hollow: true },
    Follow: { shape: 'hexagon', hue: 'teal' },
    Diverged: { shape: 'hexagon', hue: 'teal', hollow: true },
    Check: { shape: 'dot', hue: 'slate' },
    Alive: { shape: 'dot', hue: 'slate', hollow: true },
    Stop: { shape: 'triangle', hue: 'orange', line: 'dashed' },
    Stopped: { shape: 'triangle', hue: 'orange', hollow: true },
    Promote: { shape: 'triangle', hue: 'orange', line: 'solid' },
  },
  versionsIn: () => [],
  opensAtCharts: true,
  marks(message) {
    if (message.kind === 'ReadOnly') return { refused: true };
    if (message.kind !== 'Log') return {};
    return message.entries.length > 0 ? { entries: message.entries.length } : { small: true };
  },
  roles: {
    primary: { look: 'solid', hue: 'blue' },
    replica: { look: 'open', hue: 'slate' },
    diverged: { look: 'dashed', hue: 'orange' },
  },
  asks: [
    {
      id: 'promote',
      fields: [],
      offered: ({ role }) => role === 'replica' || role === 'diverged',
      request: (): Request => ({ kind: 'promote' }),
    },
  ],
  notes: {
    'replication.ask': { weight: 30, slots: ['node', 'to', 'number'] },
    'replication.write': { weight: 52, slots: entry },
    'replication.receive': { weight: 50, slots: ['node', 'from', 'first', 'last', 'count'] },
    'replication.apply': { weight: 34, slots: ['node', 'client', 'number', 'index', 'behind'] },
    'replication.confirm': { weight: 56, slots: [...entry, 'copies', 'need'], forms: { alone: [], sent: [] } },
    'replication.done': { weight: 60, slots: ['node', 'from', 'number', 'took'], forms: { late: ['deadline'] } },
    'replication.fall-back': { weight: 90, slots: ['node', 'timeout', 'waiting'] },
    'replication.wait-again': { weight: 84, slots: ['node', 'from', 'index'] },
    'replication.suspect': { weight: 88, slots: ['node', 'primary', 'missed', 'silence'] },
    'replication.stop': { weight: 70, slots: ['node', 'length', 'timeline'] },
    'replication.stop-again': { weight: 20, slots: ['node'] },
    'replication.choose': {
      weight: 86,
      slots: ['node', 'to', 'length', 'heard', 'servers', 'primary'],
      forms: { first: [] },
    },
    'replication.promote': {
      leads: true,
      weight: 94,
      slots: ['node', 'timeline', 'length', 'heard', 'servers'],
      forms: { hand: [] },
    },
    'replication.follow': { weight: 72, slots: ['node', 'primary', 'timeline', 'was', 'pending'] },
    'replication.step-down': { weight: 92, slots: ['node', 'primary', 'timeline', 'was', 'pending'] },
    'replication.rewind': { weight: 93, slots: ['node', 'primary', 'first', 'last', 'count', 'gone'] },
    'replication.diverged': { weight: 93, slots: ['node', 'primary', 'first', 'last', 'count'] },
    'replication.read-only': { weight: 58, slots: ['node', 'from', 'to', 'number'] },
    'replication.give-up': { weight: 78, slots: ['node', 'server', 'to', 'number', 'waited'] },
    'replication.read-waits': { weight: 62, slots: ['node', 'client', 'after', 'applied'] },
    'replication.fresh': { weight: 54, slots: ['node', 'from', 'number', 'value', 'took', 'own'] },
    'replication.stale': { weight: 82, slots: ['node', 'from', 'number', 'value', 'took', 'own'] },
  },
};
