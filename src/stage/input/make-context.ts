import type { Session } from '../../run/state/types.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import type { LinkId, NodeId } from '../../../workers/core/model/topology.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import type { Arrangement } from '../arrangement.ts';
import type { Camera } from '../paint/camera.ts';
import { healAction } from '../scene/cuts.ts';
import type { StageContext } from './context.ts';
import { editsOf } from './edits.ts';
import type { Focus } from './focus.ts';
import type { Point } from '../layout/geometry.ts';
import type { StageMenu } from './menu.ts';
import type { StagePicture } from '../picture.ts';
import type { Sheet } from '../scene/positions.ts';
import { networkBoard, stages } from './network-board.ts';

export type ContextParts = {
  readonly session: Session;
  readonly root: HTMLElement;
  readonly closed: AbortSignal;
  readonly sheet: Sheet;
  readonly camera: Camera;
  readonly picture: StagePicture;
  readonly arrangement: Arrangement;
  readonly focus: Focus;
  readonly redraw: () => void;
  /** Opens a menu at a place of the window (px). */
  readonly openMenu: (menu: StageMenu, at: Point) => void;
};

/** Connects the stage's input to its session and its drawing. */
export function contextOf({
  session,
  root,
  closed,
  sheet,
  camera,
  picture,
  arrangement,
  focus,
  redraw,
  openMenu,
}: ContextParts): StageContext {
  const { store, player } = session;

  function act(intervention: Intervention, opening: readonly LinkId[] = []): void {
    for (const link of opening) picture.opening.add(link);
    void session.act(intervention);
  }

  function showAt(homes: ReadonlyMap<NodeId, Point>): void {
    for (const [id, home] of homes) {
      const node = arrangement.scene.node(id);
      if (node) arrangement.move(node, home);
    }
    // During playback, the next animation frame redraws anyway.
    if (!store.getState().playing) redraw();
  }

  const context: StageContext = {
    session,
    root,
    closed,
    camera,
    act,
    board: networkBoard(session),
    ...editsOf(sheet, () => context),
    appearance: picture.appearance,
    packets: picture.packets,
    over: picture.over,
    scene: () => arrangement.scene,
    frame: () => player.frame(),
    tool: () => store.getState().tool,
    carryNodes(homes) {
      const [first = ''] = homes.keys();
      picture.raise(arrangement.scene.node(first) ?? null, arrangement.scene);
      showAt(homes);
    },
    moveNodes(homes) {
      picture.raise(null, arrangement.scene);
      showAt(homes);
      sheet.put(...homes);
    },
    heal(key) {
      const split = picture.splits.list.find(({ group }) => group.key === key);
      const action = split && healAction(split.group);
      if (action) act(action);
    },
    hold(held) {
      picture.held = held;
      redraw();
    },
    focusOn: (target) => focus.give(target),
    focus: () => focus.target,
    fit: () => arrangement.fit(),
    reveal: () => arrangement.showsAll || arrangement.fit(),
    fitTo: (nodes) => arrangement.fitTo(nodes),
    openMenu(target, at) {
      // A menu opened by a key has no useful pointer position, so it opens at its target.
      const { width, height } = arrangement.size;
      const inside = at.x > 0 && at.y > 0 && at.x < width && at.y < height;
      void importWithRetry(() => import('./menu.ts')).then(({ menuOf, middleOf }) => {
        const place = target && !inside ? middleOf(context, target) : at;
        const menu = closed.aborted ? null : menuOf(context, target, place);
        const box = root.getBoundingClientRect();
        if (menu) openMenu(menu, { x: place.x + box.left, y: place.y + box.top });
      });
    },
  };
  stages.set(session, context);
  // The end of a drag, its undo and its redo move the nodes.
  const stopMoves = store.subscribe(({ moves }, before) => {
    if (moves === before.moves) return;
    const turned = moves?.findLast((move) => !before.moves?.includes(move));
    if (turned && turned.node !== null) context.moveNodes(turned.at);
  });
  closed.addEventListener('abort', stopMoves);
  return context;
}
