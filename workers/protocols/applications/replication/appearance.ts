import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message, Request } from './state.ts';
import { notes } from './notes.ts';

export const replicationAppearance: ProtocolAppearance<Message> = {
  title: { en: 'Database replication', zh: '数据库复制' },
  nodes: {
    database: { name: 'replication.node.database', outline: 'disc', setting: 'servers' },
    monitor: { name: 'replication.node.monitor', outline: 'tag', setting: 'monitor', end: true },
    client: { name: 'replication.node.client', outline: 'circle', setting: 'clients', end: true, offersWork: true },
  },
  members: () => ({ kinds: { database: 'restart' }, cluster: 'database', lists: { servers: {} } }),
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
    Resign: { shape: 'triangle', hue: 'orange', hollow: true },
    Promote: { shape: 'triangle', hue: 'orange', line: 'solid' },
  },
  detail: (message) =>
    message.kind === 'Log'
      ? message.entries.map(({ number }) => number).join(', ')
      : 'number' in message
        ? String(message.number)
        : '',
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
  requestText: (request) => (request as Request).kind,
  notes,
};
