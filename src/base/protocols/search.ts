import type { Family } from '../../../workers/core/model/presentation/family.ts';
import { searchOf, type Found } from '../../../workers/io/scenarios/search.ts';

let search: ((query: string) => Found) | null = null;

/** The index is built for the first query, and kept: the built-in families never change. */
export function findScenarios(families: readonly Family[], query: string): Found {
  if (families.length === 0) return { topic: null, scenarios: [], isPartial: false };
  search ??= searchOf(families);
  return search(query);
}
