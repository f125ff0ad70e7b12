import type { Selection } from '../../run/state/types.ts';
import type { PacketId } from '../../../workers/core/model/packet.ts';
import type { LinkId, NodeId } from '../../../workers/core/model/topology.ts';
import type { StageContext } from './context.ts';
import { distance, type Point } from '../layout/geometry.ts';
import type { NodeMark } from '../scene/scene.ts';

/** The hit radius around a packet, for a mouse and for a finger (px). */
const PACKET_REACH = 14;
const FINGER_REACH = 22;

/**
 * The target under the pointer. A rim is a node's edge, from which a link is drawn. A crack across the sheet is
 * identified by the key of its group of cuts.
 */
export type Hit =
  | { readonly kind: 'crack'; readonly key: string }
  | { readonly kind: 'node' | 'rim'; readonly id: NodeId }
  | { readonly kind: 'link'; readonly id: LinkId }
  | { readonly kind: 'packet'; readonly id: PacketId }
  | null;

/** The part of the drawing at a point, found with the help of the event's target. */
export function hitTest(context: StageContext, target: EventTarget | null, at: Point, coarse: boolean): Hit {
  const element = target instanceof Element ? target : null;
  const button = element?.closest<HTMLElement>('.packetbtn');
  if (button?.dataset['packet'] !== undefined) return { kind: 'packet', id: button.dataset['packet'] };
  // The scissors hit the link, even under a packet.
  const line = lineUnder(element);
  if (line && context.tool() === 'scissors') return line;
  const node = element?.closest<SVGGElement>('[data-node]');
  const onRim = element?.classList.contains('rim') ?? false;
  // A packet on its way wins over the link under it, but a node wins over a packet that is about to arrive.
  const packet = node && !onRim ? null : context.picture.packets.at(at, coarse ? FINGER_REACH : PACKET_REACH);
  if (packet) return { kind: 'packet', id: packet.packet };
  if (node) return { kind: onRim && !coarse ? 'rim' : 'node', id: node.dataset['node'] ?? '' };
  return line ?? (coarse ? nodeNear(context, at) : null);
}

/** The node whose outline, with a small margin, contains a point. */
export function nodeAt(context: StageContext, { x, y }: Point, but?: NodeId): NodeMark | undefined {
  return context
    .scene()
    .nodes.find(
      ({ spec, box }) =>
        spec.id !== but && Math.abs(box.x - x) <= box.halfWidth + 10 && Math.abs(box.y - y) <= box.halfHeight + 10,
    );
}

/** Gives small nodes a larger target for touch. */
function nodeNear(context: StageContext, at: Point): Hit {
  const [near] = context
    .scene()
    .nodes.filter(({ box }) => distance(box, at) <= FINGER_REACH)
    .sort((a, b) => distance(a.box, at) - distance(b.box, at));
  return near ? { kind: 'node', id: near.spec.id } : null;
}

function lineUnder(element: Element | null): Hit {
  const crack = element?.closest<SVGGElement>('[data-crack]')?.dataset['crack'];
  if (crack !== undefined) return { kind: 'crack', key: crack };
  const link = element?.closest<SVGGElement>('[data-link]')?.dataset['link'];
  return link === undefined ? null : { kind: 'link', id: link };
}

/** The selection that a press on this target makes. */
export function selectionOf(thing: Hit): Selection | null {
  if (!thing || thing.kind === 'crack') return null;
  return { kind: thing.kind === 'rim' ? 'node' : thing.kind, id: thing.id };
}
