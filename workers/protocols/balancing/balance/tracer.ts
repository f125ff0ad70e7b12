import type { Tracer } from '../../../core/model/presentation/tracer.ts';
import { isObject, type JsonObject } from '../../../core/util/json.ts';
import { splitNames } from '../../../core/util/names.ts';
import { balancerRoles, queued } from '../../shared/tracers/requests.ts';

export const balanceTracer: Tracer = {
  trace(key) {
    const [client, request] = splitNames(key);
    const namesIt = (fields: JsonObject): boolean =>
      fields['client'] === client && fields['request'] === Number(request);
    return {
      read: (notes) => notes.filter(({ args }) => namesIt(args)),
      carries: ({ message }) => isObject(message) && namesIt(message),
    };
  },
  requests: () => [{ verb: 'request', glyphs: ['client'], request: { kind: 'ask' } }],
  roles: {
    ...balancerRoles,
    'balance.queue': 'queue',
    'balance.serve': 'work',
    'balance.served': 'wait',
    'balance.refuse': 'obstacle',
    'balance.error': 'obstacle',
  },
  sentences: { 'balance.queue': queued, 'balance.served': null },
};
