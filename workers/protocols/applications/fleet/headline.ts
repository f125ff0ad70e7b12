import type { Headline } from '../../../core/model/headline.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import { emptyTable, tableGet, tableRemove, tableSet, type Table } from '../../../core/util/table.ts';
import { configOf, isEventOf, stateOf } from '../../shared/folds/access.ts';
import { keyOf } from '../../shared/folds/headline.ts';
import { notesOf } from '../../shared/folds/notes.ts';
import { fleet } from './protocol.ts';

/**
 * `begun`: by gateway, when each batch in its buffer got its first reading. `lingered`: for each batch under way, the
 * planned part of its wait in the buffer.
 */
type Batches = { readonly begun: Table<readonly Nanoseconds[]>; readonly lingered: Table<Nanoseconds> };

/**
 * The gateways' batches, from their first reading to the log. The planned wait for more readings counts in the delay,
 * but makes no batch overdue. Each gateway is a group: one may be cut off alone.
 */
export const fleetHeadline: Headline<Batches> = {
  unit: 'batches',
  on: ['fleet.send', 'fleet.store', 'timer', 'start'],
  initial: { begun: emptyTable(), lingered: emptyTable() },
  observe(work, { event, worldView }, { begun, lingered }) {
    for (const { from, number } of notesOf(event, 'fleet.store')) {
      work.deliver(keyOf(from, number), tableGet(lingered, keyOf(from, number)));
      lingered = tableRemove(lingered, keyOf(from, number));
    }
    if (!isEventOf(fleet, event)) return { begun, lingered };
    const { node, time } = event;
    const state = stateOf(fleet, worldView, node);
    if (state?.role !== 'gateway') return { begun, lingered };
    const { linger, batchSize } = configOf(fleet, worldView, node)!;
    const buffered = [...(tableGet(begun, node) ?? [])];
    const isUrgent = notesOf(event, 'fleet.hear').some(({ form }) => form === 'first');
    for (const { number } of notesOf(event, 'fleet.send')) {
      const first = isUrgent ? time : (buffered.shift() ?? time);
      const due = Math.min(time, first + linger);
      work.send(keyOf(node, number), 1, node, due);
      lingered = tableSet(lingered, keyOf(node, number), due - first);
    }
    const waiting = Array.from({ length: Math.ceil(state.waiting / batchSize) }, (_batch, at) => buffered[at] ?? time);
    return { begun: tableSet(begun, node, waiting), lingered };
  },
};
