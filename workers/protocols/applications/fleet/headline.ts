import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';

/** The gateways' batches, from their first sending to the log. Each gateway is a group: one may be cut off alone. */
export const fleetHeadline = timedByNotes({
  unit: 'batches',
  notes: {
    'fleet.send': (work, { node, number }) => work.send(keyOf(node, number), 1, String(node)),
    'fleet.store': (work, { from, number }) => work.deliver(keyOf(from, number)),
  },
});
