import type { Frame, Session, Tool } from '../../run/state/types.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import type { LinkId } from '../../../workers/core/model/topology.ts';
import type { Camera } from '../paint/camera.ts';
import type { Scene } from '../scene/scene.ts';
import type { Board } from '../gestures/board.ts';
import type { Sheet } from '../scene/positions.ts';
import type { StagePicture } from '../picture.ts';
import type { Arrangement } from '../arrangement.ts';
import type { Focus } from './focus.ts';
import type { StageMenu } from './menu.ts';

/** What a mounted stage hands to its input, which loads later. */
export type StageParts = {
  readonly session: Session;
  readonly root: HTMLElement;
  /** Aborted when the stage unmounts. A listener that outlived it would keep the whole run in memory. */
  readonly closed: AbortSignal;
  readonly sheet: Sheet;
  readonly camera: Camera;
  readonly picture: StagePicture;
  readonly arrangement: Arrangement;
  readonly focus: Focus;
  readonly redraw: () => void;
  readonly showMenu: (menu: StageMenu) => void;
};

/** The stage's interface for gestures and keys. */
export type StageContext = StageParts & {
  readonly board: Board;
  /** The links that the user has drawn, including those not in the scene yet. */
  readonly drawnLinks: Set<LinkId>;
  readonly scene: () => Scene;
  readonly frame: () => Frame | null;
  readonly tool: () => Tool;
  /** Applies an intervention. The cuts of the links in `opening` are animated. */
  readonly act: (intervention: Intervention, opening?: readonly LinkId[]) => void;
  /** Restores the links that one action has cut, by the key of their group. */
  readonly heal: (group: string) => void;
};
