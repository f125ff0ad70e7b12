import type { BranchEdit } from '../../../workers/service/contract.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import type { Frame } from '../state/types.ts';
import { changesBetween, topologyOfFrame } from './network-changes.ts';

/**
 * The edit that restarts a run with a newly drawn node, for protocols whose members are fixed at the start.
 * @returns null where the run can go on
 */
export function restartForNewNode(
  action: Intervention,
  { runs, processes, topology }: Scenario,
  frame: Pick<Frame, 'nodes' | 'links'>,
): BranchEdit | null {
  const drawn = action.kind === 'redraw' ? action.changes : action.kind === 'add-node' ? [action] : [];
  if (
    !runs ||
    !drawn.some(({ kind }) => kind === 'add-node') ||
    processes.every(({ protocol }) => appearanceOf(protocol)?.admitsNodes)
  ) {
    return null;
  }
  return {
    kind: 'draw',
    do: { kind: 'run', runs, changes: [...changesBetween(topology, topologyOfFrame(frame)), ...drawn] },
  };
}
