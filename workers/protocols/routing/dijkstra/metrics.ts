import type { MetricName } from '../../../core/model/presentation/texts.ts';
import type { NoteKey } from '../../../core/model/note.ts';
import type { Metric } from '../../../core/model/invariant.ts';
import { notesIn } from '../../shared/folds/notes.ts';

const BEGINS = 'dijkstra.initialise';

/**
 * A metric that counts the given kinds of step since the search last restarted; null if no search runs step by step.
 */
function searchCounter(name: MetricName, keys: readonly NoteKey[]): Metric<number | null> {
  return {
    name,
    on: [BEGINS, ...keys],
    initial: null,
    step: (before, event) =>
      notesIn(event).reduce((count, { key }) => (key === BEGINS ? 0 : count + Number(keys.includes(key))), before ?? 0),
    read: (count) => count,
  };
}

export const dijkstraMetrics: readonly Metric[] = [
  searchCounter('nodesSettled', ['dijkstra.settle']),
  searchCounter('edgesExamined', [
    'dijkstra.find',
    'dijkstra.improve',
    'dijkstra.replace',
    'dijkstra.equal',
    'dijkstra.keep',
    'dijkstra.already-settled',
  ]),
  searchCounter('distancesImproved', ['dijkstra.improve']),
];
