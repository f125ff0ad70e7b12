import type { MessageGlyph, MessageMarks, ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message, Request } from './state.ts';
import { notes } from './notes.ts';

const requestGlyph = (shape: MessageGlyph['shape'], hue: MessageGlyph['hue']): MessageGlyph => ({ shape, hue });
const responseGlyph = (shape: MessageGlyph['shape'], hue: MessageGlyph['hue']): MessageGlyph => ({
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
  members: () => ({ kinds: { server: 'restart' }, cluster: 'server', lists: { servers: {}, observers: {} } }),
  glyphs: {
    create: requestGlyph('square', 'blue'),
    'create response': responseGlyph('square', 'blue'),
    setData: requestGlyph('square', 'blue'),
    'setData response': responseGlyph('square', 'blue'),
    delete: requestGlyph('diamond', 'blue'),
    'delete response': responseGlyph('diamond', 'blue'),
    multi: requestGlyph('hexagon', 'blue'),
    'multi response': responseGlyph('hexagon', 'blue'),
    exists: requestGlyph('circle', 'slate'),
    'exists response': responseGlyph('circle', 'slate'),
    getData: requestGlyph('circle', 'slate'),
    'getData response': responseGlyph('circle', 'slate'),
    getChildren: requestGlyph('circle', 'slate'),
    'getChildren response': responseGlyph('circle', 'slate'),
    sync: requestGlyph('hexagon', 'slate'),
    'sync response': responseGlyph('hexagon', 'slate'),
    setWatches: requestGlyph('triangle', 'slate'),
    'setWatches response': responseGlyph('triangle', 'slate'),
    ping: requestGlyph('dot', 'slate'),
    'ping response': responseGlyph('dot', 'slate'),
    closeSession: requestGlyph('diamond', 'slate'),
    'closeSession response': responseGlyph('diamond', 'slate'),
    WatcherEvent: requestGlyph('triangle', 'violet'),
    ConnectRequest: requestGlyph('diamond', 'teal'),
    ConnectResponse: responseGlyph('diamond', 'teal'),
    Write: requestGlyph('square', 'violet'),
    Written: responseGlyph('square', 'violet'),
    Notification: requestGlyph('triangle', 'orange'),
    FOLLOWERINFO: requestGlyph('diamond', 'orange'),
    OBSERVERINFO: requestGlyph('diamond', 'orange'),
    LEADERINFO: responseGlyph('diamond', 'orange'),
    ACKEPOCH: requestGlyph('diamond', 'orange'),
    DIFF: requestGlyph('hexagon', 'teal'),
    TRUNC: requestGlyph('hexagon', 'teal'),
    SNAP: requestGlyph('hexagon', 'teal'),
    NEWLEADER: requestGlyph('hexagon', 'teal'),
    UPTODATE: requestGlyph('hexagon', 'teal'),
    REQUEST: requestGlyph('circle', 'blue'),
    PROPOSAL: requestGlyph('square', 'blue'),
    ACK: responseGlyph('square', 'blue'),
    COMMIT: requestGlyph('diamond', 'blue'),
    INFORM: requestGlyph('diamond', 'blue'),
    SYNC: responseGlyph('hexagon', 'slate'),
    PING: requestGlyph('dot', 'slate'),
    REVALIDATE: requestGlyph('diamond', 'slate'),
  },
  seenThrough: true,
  drawsTickets: ({ recipe }) => recipe === 'lock' || recipe === 'leader',
  called,
  detail: (message) => (message.kind === 'Write' ? `(token ${message.token})` : ''),
  marks,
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
