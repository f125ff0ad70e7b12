import type { BranchEdit } from '../../../workers/service/contract.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import type { Frame } from '../state/types.ts';
import { changesBetween, topologyOfFrame } from './network-changes.ts';

/**
 * Some protocols cannot take in a new member while they run. If `action` adds a node under such a protocol, returns an
 * edit that restarts the run from time 0 on the enlarged network.
 * @returns null if no restart is needed
 */
export function restartForNewNode(
  action: Intervention,
  { runs, processes, topology }: Scenario,
  frame: Pick<Frame, 'nodes' | 'links'>,
): BranchEdit | null {
  const drawn = action.kind === 'redraw' ? action.changes : action.kind === 'add-node' ? [action] : [];
  if (
    !runs ||
    !drawn.some((change) => change.kind === 'add-node' && change.like === undefined) ||
    processes.every(({ protocol }) =>
      Object.values(appearanceOf(protocol)?.members?.({}).kinds ?? {}).includes('by-itself'),
    )
  ) {
    return null;
  }
  return {
    kind: 'draw',
    do: { kind: 'run', runs, changes: [...changesBetween(topology, topologyOfFrame(frame)), ...drawn] },
  };
}
