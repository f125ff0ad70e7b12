import { stepRows, type SearchSteps, type StepEntry } from '../../../core/model/presentation/search-steps.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { tableForEach, tableGet } from '../../../core/util/table.ts';
import type { Label, State } from './state.ts';
import type { StepRecorderOf } from '../../../core/model/presentation/steps.ts';
import { compareNames } from '../../../core/util/names.ts';
import { stateOf } from '../../shared/folds/access.ts';
import { dijkstra } from './protocol.ts';

/**
 * Builds the textbook table of the search so far, with one row per settled node. A path first appears in the row that
 * settles its predecessor. If several paths have equal cost, only the first is shown.
 */
export function stepTable({ labels, source }: State): SearchSteps {
  const nodes: NodeId[] = [];
  const order: NodeId[] = [];
  tableForEach(labels, ({ settled }, node) => {
    if (node !== source) nodes.push(node);
    if (settled !== null) order[settled] = node;
  });
  nodes.sort(compareNames);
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

/** Only a search that runs step by step has a table: any other merely provides routes for another protocol. */
export const dijkstraSteps: StepRecorderOf = ({ processes }, nameOf) => {
  if (!processes.some(({ protocol, config }) => protocol === 'dijkstra' && config['stepped'])) return null;
  return {
    tables: (worldView) =>
      worldView.nodes.flatMap((node) => {
        const state = stateOf(dijkstra, worldView, node);
        if (!state) return [];
        const [[, ...columns] = [], ...rows] = stepRows(stepTable(state), nameOf);
        const source = nameOf(state.source);
        const title = { en: `Shortest paths from ${source}`, zh: `从 ${source} 出发的最短路径` };
        return { title, columns: [{ en: 'step', zh: '步骤' }, ...columns], rows };
      }),
  };
};
