import type { BranchEdit } from '../../../workers/service/contract.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { interventionsOf } from '../../run/state/branches.ts';
import type { SessionState } from '../../run/state/types.ts';

/**
 * Renames a node for the whole run. A node added during the run is named by the intervention that added it.
 * @returns null if there is no such node
 */
export function renaming(
  state: Pick<SessionState, 'info' | 'branches' | 'branch'>,
  node: NodeId,
  label: string,
): BranchEdit | null {
  if (state.info.scenario.topology.nodes.some(({ id }) => id === node)) {
    return { kind: 'draw', do: { kind: 'rename', node, label } };
  }
  for (const { id, do: action } of interventionsOf(state)) {
    if (action.kind === 'add-node' && action.node.id === node) {
      return { kind: 'replace', id, do: { ...action, node: { ...action.node, label } } };
    }
    if (action.kind !== 'redraw') continue;
    const changes = action.changes.map((change) =>
      change.kind === 'add-node' && change.node.id === node ? { ...change, node: { ...change.node, label } } : change,
    );
    if (JSON.stringify(changes) !== JSON.stringify(action.changes)) {
      return { kind: 'replace', id, do: { ...action, changes } };
    }
  }
  return null;
}
