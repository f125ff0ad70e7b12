import type { AccountDraft } from '../../../core/model/work/account.ts';
import { isEventOf, stateOf } from '../../shared/folds/access.ts';
import { keyOf, roundTripWith, timedByNotes } from '../../shared/folds/headline.ts';
import { sendsStream } from './checks.ts';
import { grpc } from './protocol.ts';
import { grpcSettings } from './settings.ts';

function endOpenMessages(work: AccountDraft, isCancelled: boolean): void {
  for (const key of work.openKeys(null)) {
    if (isCancelled) work.withdraw(key);
    else work.lose(key);
  }
}

/** The messages of a stream, from their creation to the end of their handling, including the wait for the window. */
export const grpcHeadline = timedByNotes({
  unit: 'messages',
  needs: roundTripWith('grpc', grpcSettings, 'handling'),
  notes: {
    'grpc.send': (work, { node, number }) => work.send(keyOf(node, number)),
    'grpc.handled'(work, { peer, number }, { worldView }) {
      // A single request or answer is no message of the stream, so it counts only while it waits, or if it fails.
      if (sendsStream(worldView, peer)) work.deliver(keyOf(peer, number));
      else work.passOn(keyOf(peer, number));
    },
    'grpc.end'(work, { status }) {
      if (status !== 'OK') endOpenMessages(work, status === 'CANCELLED');
    },
    // The server sends on until it learns of the end. Only a cancellation comes as a message.
    'grpc.stop': (work, _args, { event }) => endOpenMessages(work, event.input.kind === 'receive'),
  },
  on: ['timer'],
  observe(work, { event, worldView }) {
    const state = isEventOf(grpc, event) ? stateOf(grpc, worldView, event.node) : undefined;
    if (state?.phase !== 'open' || state.outgoing.made === state.outgoing.sent) return;
    work.send(keyOf(event.node, state.outgoing.made));
  },
});
