import type { LinkId, LinkSpec, NodeId, NodeSpec } from '../../../workers/core/model/topology.ts';
import type { NodeKind } from '../../../workers/core/model/presentation/appearance.ts';
import { glyphRadius, type Detail } from '../layout/detail.ts';
import {
  bowedCurve,
  loopCurve,
  nearestOn,
  rimPoint,
  straightCurve,
  textWidth,
  type Box,
  type Curve,
  type Point,
} from '../layout/geometry.ts';
import { project, identity, type Transform } from '../layout/transform.ts';
import { plainNode } from '../../../workers/core/model/members.ts';
import { getOrInsert } from '../../../workers/core/util/map.ts';

/**
 * The frame of a queue of tickets (px): its edges, its height, and the distance from its lower edge to the centres of
 * the owners.
 */
export type TicketRow = {
  readonly left: number;
  readonly right: number;
  readonly height: number;
  readonly above: number;
};

/** A node as it is drawn. */
export type NodeMark = {
  readonly spec: NodeSpec;
  readonly links: LinkMark[];
  kind: NodeKind;
  /** The outline as drawn here: a box without room for a queue becomes a tag. */
  outline: NodeKind['outline'];
  /** In units of the layout. */
  home: Point;
  /** The node's outline in px of the stage; a disc's includes room for its ring. */
  box: Box;
  round: boolean;
  /** Radius of the disc inside its ring, and whether its label is written in it. */
  disc: number;
  inside: boolean;
};

/** A link as it is drawn. Fractions along its curve are fractions of the link, from rim to rim. */
export type LinkMark = {
  readonly spec: LinkSpec;
  readonly ends: readonly [NodeMark, NodeMark];
  /** The link's index among the parallel links of its two nodes, counted from the middle: 0 is straight. */
  readonly lane: number;
  curve: Curve;
  /** The queue at one end of the link, which covers the end of the curve; null without a queue. */
  line: LineOnLink | null;
};

/**
 * A queue of requests at the end of a link. Arriving packets stop at `until`, a fraction from the link's first end;
 * departing packets pass above the queue.
 */
export type LineOnLink = {
  /** The node at which the requests wait. */
  readonly at: NodeId;
  readonly until: number;
  /** The fraction of the link at which its line and its packets stop. */
  readonly tail: number;
  /** How far above the link departing packets pass (px). */
  readonly above: number;
};

/** The drawn size of a node (px). */
export type MarkSize = {
  readonly halfWidth: number;
  readonly halfHeight: number;
  readonly round: boolean;
  readonly disc: number;
  readonly inside: boolean;
};

/** The sizes and link paths of marks in lanes. */
export type Lanes = {
  /** Adopts the camera's scale. @returns the level of detail that fits */
  scaled(scale: number, nodes?: readonly NodeMark[]): Detail;
  /** Null for a mark outside the lanes. */
  sizeOf(node: NodeMark): MarkSize | null;
  curveOf(link: LinkMark, nodes: readonly NodeMark[]): Curve | null;
  /** Radius of a message's glyph (px). */
  readonly radius: number;
  /** The queue of tickets above the nodes, if they are in rows. */
  readonly band?: TicketRow;
};

/** Distance between parallel links (px). */
const LANE = 18;

/** The geometry of the drawing's marks, in layout units and in px. */
export class Scene {
  readonly nodes: readonly NodeMark[];
  readonly links: readonly LinkMark[];
  private readonly nodesById: ReadonlyMap<NodeId, NodeMark>;
  private readonly linksById: ReadonlyMap<LinkId, LinkMark>;
  detail: Detail = 'full';
  lanes: Lanes | null = null;
  /** The sizes of nodes that show more than their labels inside. */
  faces: { sizeOf(node: NodeMark): MarkSize | null; readonly costSize: number | null } | null = null;
  /** The camera's transform when the marks were last placed. */
  camera = identity;
  private crowd = 0;

  constructor(nodes: readonly NodeSpec[], links: readonly LinkSpec[], positions: ReadonlyMap<NodeId, Point>) {
    this.nodes = nodes.map((spec) => ({
      spec,
      links: [],
      kind: plainNode,
      outline: plainNode.outline,
      home: positions.get(spec.id) ?? { x: 0, y: 0 },
      box: { x: 0, y: 0, halfWidth: 0, halfHeight: 0 },
      round: false,
      disc: 0,
      inside: false,
    }));
    this.nodesById = new Map(this.nodes.map((node) => [node.spec.id, node]));
    this.links = marksOf(links, this.nodesById);
    this.linksById = new Map(this.links.map((link) => [link.spec.id, link]));
  }

  node(id: NodeId): NodeMark | undefined {
    return this.nodesById.get(id);
  }

  link(id: LinkId): LinkMark | undefined {
    return this.linksById.get(id);
  }

  /** Radius of a message's glyph (px). */
  get glyphRadius(): number {
    return this.lanes?.radius ?? glyphRadius(this.detail);
  }

  /** Positions all marks for a camera transform. */
  place(camera: Transform): void {
    this.camera = camera;
    // Among tags, which are small, discs get their smallest size.
    this.crowd = this.nodes.some(({ kind }) => kind.outline === 'tag') ? Infinity : this.nodes.length;
    for (const node of this.nodes) this.placeNode(node, camera);
    for (const link of this.links) link.curve = this.curveOf(link);
  }

  /** Moves one node, and its links with it. */
  move(node: NodeMark, home: Point, camera: Transform): void {
    node.home = home;
    this.placeNode(node, camera);
    for (const link of this.lanes ? this.links : node.links) link.curve = this.curveOf(link);
  }

  private curveOf(link: LinkMark): Curve {
    return this.lanes?.curveOf(link, this.nodes) ?? curveOf(link, link.lane * LANE || detourOf(link, this.nodes));
  }

  private placeNode(node: NodeMark, camera: Transform): void {
    const inLane = this.lanes?.sizeOf(node) ?? null;
    node.outline =
      (node.kind.outline === 'box' || node.kind.outline === 'frame') && !inLane ? 'tag' : node.kind.outline;
    const { halfWidth, halfHeight, round, disc, inside } =
      inLane ?? this.faces?.sizeOf(node) ?? sizeOf(node, this.detail, this.crowd);
    const { x, y } = project(camera, node.home);
    node.box = { x, y, halfWidth, halfHeight };
    node.round = round;
    node.disc = disc;
    node.inside = inside;
  }
}

function marksOf(links: readonly LinkSpec[], nodes: ReadonlyMap<NodeId, NodeMark>): LinkMark[] {
  const pairs = new Map<string, LinkSpec[]>();
  for (const link of links) getOrInsert(pairs, link.ends.toSorted().join('\n'), () => []).push(link);
  return links.flatMap((spec) => {
    const a = nodes.get(spec.ends[0]);
    const b = nodes.get(spec.ends[1]);
    if (!a || !b) return [];
    const same = pairs.get(spec.ends.toSorted().join('\n')) ?? [spec];
    const rank = same.indexOf(spec);
    // Counted from the same side, whichever end a link names first.
    const side = spec.ends[0] <= spec.ends[1] ? 1 : -1;
    const lane = a === b ? rank : (rank - (same.length - 1) / 2) * side;
    const mark: LinkMark = { spec, ends: [a, b], lane, curve: straightCurve(a.box, b.box), line: null };
    a.links.push(mark);
    if (a !== b) b.links.push(mark);
    return [mark];
  });
}

/** The bows that a client's link tries, the slightest first (px). */
const DETOURS = [0, 8, -8, 16, -16, 24, -24, 32, -32, 40, -40, 48, -48];

/** The bow that takes a client's link past the servers in its way. Behind one, it would seem to end there. */
function detourOf(link: LinkMark, nodes: readonly NodeMark[]): number {
  if (nodes.length > SOME || !link.ends.some(({ outline }) => outline === 'circle')) return 0;
  const servers = nodes.filter((node) => node.outline === 'disc' && !link.ends.includes(node));
  return (
    DETOURS.find((bow) => {
      const curve = curveOf(link, bow);
      return servers.every(({ box }) => nearestOn(curve, box).distance >= box.halfWidth);
    }) ?? 0
  );
}

function curveOf({ ends: [a, b], lane }: LinkMark, bow: number): Curve {
  if (a === b) return loopCurve(a.box, a.box.halfHeight, 26 + lane * 12);
  const aside = bow === 0 ? null : bowedCurve(a.box, b.box, bow);
  const from = rimPoint(a.box, aside?.first ?? b.box, a.round);
  const to = rimPoint(b.box, aside?.second ?? a.box, b.round);
  const forward = (to.x - from.x) * (b.box.x - a.box.x) + (to.y - from.y) * (b.box.y - a.box.y);
  // The nodes overlap, so their rim points are in reverse order.
  if (forward <= 0) return straightCurve(a.box, b.box);
  return aside ? bowedCurve(from, to, bow) : straightCurve(from, to);
}

/** Room for the ring around a disc, with a gap to the links (px). */
const RING = 9;
const RING_COMPACT = 7;

/** Width of the rim from which a link is drawn (px beyond the outline). */
export const RIM = 8;

/** Up to this many nodes are drawn large, even on a small stage. */
const FEW = 9;
export const SOME = 14;

function sizeOf({ outline, kind, spec }: NodeMark, detail: Detail, crowd: number): MarkSize {
  const round = outline !== 'tag';
  const circle = (disc: number, ring: number): MarkSize => ({
    halfWidth: disc + ring,
    halfHeight: disc + ring,
    round: true,
    disc,
    inside: true,
  });
  const small = (half: number): MarkSize => ({ halfWidth: half, halfHeight: half, round, disc: half, inside: false });
  switch (detail) {
    case 'full':
      if (outline === 'tag') {
        return {
          halfWidth: Math.max(25, textWidth(spec.label, 12, true) / 2 + 9),
          halfHeight: 13,
          round,
          disc: 0,
          inside: true,
        };
      }
      if (outline === 'disc') return circle(crowd <= FEW ? 32 : crowd <= SOME ? 26 : 20, RING);
      // A diamond has less room for its label than a circle.
      return circle(
        Math.min(32, Math.max(17, textWidth(spec.label, 11, true) / 2 + (outline === 'diamond' ? 10 : 3))),
        0,
      );
    case 'compact':
      if (outline === 'disc' && crowd <= SOME) return circle(crowd <= FEW ? 22 : 16, RING_COMPACT);
      return kind.end && crowd <= SOME ? circle(14, 0) : small(8);
    case 'small':
      return small(6.5);
    case 'dot':
      return { ...small(3.5), round: true };
  }
}
