import { isEventOf } from '../../shared/folds/access.ts';
import { keyOf, processInputs, timedByNotes } from '../../shared/folds/headline.ts';
import { zookeeper } from './protocol.ts';

/**
 * The clients' requests without their pings. Those that are pending when a connection ends have failed. A client
 * without a connection asks nothing, so connecting again counts as a request.
 */
export const zookeeperHeadline = timedByNotes({
  unit: 'requests',
  notes: {
    'zookeeper.disconnected'(work, { node }) {
      const reconnect = keyOf(node, 'connect');
      for (const key of work.openKeys(String(node))) if (key !== reconnect) work.fail(key);
      work.request(reconnect);
    },
    'zookeeper.connected': (work, { node }) => work.deliver(keyOf(node, 'connect')),
    'zookeeper.session-over': (work, { node }) => work.fail(keyOf(node, 'connect')),
    'zookeeper.close': (work, { node }) => work.fail(keyOf(node, 'connect')),
  },
  on: processInputs,
  observe(work, { event }) {
    if (!isEventOf(zookeeper, event)) return;
    const { node, input, effects } = event;
    if (input.kind === 'receive' && input.message.kind === 'Response') work.deliver(keyOf(node, input.message.xid));
    for (const effect of effects) {
      if (effect.kind !== 'send' || effect.message.kind !== 'Request') continue;
      if (effect.message.operation.type !== 'ping') work.request(keyOf(node, effect.message.xid));
    }
  },
});
