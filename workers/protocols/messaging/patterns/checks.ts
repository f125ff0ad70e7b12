/** The messaging patterns' invariants, and the bug switches that violate them. */
import { notesOf, foldMetric } from '../../shared/folds/notes.ts';
import type { Invariant, Metric } from '../../../core/model/invariant.ts';
import type { BugSwitch } from '../../../core/model/protocol.ts';
import { emptyTable, tableGet, tableSet, type Table } from '../../../core/util/table.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { causalOrder, configAt, fifoOrder, totalOrder } from './checks-order.ts';
import { hasSeen, withSeen, type SeenNumbers } from '../../shared/streams/duplicates.ts';
import { onTheWay, tallied } from './tally.ts';
import { encodeRecord, recordOf } from './encoding.ts';
import { isAnswered } from './next-hops.ts';
import { offUnless } from '../../shared/folds/access.ts';
import { patterns } from './protocol.ts';
import { checkNotes } from '../../shared/folds/checks.ts';

export const patternsBugs: readonly BugSwitch[] = [
  {
    name: 'duplicates-handled',
    rule: 'MQTT 5.0, section 4.3.3: a receiver remembers what it has had until its sender cannot send it again',
  },
  {
    name: 'order-ignored',
    rule: 'Birman, Schiper and Stephenson 1991, section 5.1: a message is held back until those that belong before it are there',
  },
  { name: 'window-ignored', rule: 'RFC 9293, section 3.8.6: a sender has no more in flight than its window' },
];

/** By receiver: which messages it has handled. */
const exactlyOnce: Invariant<Table<Table<SeenNumbers>>> = {
  name: 'patterns.exactly-once',
  source: 'MQTT 5.0, section 4.3.3, "Exactly once delivery"',
  isOff: offUnless(patterns, ({ delivery }) => delivery === 'exactly-once'),
  on: ['patterns.handled'],
  initial: emptyTable<Table<SeenNumbers>>(),
  step(value, event, worldView, broken) {
    let all = value;
    if (configAt(worldView, event)?.delivery !== 'exactly-once') return all;
    for (const args of notesOf(event, 'patterns.handled')) {
      const { node, origin, number } = args;
      const had = tableGet(all, node) ?? emptyTable<SeenNumbers>();
      if (hasSeen(had, args)) broken({ node, origin, number });
      all = tableSet(all, node, withSeen(had, args));
    }
    return all;
  },
};

const windowKept = checkNotes('patterns.send', {
  name: 'patterns.window',
  source: 'RFC 9293, section 3.8.6',
  isOff: offUnless(patterns, (config) => isAnswered(config) && (config.manner === 'synchronous' || config.window > 0)),
  violation({ underway }, event, worldView) {
    const config = configAt(worldView, event);
    if (!config || !isAnswered(config)) return null;
    const most = config.manner === 'synchronous' ? 1 : config.window;
    return most > 0 && underway > most ? { node: event.node, underway, most } : null;
  },
});

export const patternsInvariants: readonly Invariant[] = [exactlyOnce, fifoOrder, causalOrder, totalOrder, windowKept];

/**
 * Delay from when a message is sent until a receiver has it; throughput = data ÷ time; reliability = delivered ÷ sent,
 * excluding messages in flight.
 */
export const patternsMetrics: readonly Metric[] = [
  foldMetric('messagesSent', tallied, ({ messages }) => messages),
  foldMetric('messageCopies', tallied, ({ copies }) => copies),
  foldMetric('messagesWanted', tallied, ({ wanted }) => wanted),
  foldMetric('messagesDelivered', tallied, ({ delivered }) => delivered),
  foldMetric('messagesOnTheWay', tallied, onTheWay),
  foldMetric('messagesAgain', tallied, ({ again }) => again),
  foldMetric('messageDelayMeanMs', tallied, ({ delivered, delaySum }) =>
    delivered === 0 ? null : delaySum / delivered / MILLISECOND,
  ),
  foldMetric('messageDelayMaxMs', tallied, ({ delivered, delayMax }) =>
    delivered === 0 ? null : delayMax / MILLISECOND,
  ),
  foldMetric('messageThroughputKbps', tallied, ({ bytes }, { time }) =>
    time === 0 ? null : (bytes * 8) / 1000 / (time / SECOND),
  ),
  {
    name: 'recordBytes',
    concerns: ({ processes }) => processes.some(({ config }) => config['record'] === 'single'),
    on: ['patterns.send'],
    initial: null,
    step(_before, event, worldView) {
      const config = configAt(worldView, event);
      if (!config || config.encoding === 'none') return null;
      return encodeRecord(config.encoding, recordOf(config, event.node!, 1)).length;
    },
    read: (bytes) => (typeof bytes === 'number' ? bytes : null),
  },
  foldMetric('messageReliability', tallied, (value) => {
    const decided = value.wanted - onTheWay(value);
    return decided === 0 ? null : value.delivered / decided;
  }),
];
