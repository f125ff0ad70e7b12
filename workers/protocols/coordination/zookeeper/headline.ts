import { isEventOf } from '../../shared/folds/access.ts';
import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';
import { zookeeper } from './protocol.ts';

/** The clients' requests without their pings. Those that are pending when a connection ends have failed. */
export const zookeeperHeadline = timedByNotes({
  unit: 'requests',
  notes: { 'zookeeper.disconnected': (watch, { node }) => watch.failAllOf(String(node)) },
  observe(watch, event) {
    if (!isEventOf(zookeeper, event)) return;
    const { node, input, effects } = event;
    if (input.kind === 'receive' && input.message.kind === 'Response') watch.deliver(keyOf(node, input.message.xid));
    for (const effect of effects) {
      if (effect.kind !== 'send' || effect.message.kind !== 'Request') continue;
      if (effect.message.operation.type !== 'ping') watch.request(keyOf(node, effect.message.xid));
    }
  },
});
