import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';

/** The clients' writes. One that a client gives up has failed: it is not repeated. */
export const multiPrimaryHeadline = timedByNotes({
  unit: 'writes',
  notes: {
    'multi-primary.read': (work, { node, number }) => work.request(keyOf(node, number)),
    'multi-primary.ask': (work, { node, number }) => work.request(keyOf(node, number)),
    'multi-primary.done': (work, { node, number }) => work.deliver(keyOf(node, number)),
    'multi-primary.give-up': (work, { node, number }) => work.timeOut(keyOf(node, number)),
  },
});
