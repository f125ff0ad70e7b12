import { tableForEach, tableGet, type Table } from '../../../core/util/table.ts';
import type { LinkId, NodeId } from '../../../core/model/topology.ts';
import type { ProtocolView } from '../../../core/model/presentation/appearance.ts';
import type { Panel } from '../../../core/model/presentation/panel.ts';
import type { Search, SearchedNode } from '../../../core/model/presentation/view.ts';
import { forwardingPanel } from '../forwarding-panel.ts';
import type { Edge, Label, State } from './state.ts';
import { stepTable } from './step-table.ts';
import { dijkstraAppearance } from './view.ts';

type Row = Extract<Panel, { kind: 'table' }>['rows'][number];

/** The nodes that are discovered but not settled, nearest first. */
function waitingIn(queue: Table<number>): readonly { readonly node: NodeId; readonly distance: number }[] {
  const waiting: { node: NodeId; distance: number }[] = [];
  tableForEach(queue, (distance, node) => waiting.push({ node, distance }));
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
  return {
    kind: 'table',
    id: 'queue',
    title: { key: 'dijkstra.panel.queue' },
    aside:
      shown.length < queue.size
        ? { key: 'dijkstra.panel.queue.nearest', args: { shown: shown.length, size: queue.size } }
        : { key: 'dijkstra.panel.queue.aside' },
    columns: [{ title: 'routing.column.router' }, { title: 'dijkstra.column.distance', align: 'end' }],
    rows: shown.map(({ node, distance }, index) => ({
      highlight: index === 0,
      cells: [
        { value: node, node },
        { value: distance, style: 'strong' },
      ],
    })),
  };
}

function distanceRow(node: NodeId, { distance, predecessors, settled }: Label, highlight: boolean): Row {
  const from = predecessors.map((predecessor) => predecessor.node);
  return {
    highlight,
    cells: [
      { value: node, node },
      { value: distance ?? '∞', style: settled === null ? 'muted' : 'strong' },
      from.length === 1 && from[0] !== undefined
        ? { value: from[0], node: from[0], style: 'code' }
        : { value: null, nodes: from.map((predecessor) => ({ node: predecessor })), style: 'code' },
      { value: settled === null ? null : settled + 1 },
    ],
  };
}

/** The table of distances. During the search of a large map it lists only the node settled last and its neighbours. */
function distancesPanel({ labels, edges, relaxed, phase, current, source }: State): Panel {
  const rows: Row[] = [];
  const touched = edges[relaxed - 1]?.to;
  const near = phase === 'stepping' && labels.size > ROWS_MAX;
  if (near) {
    const first = Math.max(0, relaxed - ROWS_MAX);
    for (const node of new Set([current ?? source, ...edges.slice(first, first + ROWS_MAX).map(({ to }) => to)])) {
      const label = tableGet(labels, node);
      if (label) rows.push(distanceRow(node, label, node === touched));
    }
  } else tableForEach(labels, (label, node) => rows.push(distanceRow(node, label, node === touched)));
  return {
    kind: 'table',
    id: 'distances',
    title: { key: 'dijkstra.panel.distances' },
    ...(near && { aside: { key: 'dijkstra.panel.distances.near' } }),
    columns: [
      { title: 'dijkstra.column.node' },
      { title: 'dijkstra.column.distance', align: 'end' },
      { title: 'dijkstra.column.predecessors' },
      { title: 'dijkstra.column.settled', align: 'end' },
    ],
    rows,
  };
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

export const dijkstraView: ProtocolView<State, never> = {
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
    if (state.phase === 'computed') return [forwardingPanel(state.routes, state.previous)];
    if (state.phase === 'done') {
      return [
        ...stepsPanels(state),
        distancesPanel(state),
        treePanel(state),
        forwardingPanel(state.routes, state.previous),
      ];
    }
    return [
      ...stepsPanels(state),
      queuePanel(state.queue),
      distancesPanel(state),
      ...(state.labels.size <= TREE_MAX ? [treePanel(state)] : []),
    ];
  },
};
