/** What the page shows of a server, a program and the storage. */
import { tableForEach, tableGet, tableKeys, tableValues, tableEntries } from '../../../core/util/table.ts';
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import { fieldsPanel, type Panel } from '../../../core/model/presentation/panel.ts';
import type { Queue, Ticket, Tickets, ProcessView } from '../../../core/model/presentation/process-view.ts';
import { lastOf } from './disk.ts';
import { inOrder, numberOf, ownerOf } from './clients/recipes.ts';
import { secondsOf } from './sessions.ts';
import type { ClientState, Message, ServerState, State, StorageState, Request } from './state.ts';
import { nameOf, systemPaths } from './tree.ts';
import { zookeeperAppearance } from './appearance.ts';
import { zxidText } from './zxid.ts';
import { tablePanel, column, numberColumn, nodeColumn, codeColumn } from '../../shared/tables.ts';

/** The maximum number of rows of a list in the inspector. */
const ROWS_MAX = 40;
const CELLS_MAX = 12;
const QUEUES_MAX = 2;
/** With more, the cells of the storage are too narrow for their tokens on a phone. */
const WRITES_SHOWN = 3;

const ticketOf = (path: string): Ticket => ({ owner: ownerOf(path), name: nameOf(path), number: numberOf(path) });

/** Ephemeral nodes are drawn as a queue. The lowest number, at the right, holds the lock. */
function linesOf({ database }: ServerState): readonly Queue[] {
  const lines: Queue[] = [];
  tableForEach(database.nodes, ({ children, data }, path) => {
    const waiting = inOrder(children);
    if (waiting.length > 0) {
      const cells = waiting.slice(0, CELLS_MAX).map((name, at) => ({
        text: `${ownerOf(name)} ${numberOf(name)}`,
        state: at === 0 ? ('works' as const) : ('waits' as const),
      }));
      lines.push({ name: path, cells: cells.toReversed(), length: waiting.length });
    } else if (data !== '') lines.push({ name: path, cells: [{ text: data, state: 'works' }], length: 1 });
  });
  return lines.slice(0, QUEUES_MAX);
}

/** The first lock queue that has waiters, or an empty one. */
function ticketsOf({ database: { nodes }, delivered }: ServerState): Tickets {
  const lineAt = (path: string): readonly string[] => inOrder(tableGet(nodes, path)!.children);
  const path = tableKeys(nodes).find((each) => lineAt(each).length > 0);
  if (path === undefined) return { title: { key: 'zookeeper.says.no-line' }, version: delivered, list: [] };
  return {
    title: { key: 'zookeeper.says.line', args: { path } },
    version: delivered,
    list: lineAt(path).map(ticketOf),
  };
}

const roles = { LEADING: 'leader', FOLLOWING: 'follower', OBSERVING: 'observing', LOOKING: 'looking' } as const;

function projectServer(state: ServerState): ProcessView {
  const { standing, delivered, disk, database, connections, watches } = state;
  const [first = { name: '/', cells: [], length: 0 }, ...others] = linesOf(state);
  return {
    glyph: 'server',
    role: roles[standing],
    queues: [{ ...first, says: { key: `role.${roles[standing]}` } }, ...others],
    tickets: ticketsOf(state),
    numbers: {
      epoch: disk.currentEpoch,
      zxid: delivered,
      logged: lastOf(disk),
      nodes: database.nodes.size,
      sessions: database.sessions.size,
      clients: connections.size,
      watches: watches.data.size + watches.child.size,
    },
  };
}

function clientRole({ phase, work, paused }: ClientState): string | undefined {
  const isOutOfTouch = paused !== null || phase !== 'connected';
  if (work.step === 'holds' && work.leads) return isOutOfTouch ? 'assumes-lead' : 'elected';
  if (work.step === 'holds') return isOutOfTouch ? 'assumes-lock' : 'has-lock';
  if (paused) return 'paused';
  return phase === 'connected' ? undefined : 'unconnected';
}

/** The label of a client's current step, and the owner of the node that it watches. */
function clientActivity({ work, paused }: ClientState): Pick<ProcessView, 'says' | 'watches'> {
  const { step, own, before, watchesOne, value } = work;
  if (step === 'counts') return { says: { key: 'zookeeper.says.counts', args: { value } } };
  if (step === 'holds' && work.leads && !paused) return { says: { key: 'zookeeper.says.leads' } };
  // On a crowded stage a label stands between two clients, so it names its own.
  const node = ownerOf(own);
  if (step === 'holds') {
    return {
      says: { key: paused ? 'zookeeper.says.paused' : 'zookeeper.says.holds', args: { node, token: numberOf(own) } },
    };
  }
  if (step !== 'waits') return {};
  const owner = ownerOf(before);
  return { says: { key: 'zookeeper.says.waits', args: { node, owner } }, ...(watchesOne && { watches: owner }) };
}

function projectClient(state: ClientState): ProcessView {
  const { phase, work, paused, sentAt, heardAt, timeout, lastZxid } = state;
  const { step, own, ahead, watchesOne } = work;
  const role = clientRole(state);
  // Only a request that arrives renews the session, and only an answer shows that it did.
  const renewedAt = Math.min(sentAt, heardAt);
  return {
    glyph: 'client',
    ...(role && { role }),
    ...clientActivity(state),
    ...(own !== '' && { ticket: { ...ticketOf(own), version: lastZxid, watchesAll: step === 'waits' && !watchesOne } }),
    ...(phase === 'connected' && { ring: { from: renewedAt, until: renewedAt + timeout } }),
    numbers: {
      number: numberOf(own),
      ahead,
      paused: paused ? 1 : 0,
      connected: phase === 'connected' ? 1 : 0,
      value: work.value,
      refused: work.refused,
    },
  };
}

function projectStorage({ newest, writes }: StorageState): ProcessView {
  const cells = writes
    .slice(-WRITES_SHOWN)
    .map(({ token, accepted }) => ({ text: String(token), state: accepted ? ('works' as const) : ('over' as const) }));
  const says = { key: 'zookeeper.says.newest', args: { newest: newest < 0 ? '–' : newest } };
  return {
    glyph: 'storage',
    queues: [{ name: '', cells, length: cells.length, says }],
    numbers: { newest },
  };
}

// ── Panels ──

/** Shortens a sequential node's path, which would take two lines, and is listed below its parent anyway: `…/A-…03`. */
function shortPath(path: string): string {
  return path.replace(/^.*\/([^/]*)0{8}(\d\d)$/, '…/$1…$2');
}

function treePanel({ database }: ServerState): Panel {
  const { nodes, sessions } = database;
  const shown = tableEntries(nodes)
    .filter(([path]) => path === '/' || !systemPaths.includes(path))
    .slice(0, ROWS_MAX);
  const hasData = shown.some(([, { data }]) => data !== '');
  return tablePanel('tree', 'zookeeper.panel.tree', shown, [
    codeColumn('zookeeper.column.path', ([path]) => shortPath(path)),
    hasData && column('zookeeper.column.data', ([, { data }]) => data),
    numberColumn('zookeeper.column.version', ([, { version }]) => version),
    column('zookeeper.column.owner', ([, { owner }]) => {
      if (owner === null) return '–';
      const client = tableGet(sessions, owner)?.client;
      return client ? { value: client, node: client } : '?';
    }),
    codeColumn('zookeeper.column.created', ([, { czxid }]) => zxidText(czxid)),
  ]);
}

function sessionsPanel({ database, reign, connections }: ServerState): Panel {
  const here = tableValues(connections).map(({ session }) => session);
  const rows = tableEntries(database.sessions)
    .slice(0, ROWS_MAX)
    .map(([id, session]) => ({ ...session, id, known: reign && tableGet(reign.sessions, id) }));
  return tablePanel('sessions', 'zookeeper.panel.sessions', rows, [
    nodeColumn('zookeeper.column.client', ({ client }) => client),
    numberColumn('zookeeper.column.timeout', ({ timeout }) => secondsOf(timeout)),
    numberColumn('zookeeper.column.heard', ({ known }) => (known ? secondsOf(known.heardAt) : '–')),
    numberColumn('zookeeper.column.ends', ({ known }) => (known ? secondsOf(known.endsAt) : '–')),
    column('zookeeper.column.here', ({ id }) => (here.includes(id) ? '✓' : '–')),
  ]);
}

function watchesPanel({ watches }: ServerState): Panel {
  const rowsOf = (kind: 'data' | 'child') =>
    tableEntries(watches[kind]).map(([path, names]) => ({ kind, path, names }));
  return tablePanel('watches', 'zookeeper.panel.watches', [...rowsOf('data'), ...rowsOf('child')].slice(0, ROWS_MAX), [
    codeColumn('zookeeper.column.path', ({ path }) => shortPath(path)),
    column('zookeeper.column.watches', ({ kind }) => (kind === 'data' ? 'node' : 'children')),
    column('zookeeper.column.watchers', ({ names }) => names.map((name) => name.split(' ')[0]).join(', ')),
  ]);
}

function zabPanel({ disk, delivered, standing, vote }: ServerState): Panel {
  return {
    kind: 'fields',
    id: 'zab',
    title: { key: 'zookeeper.panel.zab' },
    aside: { key: `role.${roles[standing]}` },
    fields: [
      { name: 'acceptedEpoch', value: String(disk.acceptedEpoch) },
      { name: 'currentEpoch', value: String(disk.currentEpoch) },
      { name: 'lastLoggedZxid', value: zxidText(lastOf(disk)) },
      { name: 'lastCommitted', value: zxidText(delivered) },
      { name: 'vote', value: `${vote.leader || '–'} (${vote.epoch}, ${zxidText(vote.zxid)})` },
    ],
  };
}

/** The client's place in the lock's queue, as far as it knows. */
function lockPanel({ work: { step, own, before } }: ClientState): Panel {
  return fieldsPanel('lock', 'zookeeper.panel.lock', [
    { name: 'zookeeper.field.own', value: shortPath(own) },
    { name: 'zookeeper.field.token', value: String(numberOf(own)) },
    ...(step === 'waits' ? [{ name: 'zookeeper.field.before', value: shortPath(before) }] : []),
  ]);
}

function programPanel({ server, phase, session, lastZxid, heardAt, sentAt, timeout }: ClientState): Panel {
  return fieldsPanel('program', 'zookeeper.panel.program', [
    { name: 'server', value: phase === 'connected' ? server : '–' },
    { name: 'sessionId', value: `0x${session}` },
    { name: 'sessionTimeout', value: `${secondsOf(timeout)} s` },
    { name: 'lastSend', value: `${secondsOf(sentAt)} s` },
    { name: 'lastHeard', value: `${secondsOf(heardAt)} s` },
    { name: 'lastZxid', value: zxidText(lastZxid) },
  ]);
}

function storagePanel({ writes }: StorageState): Panel {
  return tablePanel('writes', 'zookeeper.panel.writes', writes.toReversed(), [
    nodeColumn('zookeeper.column.client', ({ client }) => client),
    numberColumn('zookeeper.column.token', ({ token, accepted }) =>
      accepted ? token : { value: token, style: 'was' },
    ),
    column('zookeeper.column.accepted', ({ accepted }) => (accepted ? '✓' : '–')),
  ]);
}

export const zookeeperPresenter: Presenter<State, Message, Request> = {
  ...zookeeperAppearance,
  project(state) {
    if (state.role === 'server') return projectServer(state);
    return state.role === 'client' ? projectClient(state) : projectStorage(state);
  },
  panels(state) {
    if (state.role === 'storage') return [storagePanel(state)];
    if (state.role === 'client') return [...(state.work.own === '' ? [] : [lockPanel(state)]), programPanel(state)];
    return [
      treePanel(state),
      sessionsPanel(state),
      ...(state.watches.data.size + state.watches.child.size > 0 ? [watchesPanel(state)] : []),
      zabPanel(state),
    ];
  },
};
