import type { Headline } from '../../../core/model/headline.ts';
import { SECOND } from '../../../core/model/time.ts';
import { lookUp } from '../../../core/util/names.ts';
import { configOf, stateOf } from '../../shared/folds/access.ts';
import { keyOf, longestSetting } from '../../shared/folds/headline.ts';
import { notesOf } from '../../shared/folds/notes.ts';
import { fleet } from './protocol.ts';
import { fleetSettings } from './settings.ts';

/**
 * A batch gets its number only when it leaves, so those in a buffer are known by their turn. `turns`: how many have
 * left each gateway's buffer. `underWay`: their keys, by gateway and number.
 */
type Batches = {
  readonly turns: { readonly [gateway: string]: number };
  readonly underWay: { readonly [batch: string]: string };
};

const linger = longestSetting('fleet', fleetSettings, 'linger');
const deadline = longestSetting('fleet', fleetSettings, 'deadline');

/**
 * The gateways' batches, from their first reading to the log, which includes the wait in the buffer. Each gateway is a
 * group: one may be cut off alone.
 */
export const fleetHeadline: Headline<Batches> = {
  unit: 'batches',
  needs: linger,
  overdueAfter: (scenario) => linger(scenario) + Math.max(SECOND, deadline(scenario)),
  on: ['fleet.send', 'fleet.store', 'timer'],
  initial: { turns: {}, underWay: {} },
  observe(work, { event, worldView }, batches) {
    let { turns, underWay } = batches;
    for (const { from, number } of notesOf(event, 'fleet.store')) {
      const { [keyOf(from, number)]: key = keyOf(from, number), ...others } = underWay;
      work.deliver(key);
      underWay = others;
    }
    const { node } = event;
    const state = node === null ? undefined : stateOf(fleet, worldView, node);
    if (node === null || state?.role !== 'gateway') return { turns, underWay };
    let turn = lookUp(turns, node) ?? 0;
    const isUrgent = notesOf(event, 'fleet.hear').some(({ form }) => form === 'first');
    for (const { number } of notesOf(event, 'fleet.send')) {
      const key = isUrgent ? keyOf(node, number) : keyOf(node, 'turn', turn++);
      work.send(key, 1, node);
      underWay = { ...underWay, [keyOf(node, number)]: key };
      turns = { ...turns, [node]: turn };
    }
    const waiting = Math.ceil(state.waiting / configOf(fleet, worldView, node)!.batchSize);
    for (let last = turn + waiting - 1; last >= turn && !work.isOpen(keyOf(node, 'turn', last)); last--) {
      work.send(keyOf(node, 'turn', last), 1, node);
    }
    return { turns, underWay };
  },
};
