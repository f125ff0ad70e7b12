import type { StageView } from '../../../workers/core/model/presentation/stage-view.ts';
import type { Session } from '../../run/state/types.ts';

/** What a view on the stage gets: one run, also of a pair, and the room to fill (px). */
export type StageViewProps = {
  readonly session: Session;
  readonly view: StageView;
  readonly width: number;
  readonly height: number;
};
