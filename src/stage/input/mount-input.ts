import type { MountedStage } from '../mount.ts';
import { healAction } from '../scene/cuts.ts';
import type { StageContext, StageParts } from './context.ts';
import { mountGestures } from './gestures.ts';
import { mountKeyboard } from './keyboard.ts';
import { followMoves } from './move-nodes.ts';
import { networkBoard, stages } from './network-board.ts';

/** Attaches pointer and keyboard input, which load after the first paint and end with the stage. */
export function mountInput(stage: MountedStage): void {
  const context = stage.connect(contextOf);
  stages.set(context.session, context);
  followMoves(context);
  mountGestures(context);
  mountKeyboard(context);
}

function contextOf(parts: StageParts): StageContext {
  const { session, picture, arrangement } = parts;
  const act: StageContext['act'] = (intervention, opening = []) => {
    for (const link of opening) picture.opening.add(link);
    void session.act(intervention);
  };
  return {
    ...parts,
    board: networkBoard(session),
    drawnLinks: new Set(),
    scene: () => arrangement.scene,
    frame: () => session.player.frame(),
    tool: () => session.store.getState().tool,
    act,
    heal(key) {
      const split = picture.splits.list.find(({ group }) => group.key === key);
      const action = split && healAction(split.group);
      if (action) act(action);
    },
  };
}
