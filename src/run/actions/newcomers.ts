import type { BranchEdit } from '../../../workers/service/contract.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { viewOf } from '../../base/protocols/appearance.ts';
import type { Frame } from '../state/types.ts';
import { changesBetween, networkOf } from './network-changes.ts';

/**
 * A node that is drawn takes part in what runs. Where the parts are given out at the start, as in a cluster, the run
 * begins again with it.
 * @returns null where the run can go on
 */
export function restartWith(
  action: Intervention,
  { runs, processes, topology }: Scenario,
  frame: Pick<Frame, 'nodes' | 'links'>,
): BranchEdit | null {
  const drawn = action.kind === 'redraw' ? action.changes : action.kind === 'add-node' ? [action] : [];
  if (
    !runs ||
    !drawn.some(({ kind }) => kind === 'add-node') ||
    processes.every(({ protocol }) => viewOf(protocol)?.admitsNodes)
  ) {
    return null;
  }
  return {
    kind: 'draw',
    do: { kind: 'run', runs, changes: [...changesBetween(topology, networkOf(frame)), ...drawn] },
  };
}
