/** A phone shows one chart at a time: some charts have their own tab, and all others share the last tab. */
import type { RunInfo } from '../../../workers/service/contract.ts';

/** Which charts are wanted: all, one by its id, or those without a tab of their own. */
export type ChartFilter =
  | { readonly kind: 'all' }
  | { readonly kind: 'one'; readonly id: string }
  | { readonly kind: 'others' };

export function passesFilter(id: string, shown: ChartFilter, { chartTabs = [] }: Pick<RunInfo, 'chartTabs'>): boolean {
  if (shown.kind === 'one') return id === shown.id;
  return shown.kind === 'all' || !chartTabs.some(({ chart }) => chart === id);
}
