import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';

/** The gateways' batches, from their first sending to the log. */
export const fleetHeadline = timedByNotes({
  unit: 'batches',
  notes: {
    'fleet.send': (watch, { node, number }) => watch.send(keyOf(node, number)),
    'fleet.store': (watch, { from, number }) => watch.deliver(keyOf(from, number)),
  },
});
