/** What the gossip layer has last found out about each machine. */
import type { TapeEvent } from '../../../core/model/event.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { tableGet, tableSet, type Table } from '../../../core/util/table.ts';
import { notesOf } from '../../shared/folds/notes.ts';

/** `by` has probed the machine. `told`: those that know that no answer came, which is nobody after an answer. */
export type Probed = { readonly by: NodeId; readonly told: readonly NodeId[] };

export function followProbes(before: Table<Probed>, event: TapeEvent): Table<Probed> {
  let all = before;
  for (const { node, member } of notesOf(event, 'gossip.answered')) all = tableSet(all, member, { by: node, told: [] });
  for (const { node, member, from } of notesOf(event, 'gossip.suspect')) {
    const known = tableGet(all, member);
    const { by, told } = known?.told.length ? known : { by: String(from), told: [] };
    all = tableSet(all, member, { by, told: [...new Set([...told, node])] });
  }
  return all;
}
