import type { RunOnPage } from '../state/runs.ts';
import { extrasOf, sharedEvent } from '../state/view-state.ts';

/** The part after `#` of a link to the runs as they are looked at; null where they are too long for a link. */
export async function linkOf(runs: readonly RunOnPage[], comment: string): Promise<string | null> {
  const [first, second] = runs.map((run) => run.session);
  if (!first) return null;
  const { info, branch } = first.store.getState();
  return first.simulator.share(info.run, branch, sharedEvent(first), await extrasOf(first, second, comment));
}
