import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';

/** The clients' writes. One that a client gives up has failed, and its repetition is a new request. */
export const multiPrimaryHeadline = timedByNotes({
  unit: 'requests',
  notes: {
    'multi-primary.ask': (watch, { node, number }) => watch.request(keyOf(node, number)),
    'multi-primary.done': (watch, { node, number }) => watch.deliver(keyOf(node, number)),
    'multi-primary.give-up': (watch, { node, number }) => watch.fail(keyOf(node, number)),
  },
});
