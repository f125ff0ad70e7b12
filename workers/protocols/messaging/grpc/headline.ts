import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';

/** The messages of a stream, from their sending to the end of their handling. */
export const grpcHeadline = timedByNotes({
  unit: 'messages',
  notes: {
    'grpc.send': (watch, { node, number }) => watch.send(keyOf(node, number)),
    'grpc.handled': (watch, { peer, number }) => watch.deliver(keyOf(peer, number)),
  },
});
