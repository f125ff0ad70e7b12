import type { Metric } from '../../../core/model/invariant.ts';
import { notesIn } from '../../shared/folds/notes.ts';

const BEGINS = 'dijkstra.initialise';

/**
 * A metric that counts the given kinds of step since the search last restarted; null if no search runs step by step.
 */
function searchCounter(name: string, steps: readonly string[]): Metric<number | null> {
  const keys = steps.map((step) => `dijkstra.${step}`);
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
  searchCounter('nodesSettled', ['settle']),
  searchCounter('edgesExamined', ['find', 'improve', 'replace', 'equal', 'keep', 'already-settled']),
  searchCounter('distancesImproved', ['improve']),
];
