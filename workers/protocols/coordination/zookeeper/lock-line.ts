/** The line for a lock, as the server with the newest data has it, with the znode that each client watches. */
import { stateless, type WorldView } from '../../../core/model/invariant.ts';
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import type { QueueItem, QueueRow } from '../../../core/model/presentation/diagram.ts';
import type { TextRef } from '../../../core/model/presentation/process-view.ts';
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { maxBy } from '../../../core/util/list.ts';
import { tableGet, tableKeys } from '../../../core/util/table.ts';
import { stateOf } from '../../shared/folds/access.ts';
import { inOrder, numberOf, ownerOf } from './clients/recipes.ts';
import { zookeeper } from './protocol.ts';
import type { ServerState } from './state.ts';
import { childOf } from './tree.ts';

type Server = { readonly node: string; readonly state: ServerState };

/** How long the session of a znode has left, by the leader's count. */
function expiryOf({ node, state }: Server, path: string, time: Nanoseconds, worldView: WorldView): TextRef {
  const session = state.reign && tableGet(state.reign.sessions, String(tableGet(state.database.nodes, path)!.owner));
  if (!session) return { key: state.reign ? 'zookeeper.row.gone' : 'zookeeper.row.silent' };
  const left = Math.max(0, session.endsAt - worldView.ownTime(node, time));
  return { key: 'zookeeper.row.expires', args: { seconds: Math.ceil(left / SECOND) } };
}

function lineOf(server: Server, path: string, time: Nanoseconds, worldView: WorldView): QueueRow {
  const names = inOrder(tableGet(server.state.database.nodes, path)!.children);
  const items = names.map((name, at): QueueItem => {
    const client = stateOf(zookeeper, worldView, ownerOf(name));
    const item = { id: childOf(path, name), node: ownerOf(name), text: `${ownerOf(name)} #${numberOf(name)}` };
    if (client?.role !== 'client') {
      return { ...item, look: 'failed', note: expiryOf(server, item.id, time, worldView) };
    }
    if (at === 0) return { ...item, look: 'solid', note: { key: 'zookeeper.row.holds' } };
    // A watch on all children fires when the holder leaves.
    const watches = tableKeys(client.watches)
      .map((key) => key.slice(key.indexOf(' ') + 1))
      .map((watched) => (watched === path ? childOf(path, names[0]!) : watched));
    return { ...item, look: 'open', note: { key: 'zookeeper.row.watches' }, watches };
  });
  return { title: { key: 'zookeeper.says.line', args: { path } }, hue: 0, items, kept: 'oldest', count: items.length };
}

export const lockLine: ChartFold = {
  ...stateless,
  part: 'diagrams',
  read(_value, time, worldView) {
    const servers = worldView.nodes.flatMap((node) => {
      const state = stateOf(zookeeper, worldView, node);
      return state?.role === 'server' ? [{ node, state }] : [];
    });
    const newest = maxBy(servers, ({ state }) => state.delivered + (state.reign ? 0.5 : 0));
    if (!newest) return {};
    const lines = tableKeys(newest.state.database.nodes).map((path) => lineOf(newest, path, time, worldView));
    const rows = lines.filter(({ count }) => count > 0);
    const empty: QueueRow = { title: { key: 'zookeeper.says.no-line' }, hue: 0, items: [], kept: 'oldest', count: 0 };
    return { diagrams: [{ kind: 'queues', rows: rows.length > 0 ? rows : [empty] }] };
  },
};
