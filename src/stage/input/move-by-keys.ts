import type { NodeId } from '../../../workers/core/model/topology.ts';
import { translate } from '../../base/i18n/text.ts';
import type { StageContext } from './context.ts';
import type { Point } from '../layout/geometry.ts';
import type { NodeMark } from '../scene/scene.ts';
import { beginMove, moveNodes, type Moving } from './move-nodes.ts';

/** How far an arrow key nudges a node that is carried (px). */
const NUDGE = 8;
const NUDGE_FAR = 32;

const arrows: ReadonlyMap<string, Point> = new Map([
  ['ArrowLeft', { x: -1, y: 0 }],
  ['ArrowRight', { x: 1, y: 0 }],
  ['ArrowUp', { x: 0, y: -1 }],
  ['ArrowDown', { x: 0, y: 1 }],
]);

/** Moves a node by the arrow keys. */
export type KeyboardMover = {
  /** @returns whether there is such a node. */
  pickUp(id: NodeId): boolean;
  /** @returns whether a node is being carried, and the key has moved or dropped it */
  press(event: KeyboardEvent): boolean;
  /** @param back whether the node returns to where it was picked up */
  putDown(back: boolean): void;
};

export function createKeyboardMover(context: StageContext): KeyboardMover {
  let carried: { readonly id: NodeId; readonly moving: Moving; by: Point } | null = null;
  const explain = ({ box }: NodeMark): void =>
    context.picture.over.tip({ x: box.x, y: box.y + box.halfHeight }, translate('stage.carry'));

  function putDown(back: boolean): void {
    const moving = carried?.moving;
    carried = null;
    if (back) moving?.cancel();
    else moving?.drop();
    context.picture.over.tip(null);
  }

  return {
    putDown,
    pickUp(id) {
      const node = context.scene().node(id);
      if (!node) return false;
      carried = { id, moving: beginMove(context, id), by: { x: 0, y: 0 } };
      explain(node);
      return true;
    },
    press({ key, shiftKey }) {
      const node = carried && context.scene().node(carried.id);
      if (!carried || !node) return false;
      const arrow = arrows.get(key);
      if (arrow) {
        const far = shiftKey ? NUDGE_FAR : NUDGE;
        carried.by = { x: carried.by.x + arrow.x * far, y: carried.by.y + arrow.y * far };
        moveNodes(context, carried.moving.shift(carried.by));
        explain(node);
      } else if (key === 'Enter' || key === 'Escape') putDown(key === 'Escape');
      else return false;
      return true;
    },
  };
}
