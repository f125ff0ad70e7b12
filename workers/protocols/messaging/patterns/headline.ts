import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';

/** From the sender to the end of each receiver's work, with the time in the receiver's queue. */
export const patternsHeadline = timedByNotes({
  unit: 'messages',
  notes: {
    'patterns.send': (watch, { node, topic, number, receivers }) =>
      watch.send(keyOf(node, topic, number), Number(receivers)),
    'patterns.reply': (watch, { node, topic, number, receivers }) =>
      watch.send(keyOf(node, topic, number), Number(receivers)),
    'patterns.handled': (watch, { origin, topic, number }) => watch.deliver(keyOf(origin, topic, number)),
  },
  lost: (metric) => metric('messagesWanted')! - metric('messagesOnTheWay')! - metric('messagesDelivered')!,
});
