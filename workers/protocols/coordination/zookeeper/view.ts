import type { MessageGlyph, MessageMarks, ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message, Request } from './state.ts';
import { notes } from './notes.ts';

const asked = (shape: MessageGlyph['shape'], hue: MessageGlyph['hue']): MessageGlyph => ({ shape, hue });
const answered = (shape: MessageGlyph['shape'], hue: MessageGlyph['hue']): MessageGlyph => ({
  shape,
  hue,
  hollow: true,
});

/** The label of a request and of its answer: the name of the operation. */
function called(message: Message): string {
  if (message.kind === 'Request') return message.operation.type;
  return message.kind === 'Response' ? `${message.to} response` : message.kind;
}

function marks(message: Message): MessageMarks {
  if (message.kind === 'Response') return message.error === 'OK' ? {} : { refused: true };
  if (message.kind === 'Written') return message.accepted ? {} : { refused: true };
  return message.kind === 'PING' || (message.kind === 'Request' && message.operation.type === 'ping')
    ? { small: true }
    : {};
}

const isClient = (glyph: string): boolean => glyph === 'client';

export const zookeeperAppearance: ProtocolAppearance<Message, Request> = {
  spelling: 'ZooKeeper',
  models: 'ZooKeeper 3.8',
  stepsAtNotes: true,
  title: { en: 'ZooKeeper', zh: 'ZooKeeper' },
  nodes: {
    storage: { name: 'zookeeper.node.storage', outline: 'frame', column: 0, setting: 'storage' },
    client: {
      name: 'zookeeper.node.client',
      outline: 'circle',
      column: 1,
      end: true,
      setting: 'clients',
      offersWork: true,
    },
    server: { name: 'zookeeper.node.server', outline: 'frame', column: 2, setting: ['servers', 'observers'] },
  },
  glyphs: {
    create: asked('square', 'blue'),
    'create response': answered('square', 'blue'),
    setData: asked('square', 'blue'),
    'setData response': answered('square', 'blue'),
    delete: asked('diamond', 'blue'),
    'delete response': answered('diamond', 'blue'),
    multi: asked('hexagon', 'blue'),
    'multi response': answered('hexagon', 'blue'),
    exists: asked('circle', 'slate'),
    'exists response': answered('circle', 'slate'),
    getData: asked('circle', 'slate'),
    'getData response': answered('circle', 'slate'),
    getChildren: asked('circle', 'slate'),
    'getChildren response': answered('circle', 'slate'),
    sync: asked('hexagon', 'slate'),
    'sync response': answered('hexagon', 'slate'),
    setWatches: asked('triangle', 'slate'),
    'setWatches response': answered('triangle', 'slate'),
    ping: asked('dot', 'slate'),
    'ping response': answered('dot', 'slate'),
    closeSession: asked('diamond', 'slate'),
    'closeSession response': answered('diamond', 'slate'),
    WatcherEvent: asked('triangle', 'violet'),
    ConnectRequest: asked('diamond', 'teal'),
    ConnectResponse: answered('diamond', 'teal'),
    Write: asked('square', 'violet'),
    Written: answered('square', 'violet'),
    Notification: asked('triangle', 'orange'),
    FOLLOWERINFO: asked('diamond', 'orange'),
    OBSERVERINFO: asked('diamond', 'orange'),
    LEADERINFO: answered('diamond', 'orange'),
    ACKEPOCH: asked('diamond', 'orange'),
    DIFF: asked('hexagon', 'teal'),
    TRUNC: asked('hexagon', 'teal'),
    SNAP: asked('hexagon', 'teal'),
    NEWLEADER: asked('hexagon', 'teal'),
    UPTODATE: asked('hexagon', 'teal'),
    REQUEST: asked('circle', 'blue'),
    PROPOSAL: asked('square', 'blue'),
    ACK: answered('square', 'blue'),
    COMMIT: asked('diamond', 'blue'),
    INFORM: asked('diamond', 'blue'),
    SYNC: answered('hexagon', 'slate'),
    PING: asked('dot', 'slate'),
    REVALIDATE: asked('diamond', 'slate'),
  },
  seenThrough: true,
  drawsTickets: ({ recipe }) => recipe === 'lock' || recipe === 'leader',
  called,
  detail: (message) => (message.kind === 'Write' ? `(token ${message.token})` : ''),
  marks,
  versionsIn: () => [],
  roles: {
    leader: { look: 'solid', hue: 'blue', leads: true },
    looking: { look: 'dashed', hue: 'orange' },
    follower: { look: 'open', hue: 'slate' },
    observing: { look: 'open', hue: 'slate' },
    'has-lock': { look: 'solid', hue: 'blue' },
    'assumes-lock': { look: 'dashed', hue: 'blue' },
    elected: { look: 'solid', hue: 'blue' },
    'assumes-lead': { look: 'dashed', hue: 'blue' },
    paused: { look: 'dashed', hue: 'blue' },
    unconnected: { look: 'dashed', hue: 'slate' },
  },
  asks: [
    {
      id: 'pause-program',
      fields: [],
      offered: ({ glyph, numbers }) => isClient(glyph) && numbers['paused'] === 0,
      request: () => ({ kind: 'pause', time: 15_000_000_000 }),
    },
    {
      id: 'end-session',
      fields: [],
      offered: ({ glyph, numbers }) => isClient(glyph) && numbers['connected'] === 1,
      request: () => ({ kind: 'closeSession' }),
    },
    {
      id: 'create-node',
      fields: [
        { name: 'path', kind: 'text' },
        { name: 'content', kind: 'text' },
      ],
      offered: ({ glyph, numbers }) => isClient(glyph) && numbers['connected'] === 1,
      request: ({ path = '', content = '' }) => ({ kind: 'create', path: path || '/note', data: content }),
    },
    {
      id: 'read-node',
      fields: [{ name: 'path', kind: 'text' }],
      offered: ({ glyph, numbers }) => isClient(glyph) && numbers['connected'] === 1,
      request: ({ path = '' }) => ({ kind: 'getData', path: path || '/note' }),
    },
  ],
  requestText: (request) => ('path' in request && request.path ? `${request.kind} ${request.path}` : request.kind),
  remembers: true,
  notes,
};
