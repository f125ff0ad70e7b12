import type { StepEntry, StepTable } from '../../../core/model/presentation/steps.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { tableForEach, tableGet } from '../../../core/util/table.ts';
import type { Label, State } from './state.ts';

const byName = (a: NodeId, b: NodeId): number =>
  /^\d+$/.test(a) && /^\d+$/.test(b) ? Number(a) - Number(b) : a < b ? -1 : 1;

/**
 * Builds the textbook table of the search so far, with one row per settled node. A path first appears in the row that
 * settles its predecessor. If several paths have equal cost, only the first is shown.
 */
export function stepTable({ labels, source }: State): StepTable {
  const nodes: NodeId[] = [];
  const order: NodeId[] = [];
  tableForEach(labels, ({ settled }, node) => {
    if (node !== source) nodes.push(node);
    if (settled !== null) order[settled] = node;
  });
  nodes.sort(byName);
  const entryAt = ({ settled, distance, predecessors, replaced = [] }: Label, step: number): StepEntry | null => {
    if (settled !== null && settled <= step) return null;
    const paths = [...replaced, { distance, predecessor: predecessors[0]?.node ?? null }];
    const known = paths.findLast(
      ({ predecessor }) => predecessor !== null && tableGet(labels, predecessor)!.settled! <= step,
    );
    return known ?? { distance: null, predecessor: null };
  };
  return {
    nodes,
    steps: order.map((settled, step) => ({
      settled,
      entries: nodes.map((node) => entryAt(tableGet(labels, node)!, step)),
    })),
  };
}
