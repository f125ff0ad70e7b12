/** Chooses the gesture for a press, by the current tool and the pressed target. */
import { importWithRetry } from '../../base/util/lazy-import.ts';
import type { StageContext } from './context.ts';
import type { Point } from '../layout/geometry.ts';
import type { NodeMark } from '../scene/scene.ts';
import { nodeAt, selectionOf, type Hit } from './hit-test.ts';
import { clickItem, extendsSelection, groupOf } from '../gestures/board.ts';
import { isFinger, type Gesture } from '../gestures/press.ts';
import { dragSelectionBox } from '../gestures/selection-box.ts';
import { beginMove, carryNodes } from './move-nodes.ts';
import { addLink, addNode } from './edits.ts';
import type * as Tools from './tools.ts';

export function beginGesture(context: StageContext, thing: Hit, at: Point, press: PointerEvent): Gesture {
  const [tool, finger] = [context.tool(), isFinger(press)];
  if (tool === 'scissors' || (press.shiftKey && !thing)) {
    return whenLoaded(({ drawPen }) => drawPen(context, thing, at, finger));
  }
  if ((thing?.kind === 'rim' && !extendsSelection(press)) || (tool === 'add' && thing?.kind === 'node')) {
    return whenLoaded(({ drawWire }) => drawWire(context, thing.id));
  }
  const node = thing?.kind === 'node' || thing?.kind === 'rim' ? context.scene().node(thing.id) : undefined;
  if (node) return dragNode(context, node, at, press);
  if (thing?.kind === 'packet') {
    // Pause at once, without waiting for the gesture's module.
    context.session.player.pause();
    return whenLoaded(({ grabPacket }) => grabPacket(context, thing.id));
  }
  return dragSelectionBox(context.board, press, {
    root: context.root,
    centres: () => context.scene().nodes.map(({ spec, box }) => [spec.id, box]),
    click: (end) => (!thing && tool === 'add' ? addNode(context, end) : context.session.select(selectionOf(thing))),
  });
}

/** Wraps a lazily loaded gesture: input that arrives before the module is replayed in order. */
function whenLoaded(begin: (tools: typeof Tools) => Gesture): Gesture {
  const gesture = importWithRetry(() => import('./tools.ts')).then(begin);
  const forward = (what: (does: Gesture) => void): void => void gesture.then(what);
  return {
    move: (at) => forward((does) => does.move(at)),
    end: (at, moved) => forward((does) => does.end(at, moved)),
    cancel: () => forward((does) => does.cancel()),
  };
}

function dragNode(context: StageContext, { spec: { id }, links }: NodeMark, at: Point, press: PointerEvent): Gesture {
  const { board, session } = context;
  const moving = beginMove(context, id);
  return {
    move: (to) => carryNodes(context, moving.shift({ x: to.x - at.x, y: to.y - at.y })),
    end(to, moved) {
      if (!moved) return clickItem(board, id, press);
      const isAlone = groupOf(board, id).length === 1;
      if (isAlone && board.selected().length > 1) board.select([id]);
      // While drawing, a node dropped on another node means a link: the user just missed the rim.
      const target = isAlone && session.store.getState().info.scenario.runs ? nodeAt(context, to, id) : undefined;
      if (!target) return moving.drop();
      moving.cancel();
      if (!links.some(({ spec }) => spec.ends.includes(target.spec.id))) addLink(context, id, target.spec.id);
    },
    cancel: () => moving.cancel(),
  };
}
