import type { Frame, SessionState } from '../../run/state/types.ts';
import type { LinkId, NodeId } from '../../../workers/core/model/topology.ts';
import { crackOn, sheetCrack, touches, type SheetCrack } from './crack.ts';
import { placeCutMarks, type CutMark } from './cut-marks.ts';
import { cutGroups, type CutGroup } from './cuts.ts';
import { crossing, distance, pointAt, type Box, type Point, type Size } from '../layout/geometry.ts';
import { islandsOf, votersKnownTo, intactLinks, type Island, type Islands } from './islands.ts';
import type { Appearance } from './appearance.ts';
import { betweenRows } from './row-crack.ts';
import type { LinkMark, NodeMark, Scene } from './scene.ts';
import { cutOf, connectedComponents } from '../../run/frames/connection.ts';

/** The cuts of one action, and the single crack through them, if there is one. */
export type Split = {
  readonly group: CutGroup;
  readonly crack: SheetCrack | null;
  readonly links: readonly LinkMark[];
};

/** All current cuts. */
export type Splits = {
  readonly list: readonly Split[];
  /** The cuts that no crack of the sheet goes through. */
  readonly marks: readonly CutMark[];
  /** The links without a crack of their own, with the fraction at which a crack of the sheet or a badge cuts each. */
  readonly inSheet: ReadonlyMap<LinkId, number>;
};

const none: Splits = { list: [], marks: [], inSheet: new Map() };

type Arranged = {
  readonly scene: Scene;
  readonly version: number;
  readonly size: Size;
  readonly controls: readonly Box[];
  /** The areas of the queues beside nodes. */
  readonly queues?: readonly Box[];
};

/** Computes the cracks again when something has been cut, healed or moved. */
export function splitter(): (
  frame: Frame,
  state: Pick<SessionState, 'branches' | 'branch'>,
  arranged: Arranged,
  appearance: Appearance,
) => Splits {
  let seen: readonly unknown[] = [];
  let splits = none;
  return (frame, state, arranged, appearance) => {
    if (!appearance.apart) return none;
    const { scene, version, size, controls, queues = [] } = arranged;
    const branch = state.branches.find((each) => each.branch === state.branch);
    // Compare by content: islands are computed again at each event, and are nearly always the same.
    const apart = appearance.islands?.list.map(({ voters }) => voters.join()).join(' ') ?? '';
    const areas = queues.flatMap(({ x, y, halfWidth, halfHeight }) => [x, y, halfWidth, halfHeight]);
    const inputs = [frame.links, branch, scene, version, apart, size, controls, areas.length, ...areas];
    if (inputs.every((input, at) => input === seen[at])) return splits;
    seen = inputs;
    splits = splitsOf(cutGroups(frame, branch), frame, arranged, appearance.islands);
    return splits;
  };
}

/** Finds one crack through each group's cut links, or else a mark for each of its links. */
function splitsOf(groups: readonly CutGroup[], frame: Frame, arranged: Arranged, islands: Islands | null): Splits {
  if (groups.length === 0) return none;
  const { scene, size, controls, queues = [] } = arranged;
  const apart = sidesOf(frame, islands);
  const room = { ...size, controls, nodes: scene.nodes.map(({ box }) => box) };
  const list = groups.map((group): Split => {
    const links = group.links.flatMap((id) => scene.link(id) ?? []);
    const cuts = links.flatMap((link) => cutPoint(link, frame) ?? []);
    const divides = links.every(
      ({
        spec: {
          ends: [a, b],
        },
      }) => apart(a, b),
    );
    const crack = cuts.length === links.length ? sheetCrack(cuts, divides, room) : null;
    return {
      group,
      links,
      crack: crack && !crossesWhole(crack, frame, scene) ? crack : divides ? rowCrack(links, apart, arranged) : null,
    };
  });
  const states = new Map(frame.links.map(({ spec, state }) => [spec.id, cutOf(state)]));
  const linksWithoutCrack = list.flatMap(({ links, crack }) => (crack ? [] : links));
  const marks = placeCutMarks(
    linksWithoutCrack.map((link) => ({ link, ...states.get(link.spec.id)! })),
    scene,
    [...controls, ...queues],
  );
  // Where each link is cut, unless it draws a crack of its own.
  const inSheet = new Map(
    list.flatMap(({ links, crack }) =>
      crack ? links.map((link) => [link.spec.id, placeOn(link, crack, frame)] as const) : [],
    ),
  );
  for (const { link, at, isBadge } of marks) if (isBadge) inSheet.set(link.spec.id, at);
  return { list, marks, inSheet };
}

/** The crack between the rows of nodes in columns, where these links led from one side to the other. */
function rowCrack(
  links: readonly LinkMark[],
  apart: (a: NodeId, b: NodeId) => boolean,
  { scene: { lanes, nodes }, size, controls }: Arranged,
): SheetCrack | null {
  const [first] = nodes.toSorted((a, b) => a.box.y - a.box.halfHeight - (b.box.y - b.box.halfHeight));
  if (!lanes || !first || links.length < 2) return null;
  const isAbove = ({ spec }: NodeMark): boolean => spec === first.spec || !apart(first.spec.id, spec.id);
  if (links.some(({ ends: [a, b] }) => isAbove(a) === isAbove(b))) return null;
  const seam = betweenRows(
    nodes.map(({ box }) => box),
    (at) => isAbove(nodes[at]!),
    size,
  );
  const crack = seam && crackOn(seam.way, seam.room);
  return crack && !touches(crack.line, controls, 4) ? crack : null;
}

/**
 * The position of a link's gap: at its cut, where packets are lost, unless the crack crosses the link only elsewhere. A
 * jagged crack may cross a link several times.
 */
function placeOn(link: LinkMark, { line }: SheetCrack, frame: Frame): number {
  const places = line.slice(1).flatMap((point, at) => crossing(link.curve, line[at] ?? point, point) ?? []);
  const state = frame.links.find(({ spec }) => spec.id === link.spec.id)?.state;
  const at = (state && cutOf(state)?.at) ?? 0.5;
  const cut = pointAt(link.curve, at);
  return line.some(({ x, y }) => x === cut.x && y === cut.y) ? at : (places[0] ?? at);
}

/** Whether a crack would run through a link that is not cut. */
function crossesWhole({ line }: SheetCrack, frame: Frame, scene: Scene): boolean {
  return frame.links.some(({ spec, state }) => {
    const curve = cutOf(state)?.oneWay === null ? undefined : scene.link(spec.id)?.curve;
    return curve !== undefined && line.slice(1).some((point, at) => crossing(curve, line[at] ?? point, point) !== null);
  });
}

/** The point at which a link is cut in both directions, if it is. */
function cutPoint(link: LinkMark, frame: Frame): Point | null {
  const state = frame.links.find(({ spec }) => spec.id === link.spec.id)?.state;
  const cut = state ? cutOf(state) : null;
  return cut?.oneWay === null ? pointAt(link.curve, cut.at) : null;
}

/** Whether two nodes cannot reach each other: voters by their islands, all others by the intact links. */
function sidesOf(frame: Frame, islands: Islands | null): (a: NodeId, b: NodeId) => boolean {
  const nodes = frame.nodes.map(({ spec }) => spec.id);
  const numbers = connectedComponents(nodes, intactLinks(frame.links));
  const parts = new Map(nodes.map((node, at) => [node, numbers[at]]));
  return (a, b) => {
    const [first, second] = [islands?.of.get(a), islands?.of.get(b)];
    return first && second ? first !== second : parts.get(a) !== parts.get(b);
  };
}

/** If several cuts share a crack: the crossing of this cut's links that is farthest from the other cuts. */
export function ownPart({ list, inSheet }: Splits, rank: number): Point | undefined {
  const own = list[rank]!;
  const placesOf = ({ links }: Split): Point[] =>
    links.map(({ curve, spec }) => pointAt(curve, inSheet.get(spec.id) ?? 0.5));
  const others = list.filter((other) => other !== own && other.crack?.middle === own.crack?.middle).flatMap(placesOf);
  const apart = (place: Point): number => Math.min(...others.map((other) => distance(place, other)));
  return others.length === 0 ? undefined : placesOf(own).toSorted((a, b) => apart(b) - apart(a))[0];
}

/** An island, the number of all voters, and how many of them make a majority. */
export type IslandCount = { readonly island: Island; readonly of: number; readonly majority: number };

/** An island with a leader counts the voters that this leader knows, which may differ during a change of membership. */
export function countIslands(islands: Islands, { nodes, links }: Frame): readonly IslandCount[] {
  const countOf = (island: Island, { voters, majority }: Islands): IslandCount => ({ island, of: voters, majority });
  const led = nodes.flatMap((node) => {
    const voters = node.up ? votersKnownTo(node) : null;
    const own = voters && islandsOf(nodes, links, voters);
    const island = own?.of.get(node.spec.id);
    return own && island ? [countOf(island, own)] : [];
  });
  return islands.list.map((island) => {
    const [only, second] = led.filter((each) => each.island.voters.some((voter) => island.voters.includes(voter)));
    return only && !second ? only : countOf(island, islands);
  });
}
