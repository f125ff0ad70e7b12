import { tableForEach, tableGet, tableKeys, tableEntries, type Table } from '../../../core/util/table.ts';
import type { LinkId, NodeId } from '../../../core/model/topology.ts';
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import type { Panel } from '../../../core/model/presentation/panel.ts';
import type { Search, SearchedNode } from '../../../core/model/presentation/process-view.ts';
import { forwardingPanel, hopsCell } from '../forwarding-panel.ts';
import type { Edge, Label, State } from './state.ts';
import { stepTable } from './step-table.ts';
import { dijkstraAppearance } from './appearance.ts';
import { tablePanel, column, numberColumn, nodeColumn, highlightIf } from '../../shared/tables.ts';

/** The nodes that are discovered but not settled, nearest first. */
function waitingIn(queue: Table<number>): readonly { readonly node: NodeId; readonly distance: number }[] {
  const waiting = tableEntries(queue).map(([node, distance]) => ({ node, distance }));
  return waiting.sort((a, b) => a.distance - b.distance || (a.node < b.node ? -1 : 1));
}

function settledIn(labels: Table<Label>): readonly { readonly node: NodeId; readonly label: Label }[] {
  const order: { node: NodeId; label: Label }[] = [];
  tableForEach(labels, (label, node) => {
    if (label.settled !== null) order[label.settled] = { node, label };
  });
  return order;
}

/**
 * The largest network on which the page draws the search, since every event carries the whole search state. Larger
 * networks show only the side panels.
 */
const SEARCHED_MAX = 80;

function searchOf({ labels, queue, tried }: State): Search {
  const settled = settledIn(labels).map(({ node, label }): SearchedNode => ({
    node,
    distance: label.distance,
    standing: 'settled',
  }));
  const waiting = waitingIn(queue).map(({ node, distance }): SearchedNode => ({ node, distance, standing: 'queued' }));
  const unfound: SearchedNode[] = [];
  const ways: { link: LinkId; to: NodeId }[] = [];
  tableForEach(labels, ({ distance, predecessors }, node) => {
    if (distance === null) unfound.push({ node, distance, standing: 'unfound' });
    ways.push(...predecessors.map(({ link }) => ({ link, to: node })));
  });
  return { nodes: [...settled, ...waiting, ...unfound], ways, tried };
}

/** The row limit of a table, kept low because every event carries a copy of its panels. */
const ROWS_MAX = 100;
/** In a network with more nodes than this, the shortest-path tree is shown only once the search has finished. */
const TREE_MAX = 1_000;

function queuePanel(queue: Table<number>): Panel {
  const shown = waitingIn(queue).slice(0, ROWS_MAX);
  const title = { key: 'dijkstra.panel.queue' };
  const aside =
    shown.length < queue.size
      ? { key: 'dijkstra.panel.queue.nearest', args: { shown: shown.length, size: queue.size } }
      : { key: 'dijkstra.panel.queue.aside' };
  return tablePanel('queue', { title, aside }, shown, [
    nodeColumn('routing.column.router', ({ node }) => node),
    numberColumn('dijkstra.column.distance', ({ distance }) => ({ value: distance, style: 'strong' })),
    highlightIf((_item, at) => at === 0),
  ]);
}

/** The table of distances. During the search of a large map it lists only the node settled last and its neighbours. */
function distancesPanel({ labels, edges, relaxed, phase, current, source }: State): Panel {
  const touched = edges[relaxed - 1]?.to;
  const showsOnlyNeighbours = phase === 'stepping' && labels.size > ROWS_MAX;
  const first = Math.max(0, relaxed - ROWS_MAX);
  const around = new Set([current ?? source, ...edges.slice(first, first + ROWS_MAX).map(({ to }) => to)]);
  const rows = (showsOnlyNeighbours ? [...around] : tableKeys(labels)).flatMap((node) => {
    const label = tableGet(labels, node);
    return label ? { node, label } : [];
  });
  const heading = {
    title: { key: 'dijkstra.panel.distances' },
    ...(showsOnlyNeighbours && { aside: { key: 'dijkstra.panel.distances.near' } }),
  };
  return tablePanel('distances', heading, rows, [
    nodeColumn('dijkstra.column.node', ({ node }) => node),
    numberColumn('dijkstra.column.distance', ({ label }) => ({
      value: label.distance ?? '∞',
      style: label.settled === null ? 'muted' : 'strong',
    })),
    column('dijkstra.column.predecessors', ({ label }) => hopsCell(label.predecessors)),
    numberColumn('dijkstra.column.settled', ({ label }) => (label.settled === null ? null : label.settled + 1)),
    highlightIf(({ node }) => node === touched),
  ]);
}

/** The largest network for which the table of steps is shown. That table has a row and a column for each node. */
const STEPS_MAX = 30;

function stepsPanels(state: State): Panel[] {
  if (state.labels.size > STEPS_MAX) return [];
  return [{ kind: 'steps', id: 'steps', title: { key: 'dijkstra.panel.steps' }, table: stepTable(state) }];
}

const trees = new WeakMap<readonly Edge[], Panel>();

/**
 * The panel of the shortest-path tree. It stays the same object until the next node is settled, so it is sent to the
 * page once.
 */
function treePanel(state: State): Panel {
  const { edges, relaxed, labels, current } = state;
  // Only a link of cost 0 can add another shortest path to a node that is already settled.
  const grew = edges.slice(0, relaxed).some(({ cost, to }) => {
    const label = cost === 0 ? tableGet(labels, to) : undefined;
    return label && label.settled !== null && label.predecessors.some(({ node }) => node === current);
  });
  const known = grew ? undefined : trees.get(edges);
  if (known) return known;
  const tree = treeOf(state);
  if (!grew) trees.set(edges, tree);
  return tree;
}

/** The panel of the shortest-path tree: the settled nodes, and the links over which they were reached. */
function treeOf(state: State): Panel {
  const order = settledIn(state.labels);
  const links = new Set<LinkId>(
    order.flatMap(({ label }) => label.predecessors.map((predecessor) => predecessor.link)),
  );
  return {
    kind: 'tree',
    id: 'tree',
    title: { key: 'dijkstra.panel.tree', args: { run: state.run } },
    aside: { key: 'routing.panel.settled' },
    root: state.source,
    links: [...links],
    settled: order.map(({ node, label }) => ({ node, distance: label.distance ?? 0, current: node === state.current })),
  };
}

export const dijkstraPresenter: Presenter<State, never> = {
  ...dijkstraAppearance,
  project(state) {
    const { settled, queue, labels, routes, phase } = state;
    return {
      glyph: 'router',
      ...(phase !== 'computed' && { badge: `${settled}/${labels.size}` }),
      ...(phase !== 'computed' && labels.size <= SEARCHED_MAX && { search: searchOf(state) }),
      numbers: { settled, queued: queue.size, routes: routes.size },
    };
  },
  panels(state) {
    const forwarding = (): Panel => forwardingPanel(state.routes, state.previous);
    if (state.phase === 'computed') return [forwarding()];
    if (state.phase === 'done') return [...stepsPanels(state), distancesPanel(state), treePanel(state), forwarding()];
    return [
      ...stepsPanels(state),
      queuePanel(state.queue),
      distancesPanel(state),
      ...(state.labels.size <= TREE_MAX ? [treePanel(state)] : []),
    ];
  },
};
