import type { NextHop, Route, Routes, Self } from '../../../core/model/protocol.ts';
import {
  emptyTable,
  tableForEach,
  tableFrom,
  tableGet,
  tableRemove,
  tableSet,
  type Table,
} from '../../../core/util/table.ts';
import { leadsFrom, otherEnd, type LinkSpec, type NodeId } from '../../../core/model/topology.ts';
import { addCosts, costScale } from '../shortest-path/cost-unit.ts';
import type { TriedLink } from '../../../core/model/presentation/process-view.ts';
import type { Config, Edge, Label, Predecessor, State, Timer } from './state.ts';
import { compareNames } from '../../../core/util/names.ts';

type Process = Self<Config, never, Timer>;

const unknown: Label = { distance: null, predecessors: [], settled: null };

/** Starts a search: d(source) = 0, d(v) = ∞ for every other node, and only the source is in the queue. */
export function initialiseSearch(self: Process, source: NodeId, previous: State | null): State {
  const map = self.map();
  const nodes = map.nodes.map((node) => node.id).sort((a, b) => (a < b ? -1 : 1));
  const labels = nodes.map((node) => (node === source ? { ...unknown, distance: 0 } : unknown));
  const known = nodes.includes(source);
  if (known) {
    self.note('dijkstra.initialise', { source, nodes: nodes.length });
    self.setTimer('step', 0);
  } else self.note('dijkstra.no-source', { source });
  return {
    source,
    run: (previous?.run ?? 0) + 1,
    scale: costScale(nodes.length, map.links),
    phase: known ? 'stepping' : 'done',
    labels: tableFrom(nodes, labels),
    queue: known ? tableSet(emptyTable<number>(), source, 0) : emptyTable(),
    settled: 0,
    current: null,
    edges: [],
    relaxed: 0,
    tried: null,
    routes: previous?.routes ?? emptyTable(),
    previous: previous?.routes ?? emptyTable(),
  };
}

/**
 * One step of the search: relaxes the next edge of the node settled last, or else settles the nearest node, or else
 * ends.
 */
export function stepSearch(self: Process, state: State): State {
  if (state.relaxed < state.edges.length) {
    self.setTimer('step', 0);
    return relax(self, state);
  }
  const nearest = nearestOf(state.queue);
  if (nearest === null) return finishSearch(self, state);
  self.setTimer('step', 0);
  return settle(self, state, nearest);
}

/** The queued node with the least distance; ties go to the lower id, and R2 is lower than R10. */
function nearestOf(queue: Table<number>): NodeId | null {
  let nearest: NodeId | null = null;
  let least = Infinity;
  tableForEach(queue, (distance, node) => {
    if (distance > least || (distance === least && nearest !== null && compareNames(node, nearest) > 0)) return;
    nearest = node;
    least = distance;
  });
  return nearest;
}

/**
 * Settles the nearest node in the queue. Its distance is final, because any other path to it leads through a node that
 * is at least as far.
 */
function settle(self: Process, state: State, node: NodeId): State {
  const label = tableGet(state.labels, node) ?? unknown;
  const edges = edgesFrom(self, node, state.scale);
  self.note('dijkstra.settle', {
    node,
    source: state.source,
    distance: label.distance,
    settled: state.settled + 1,
    nodes: state.labels.size,
    queued: state.queue.size - 1,
    edges: edges.length,
  });
  return {
    ...state,
    labels: tableSet(state.labels, node, { ...label, settled: state.settled }),
    queue: tableRemove(state.queue, node),
    settled: state.settled + 1,
    current: node,
    edges,
    relaxed: 0,
    tried: null,
  };
}

/** The usable links out of a node, in the order of the map. */
function edgesFrom(self: Process, node: NodeId, scale: number): Edge[] {
  const leavesNode = ({ id, ends: [a, b] }: LinkSpec) =>
    a !== b && (a === node || b === node) && self.isLinkUsable(id, node);
  const links = self.map().links.filter((link) => leavesNode(link) && leadsFrom(link, node));
  return links.map((link) => ({
    link: link.id,
    to: otherEnd(link, node),
    cost: addCosts(0, link.directions[link.ends[0] === node ? 0 : 1].cost, scale),
  }));
}

/** Relaxes the next edge (u, v) of the node settled last: compares d(u) + w(u, v) with the best d(v) so far. */
function relax(self: Process, state: State): State {
  const { to, link, cost } = state.edges[state.relaxed]!;
  const via = state.current!;
  const distanceVia = tableGet(state.labels, via)!.distance!;
  const label = tableGet(state.labels, to) ?? unknown;
  const distance = addCosts(distanceVia, cost, state.scale);
  const args = { via, to, distanceVia, cost, distance, was: label.distance };
  const after = (outcome: TriedLink['outcome'], replaced: readonly Predecessor[] = []): State => ({
    ...state,
    relaxed: state.relaxed + 1,
    tried: {
      link,
      from: via,
      to,
      distance: distanceVia,
      cost,
      sum: distance,
      known: label.distance,
      outcome,
      replaced: replaced.map((predecessor) => predecessor.link),
    },
  });
  const predecessor: Predecessor = { node: via, link };
  const isShorter = label.distance === null || distance < label.distance;
  if (isShorter || (self.bug('keep-latest-path') && label.settled === null)) {
    if (label.distance === null) self.note('dijkstra.find', args);
    else self.note(isShorter ? 'dijkstra.improve' : 'dijkstra.replace', args);
    return {
      ...after('taken', label.predecessors),
      labels: tableSet(state.labels, to, { ...withPathReplaced(label), distance, predecessors: [predecessor] }),
      queue: tableSet(state.queue, to, distance),
    };
  }
  if (distance === label.distance && to !== state.source) {
    self.note('dijkstra.equal', { ...args, ways: label.predecessors.length + 1 });
    return {
      ...after('equal'),
      labels: tableSet(state.labels, to, { ...label, predecessors: [...label.predecessors, predecessor] }),
    };
  }
  self.note(label.settled === null ? 'dijkstra.keep' : 'dijkstra.already-settled', args);
  return after('refused');
}

function withPathReplaced(label: Label): Label {
  const {
    distance,
    predecessors: [first],
    replaced = [],
  } = label;
  return first ? { ...label, replaced: [...replaced, { distance, predecessor: first.node }] } : label;
}

function finishSearch(self: Process, state: State): State {
  const routes = routesOf(self, state);
  self.note('dijkstra.done', {
    source: state.source,
    settled: state.settled,
    unreachable: state.labels.size - state.settled,
  });
  if (state.source === self.id) self.installRoutes(routes);
  return { ...state, phase: 'done', current: null, edges: [], relaxed: 0, tried: null, routes };
}

/**
 * The next hops to every settled node. A node inherits the next hops of its predecessors; if a predecessor is the
 * source, the link from the source is the next hop.
 */
function routesOf(self: Process, state: State): Routes {
  const order: { node: NodeId; label: Label }[] = [];
  tableForEach(state.labels, (label, node) => {
    if (label.settled !== null) order[label.settled] = { node, label };
  });
  const hops = new Map<NodeId, Set<string>>(order.map(({ node }) => [node, new Set<string>()]));
  // Repeat until no next hop is added. One pass is not enough, because with zero-cost edges a node's predecessor may
  // have been settled after the node.
  for (let grew = true; grew;) {
    grew = false;
    for (const { node, label } of order) {
      const set = hops.get(node)!;
      const before = set.size;
      for (const predecessor of label.predecessors) {
        if (predecessor.node === state.source) set.add(predecessor.link);
        else for (const link of hops.get(predecessor.node)!) set.add(link);
      }
      if (set.size > before) grew = true;
    }
  }
  const first: readonly NextHop[] = edgesFrom(self, state.source, state.scale).map(({ link, to }) => ({
    link,
    node: to,
  }));
  const reached = order.filter(({ node }) => node !== state.source).sort((a, b) => (a.node < b.node ? -1 : 1));
  const routes = reached.map(({ node, label }): Route => ({
    cost: label.distance!,
    next: first.filter((hop) => hops.get(node)!.has(hop.link)),
  }));
  return tableFrom(
    reached.map(({ node }) => node),
    routes,
    state.previous,
  );
}
