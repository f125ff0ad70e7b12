/** The slowly changing state along a chain of pieces: node states, partitions, terms and leaders. Pure. */
import type { NodeId } from '../../../../workers/core/model/topology.ts';
import type { Mutable } from '../../../../workers/core/util/json.ts';
import { grouped } from '../../../../workers/core/util/list.ts';
import { getOrInsert } from '../../../../workers/core/util/map.ts';
import { valueOf, type AxisKind } from '../../timeline/axis.ts';
import { connectedComponents } from '../../../run/frames/connection.ts';
import type { Action, Life, LifeChange, LinkChange, DiagramPiece } from './piece.ts';

/** A range of the axis in which a node's state is constant. */
export type LifeSpan = { readonly start: number; readonly end: number; readonly life: Life };

/** A crack between two neighbouring lifelines: between the one numbered `gap` and the next. */
export type Crack = { readonly gap: number; readonly start: number; readonly end: number };

/** The number of nodes in each term, oldest term first, during a span of the axis. */
export type TermSpan = {
  readonly start: number;
  readonly end: number;
  readonly shares: readonly { readonly term: number; readonly count: number }[];
};

export type Reign = { readonly node: NodeId; readonly term: number; readonly start: number; readonly end: number };

/** The place on the axis at which a node took on a role. */
export type RoleStart = { readonly node: NodeId; readonly at: number; readonly life: Life };

export type ClusterHistory = {
  readonly lives: ReadonlyMap<NodeId, readonly LifeSpan[]>;
  readonly cracks: readonly Crack[];
  readonly terms: readonly TermSpan[];
  readonly reigns: readonly Reign[];
  readonly roles: readonly RoleStart[];
  readonly actions: readonly Action[];
};

export function clusterHistoryOf(
  pieces: readonly DiagramPiece[],
  kind: AxisKind,
  lanes: readonly NodeId[],
): ClusterHistory {
  const changes = pieces.flatMap((piece) => piece.lifeChanges);
  const place: Place = (change) => valueOf(kind, change);
  const lives = livesOf(pieces[0], changes, place);
  return {
    lives,
    cracks: cracksOf(pieces, lanes, place),
    ...termsOf(pieces[0], changes, place),
    roles: rolesOf(pieces[0], changes, place),
    actions: pieces.flatMap((piece) => piece.actions),
  };
}

type Place = (change: LifeChange | LinkChange) => number;

function livesOf(
  first: DiagramPiece | undefined,
  changes: readonly LifeChange[],
  place: Place,
): ReadonlyMap<NodeId, readonly LifeSpan[]> {
  const spans = new Map<NodeId, Mutable<LifeSpan>[]>();
  for (const [node, life] of first?.lives ?? []) spans.set(node, [{ start: -Infinity, end: Infinity, life }]);
  for (const change of changes) {
    const list = getOrInsert(spans, change.node, () => []);
    const at = place(change);
    const last = list.at(-1);
    if (last && last.end === Infinity) last.end = at;
    if (change.life) list.push({ start: at, end: Infinity, life: change.life });
  }
  return spans;
}

/** The cracks: where neighbouring lifelines are on different sides of a partition. */
function cracksOf(pieces: readonly DiagramPiece[], lanes: readonly NodeId[], place: Place): readonly Crack[] {
  const [first] = pieces;
  if (!first) return [];
  const links = new Map(first.links);
  const cracks: Mutable<Crack>[] = [];
  const open = new Map<number, Mutable<Crack>>();
  const look = (at: number): void => {
    const joining = [...links.values()].filter(({ joins }) => joins);
    const parts = connectedComponents(lanes, joining);
    for (let gap = 0; gap + 1 < lanes.length; gap++) {
      const apart = parts[gap] !== parts[gap + 1];
      const before = open.get(gap);
      if (apart && !before) {
        const crack = { gap, start: at, end: Infinity };
        open.set(gap, crack);
        cracks.push(crack);
      } else if (!apart && before) {
        before.end = at;
        open.delete(gap);
      }
    }
  };
  look(-Infinity);
  const linkChanges = pieces.flatMap((piece) => piece.linkChanges);
  // By event, so that a partition that cuts many links is evaluated once.
  for (const changes of grouped(linkChanges, ({ event }) => event).values()) {
    for (const { link, ends, joins } of changes) links.set(link, { ends, joins });
    look(place(changes[0]!));
  }
  return cracks.filter(({ start, end }) => end > start);
}

function termsOf(
  first: DiagramPiece | undefined,
  changes: readonly LifeChange[],
  place: Place,
): Pick<ClusterHistory, 'terms' | 'reigns'> {
  const terms: Mutable<TermSpan>[] = [];
  const reigns: Mutable<Reign>[] = [];
  const ruling = new Map<NodeId, Mutable<Reign>>();
  const now = new Map<NodeId, Life>(first?.lives ?? []);
  const reign = (node: NodeId, life: Life | null, at: number): void => {
    const before = ruling.get(node);
    const term = life?.up === true && life.leads ? life.term : null;
    if (before && before.term !== term) {
      before.end = at;
      ruling.delete(node);
    }
    if (term !== null && !ruling.has(node)) {
      const begun = { node, term, start: at, end: Infinity };
      ruling.set(node, begun);
      reigns.push(begun);
    }
  };
  const count = (at: number): void => {
    const shares = sharesOf(now.values());
    const last = terms.at(-1);
    if (last && sameShares(last.shares, shares)) return;
    if (last) last.end = at;
    terms.push({ start: at, end: Infinity, shares });
  };
  for (const [node, life] of now) reign(node, life, -Infinity);
  count(-Infinity);
  for (const change of changes) {
    const at = place(change);
    if (change.life) now.set(change.node, change.life);
    else now.delete(change.node);
    reign(change.node, change.life, at);
    count(at);
  }
  return { terms: terms.filter(({ start, end, shares }) => end > start && shares.length > 0), reigns };
}

function sharesOf(lives: Iterable<Life>): TermSpan['shares'] {
  const counts = new Map<number, number>();
  // A crashed node has no term until it restarts from its disk.
  for (const { term } of lives) if (term !== null) counts.set(term, (counts.get(term) ?? 0) + 1);
  return [...counts].map(([term, count]) => ({ term, count })).sort((a, b) => a.term - b.term);
}

function sameShares(a: TermSpan['shares'], b: TermSpan['shares']): boolean {
  return a.length === b.length && a.every(({ term, count }, at) => term === b[at]?.term && count === b[at]?.count);
}

function rolesOf(first: DiagramPiece | undefined, changes: readonly LifeChange[], place: Place): readonly RoleStart[] {
  const roles = new Map<NodeId, string | null>();
  for (const [node, life] of first?.lives ?? []) roles.set(node, life.role);
  return changes.flatMap((change) => {
    const { node, life } = change;
    const before = roles.get(node);
    roles.set(node, life?.role ?? null);
    // A node's first role is not marked, and neither is the loss of a role.
    return life && life.role !== null && before !== undefined && before !== null && before !== life.role
      ? [{ node, at: place(change), life }]
      : [];
  });
}
