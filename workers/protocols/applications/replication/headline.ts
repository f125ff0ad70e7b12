import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';

/** The clients' writes. One that a client gives up has failed, and its repetition is a new request. */
export const replicationHeadline = timedByNotes({
  unit: 'requests',
  notes: {
    'replication.ask': (watch, { node, number }) => watch.request(keyOf(node, number)),
    'replication.done': (watch, { node, number }) => watch.deliver(keyOf(node, number)),
    'replication.give-up': (watch, { node, number }) => watch.fail(keyOf(node, number)),
  },
});
