import { idleDelays } from '../../shared/charts/crossings.ts';
import { keyOf, timedByNotes } from '../../shared/folds/headline.ts';
import { storeAndForward } from './protocol.ts';
import { storeAndForwardSettings } from './settings.ts';

/** A message counts once, from its first bit to its last, however many packets it has. */
export const storeAndForwardHeadline = timedByNotes({
  unit: 'messages',
  needs({ processes, topology }) {
    const { config = {}, nodes = [] } = processes.find(({ protocol }) => protocol === storeAndForward.name) ?? {};
    const path = topology.nodes.map(({ id }) => id).filter((id) => nodes === 'all' || nodes.includes(id));
    return idleDelays(topology, path, Number(config['bytes'] ?? storeAndForwardSettings.bytes.default)).at(-1) ?? 0;
  },
  notes: {
    'store-and-forward.begin': (work, { message }) => work.send(keyOf('message', message)),
    'store-and-forward.complete': (work, { message }) => work.deliver(keyOf('message', message)),
  },
});
