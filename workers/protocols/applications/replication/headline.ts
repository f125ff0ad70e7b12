import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';

/** The clients' writes. One that a client gives up has failed, and its repetition is a new request. */
export const replicationHeadline = timedByNotes({
  unit: 'writes',
  notes: {
    'replication.ask': (work, { node, number }) => work.request(keyOf(node, number)),
    'replication.done': (work, { node, number }) => work.deliver(keyOf(node, number)),
    'replication.give-up': (work, { node, number }) => work.timeOut(keyOf(node, number)),
  },
});
