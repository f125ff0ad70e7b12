import type { Kept } from '../model/placement.ts';
import type { BranchEdit } from './branch.ts';

/** What an edit of a scenario's source has kept of the run before it. */
export function keptBy(edit: BranchEdit | null | undefined): Kept | undefined {
  return edit?.kind === 'draw' && edit.do.kind === 'source' ? edit.do.kept : undefined;
}
