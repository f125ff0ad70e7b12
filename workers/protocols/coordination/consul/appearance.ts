import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message, Request } from './state.ts';
import { notes } from './notes.ts';

/** The name of the Consul RPC that a message stands for. */
function called(message: Message): string {
  switch (message.kind) {
    case 'Write':
      return {
        register: 'Catalog.Register',
        member: 'Catalog.Register',
        session: 'Session.Apply',
        'end-session': 'Session.Apply',
        acquire: 'KVS.Apply',
        release: 'KVS.Apply',
      }[message.command.kind];
    case 'Read':
      return 'Health.ServiceNodes';
    case 'Renew':
      return 'Session.Renew';
    case 'Watch':
      return 'KVS.Get';
    case 'WatchAnswer':
    case 'Answer':
      return 'Answer';
  }
}

export const consulAppearance: ProtocolAppearance<Message, Request> = {
  models: 'Consul 1.7',
  stepsAtNotes: true,
  title: { en: 'Consul', zh: 'Consul 注册中心' },
  nodes: {
    reader: { name: 'consul.node.reader', outline: 'frame', column: 0, setting: 'readers', offersWork: true },
    server: { name: 'consul.node.server', outline: 'frame', column: 1, setting: 'servers' },
    instance: { name: 'consul.node.instance', outline: 'tag', column: 2 },
  },
  called,
  members: () => ({ kinds: { server: 'restart', instance: 'restart' }, cluster: 'server', lists: { servers: {} } }),
  glyphs: {
    'Catalog.Register': { shape: 'diamond', hue: 'teal' },
    'Session.Apply': { shape: 'diamond', hue: 'violet' },
    'Session.Renew': { shape: 'dot', hue: 'violet' },
    'KVS.Apply': { shape: 'hexagon', hue: 'violet' },
    'KVS.Get': { shape: 'triangle', hue: 'violet' },
    'Health.ServiceNodes': { shape: 'triangle', hue: 'orange' },
    Answer: { shape: 'triangle', hue: 'orange', hollow: true },
  },
  marks: (message) => (message.kind === 'Answer' && message.status !== 'OK' ? { refused: true } : {}),
  roles: { unhealthy: { look: 'dashed', hue: 'orange' }, holder: { look: 'solid', hue: 'violet' } },
  asks: [
    {
      id: 'break-program',
      fields: [],
      offered: ({ glyph, role }) => glyph === 'instance' && role !== 'unhealthy',
      request: () => ({ kind: 'fail' }),
    },
    {
      id: 'repair-program',
      fields: [],
      offered: ({ role }) => role === 'unhealthy',
      request: () => ({ kind: 'recover' }),
    },
  ],
  requestText: ({ kind }) => kind,
  notes,
};
