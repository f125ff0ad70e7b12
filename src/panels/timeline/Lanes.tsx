import { use, type ReactNode } from 'react';
import type { BranchId } from '../../../workers/service/contract.ts';
import { useText } from '../../base/i18n/text.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { CompareContext } from '../../run/session/compare-context.ts';
import type { PlacedLane } from './lanes.ts';

/** How far below the rail the labels lie (px). */
export const LANE_DROP = 17;

/** The path from the rail to a branch's label: along the underside of the rail, then down. */
export function lanePath({ fork, left }: PlacedLane, y: number): string {
  const straight = left - fork - 18;
  // A label that had to move left lies below its fork, and a path would cross it.
  if (left < fork) return '';
  return straight > 0
    ? `M${fork} ${y}c4 0 4 5 8 5h${straight}c6 0 4 ${LANE_DROP - 5} 10 ${LANE_DROP - 5}`
    : `M${fork} ${y}c4 0 3 ${LANE_DROP} 10 ${LANE_DROP}h4`;
}

type Props = {
  readonly lanes: readonly PlacedLane[];
  readonly top: number;
  readonly choose: (branch: BranchId) => void;
};

/** The other branches. Each has a button at the end of its path, and another that shows it beside this branch. */
export function Lanes({ lanes, top, choose }: Props): ReactNode {
  const text = useText();
  const { pair, compareBranch } = use(CompareContext);
  return lanes.map(({ branch, left, room, name, shown }) => (
    <span key={branch} className="lanebuttons" style={{ left, top, maxWidth: room }}>
      <button type="button" className="lane" title={name} onClick={() => choose(branch)}>
        {shown}
      </button>
      {pair ? null : (
        <IconButton icon="beside" name={text('drawer.branches.beside')} onClick={() => void compareBranch(branch)} />
      )}
    </span>
  ));
}
