import type { Tracer } from '../../../core/model/presentation/tracer.ts';
import { holdsObject } from '../../../core/util/json-search.ts';
import { isObject, type JsonObject } from '../../../core/util/json.ts';
import { splitNames } from '../../../core/util/names.ts';
import { writeIn } from '../../shared/tracers/requests.ts';

export const replicationTracer: Tracer = {
  trace(key) {
    const [client, number] = splitNames(key);
    const namesIt = (fields: JsonObject) =>
      (fields['client'] ?? fields['node']) === client && fields['number'] === Number(number);
    return {
      read: (notes) => notes.filter(({ args }) => namesIt(args)),
      carries({ message, to }, { node, input, process }) {
        if (process !== 'replication') return false;
        if (node === client || to === client) return isObject(message) && message['number'] === Number(number);
        // A replica's receipt names no write, but answers the log that holds it.
        return holdsObject(message, namesIt) || (input.kind === 'receive' && holdsObject(input.message, namesIt));
      },
      // A failover can still lose a write that is confirmed.
      continuesAfterOutcome: () => true,
      view: () => ({ kind: 'messages', id: client!, mark: Number(number) }),
    };
  },
  requests: () => [{ verb: 'write', glyphs: ['client'], request: { kind: 'write' } }],
  losses: { 'replication.kept': writeIn },
  sentences: { 'replication.stale': null },
  roles: { 'replication.busy': 'refusal', 'replication.read-only': 'obstacle', 'replication.give-up': 'obstacle' },
};
