import type { RecordingExtras } from '../../../workers/service/contract.ts';
import { embedding } from '../../base/preferences/embedding.ts';
import { ownBranch } from '../state/previews.ts';
import type { RunOnPage } from '../state/runs.ts';
import type { Session } from '../state/types.ts';
import { extrasOf, sharedEvent } from '../state/view-state.ts';

/** The absolute URL of the full page with this hash. In an embedded frame, the frame's query string is dropped. */
export function pageAddress(hash: string): string {
  const url = new URL(embedding ? location.pathname + hash : hash, location.href);
  // A share link has its own playhead position, so remove the query options that would override it.
  for (const option of ['paused', 'at', 'present']) url.searchParams.delete(option);
  return url.href;
}

/** The URL of a share link to the current branch at `event`; null if the recording is too long for a link. */
export async function linkWith(
  { simulator, store }: Session,
  event: number,
  extras: RecordingExtras,
): Promise<string | null> {
  const state = store.getState();
  const hash = await simulator.share(state.info.run, ownBranch(state), event, extras);
  return hash === null ? null : pageAddress(hash);
}

/** A share link to the runs on the page, with their current view. */
export async function shareLinkOf(runs: readonly RunOnPage[], comment: string): Promise<string | null> {
  const [first, second] = runs.map((run) => run.session);
  return first ? linkWith(first, sharedEvent(first), await extrasOf(first, second, comment)) : null;
}
