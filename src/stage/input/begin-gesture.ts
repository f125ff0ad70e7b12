/** Which gesture a press begins: it depends on the tool, and on what is pressed. */
import { recordMove } from '../../run/state/moves.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import type { Gesture, StageContext } from './context.ts';
import type { Point } from '../layout/geometry.ts';
import type { NodeMark } from '../scene/scene.ts';
import { nodeAt, selectionOf, type Hit } from './hit-test.ts';

/** What a press at this place begins. */
export function beginGesture(
  context: StageContext,
  thing: Hit,
  at: Point,
  { shift, finger }: { readonly shift: boolean; readonly finger: boolean },
): Gesture {
  const tool = context.tool();
  if (tool === 'scissors' || (shift && !thing)) {
    return coming(
      importWithRetry(() => import('./tools.ts')).then(({ drawPen }) => drawPen(context, thing, at, finger)),
    );
  }
  if (thing?.kind === 'rim' || (tool === 'add' && thing?.kind === 'node')) {
    const { id } = thing;
    return coming(importWithRetry(() => import('./tools.ts')).then(({ drawWire }) => drawWire(context, id)));
  }
  const node = thing?.kind === 'node' ? context.scene().node(thing.id) : undefined;
  if (node) return dragNode(context, node, at);
  if (thing?.kind === 'packet') {
    // Time stops at once, whatever has to come first.
    context.session.player.pause();
    const { id } = thing;
    return coming(importWithRetry(() => import('./tools.ts')).then(({ grabPacket }) => grabPacket(context, id)));
  }
  return {
    move: () => {},
    end: (end, moved) => {
      if (moved) return;
      if (!thing && tool === 'add') context.addNode(end);
      else context.session.select(selectionOf(thing));
    },
    cancel: () => {},
  };
}

/** A gesture whose script comes a moment later: what happens until then is told to it in its order. */
function coming(gesture: Promise<Gesture>): Gesture {
  const tell = (what: (does: Gesture) => void): void => void gesture.then(what);
  return {
    move: (at) => tell((does) => does.move(at)),
    end: (at, moved) => tell((does) => does.end(at, moved)),
    cancel: () => tell((does) => does.cancel()),
  };
}

function dragNode(context: StageContext, node: NodeMark, at: Point): Gesture {
  const {
    home,
    spec: { id },
  } = node;
  const grip = { x: node.box.x - at.x, y: node.box.y - at.y };
  return {
    move: (to) => context.carryNode(node, context.camera.unproject({ x: to.x + grip.x, y: to.y + grip.y })),
    end(to, moved) {
      if (!moved) return context.session.select({ kind: 'node', id });
      // Whoever draws, and drops a node on another one, has missed its rim by a little.
      const target = context.session.store.getState().info.scenario.runs ? nodeAt(context, to, id) : undefined;
      context.moveNode(node, target ? home : node.home);
      recordMove(context.session, id, home, node.home);
      if (target && !node.links.some(({ spec }) => spec.ends.includes(target.spec.id))) {
        context.addLink(id, target.spec.id);
      }
    },
    cancel() {
      if (node.home !== home) context.moveNode(node, home);
    },
  };
}
