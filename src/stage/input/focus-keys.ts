/** The keys that move the focus: Tab from node to node, ↓ and ↑ through a node's links and the packets on them. */
import type { Frame, Selection } from '../../run/state/types.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Scene } from '../scene/scene.ts';
import type { StageContext } from './context.ts';
import { readingOrder } from './focus-order.ts';

/** @returns a key handler that reports whether the focus moved within the stage */
export function walkerOf(context: StageContext): (event: KeyboardEvent, focus: Selection) => boolean {
  const { root, closed } = context;
  /** The node through whose links and packets ↑ and ↓ move. */
  let anchor: NodeId | null = null;
  /** Tab has left the stage, so the next visit starts at the first or last node, depending on the direction. */
  let walkedOut = false;

  const comeBack = ({ target, relatedTarget }: FocusEvent): void => {
    const frame = context.frame();
    if (!walkedOut || !frame || !(target instanceof Element) || !target.matches('[data-node]')) return;
    walkedOut = false;
    if (!target.matches('[tabindex="0"]:focus-visible') || !(relatedTarget instanceof Node)) return;
    const backward = root.compareDocumentPosition(relatedTarget) & Node.DOCUMENT_POSITION_FOLLOWING;
    const end = readingOrder(context.scene(), frame).at(backward ? -1 : 0);
    if (end) context.focus.give({ kind: 'node', id: end.spec.id });
  };
  root.addEventListener('focusin', comeBack, { signal: closed });

  return ({ key, shiftKey }, focus) => {
    if (focus.kind === 'node') anchor = focus.id;
    if (key === 'Tab') {
      const stays = toNextNode(context, anchorOf(context, focus, anchor), shiftKey ? -1 : 1);
      walkedOut = !stays;
      return stays;
    }
    if (key !== 'ArrowDown' && key !== 'ArrowUp') return false;
    anchor = anchorOf(context, focus, anchor);
    return walk(context, anchor, focus, key === 'ArrowDown' ? 1 : -1);
  };
}

function anchorOf(context: StageContext, focus: Selection, anchor: NodeId | null): NodeId {
  if (focus.kind === 'node') return focus.id;
  if (focus.kind === 'link') {
    const ends = context.scene().link(focus.id)?.spec.ends;
    if (ends) return anchor !== null && ends.includes(anchor) ? anchor : ends[0];
  }
  const flight = context.frame()?.flights.find((each) => each.packet === focus.id)?.flight;
  return anchor ?? flight?.from ?? context.scene().nodes[0]?.spec.id ?? '';
}

/** Focuses the next node in reading order, or leaves the stage after the last. */
function toNextNode(context: StageContext, from: NodeId, direction: 1 | -1): boolean {
  const frame = context.frame();
  if (!frame) return false;
  const order = readingOrder(context.scene(), frame);
  const at = order.findIndex((node) => node.spec.id === from);
  const next = order[at + direction];
  if (at < 0 || !next) return false;
  context.focus.give({ kind: 'node', id: next.spec.id });
  return true;
}

function walk(context: StageContext, anchor: NodeId, focus: Selection, direction: 1 | -1): boolean {
  const frame = context.frame();
  if (!frame) return false;
  const path = walkFrom(anchor, context.scene(), frame);
  const at = path.findIndex((each) => each.kind === focus.kind && each.id === focus.id);
  const next = path[Math.max(0, at + direction)];
  if (next) context.focus.give(next);
  return true;
}

/** The focus order for ↓ and ↑: a node, then each of its links with the packets on it. */
export function walkFrom(node: NodeId, scene: Scene, frame: Frame): readonly Selection[] {
  const links = scene.node(node)?.links ?? [];
  return [
    { kind: 'node', id: node },
    ...links.flatMap((link): Selection[] => [
      { kind: 'link', id: link.spec.id },
      ...frame.flights
        .filter(({ flight }) => flight.link === link.spec.id)
        .map((flight): Selection => ({ kind: 'packet', id: flight.packet })),
    ]),
  ];
}
