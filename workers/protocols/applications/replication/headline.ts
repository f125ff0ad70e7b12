import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';

/**
 * The clients' writes. A client repeats one until it is confirmed, so it is timed from its first attempt. Each client
 * is a group: a cut may stop one alone.
 */
export const replicationHeadline = timedByNotes({
  unit: 'writes',
  notes: {
    'replication.ask': (work, { node, number }) => work.request(keyOf(node, number), node),
    'replication.done': (work, { node, number }) => work.deliver(keyOf(node, number)),
  },
});
