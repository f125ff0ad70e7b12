/** The requests that a user can send to a server from the inspector. */
import type { Json } from '../../../core/util/json.ts';
import type { Ask } from '../../../core/model/presentation/appearance.ts';
import type { ProcessView } from '../../../core/model/presentation/process-view.ts';
import type { Request } from './state.ts';

const isLeader = ({ role }: ProcessView): boolean => role === 'leader';
const server = { name: 'server', kind: 'node' } as const;

function defineAsk(
  id: Request['kind'],
  fields: Ask['fields'],
  offered: Ask['offered'],
  request: (values: { readonly [name: string]: string }) => Request,
): Ask {
  return { id, fields, offered, request };
}

export const raftAsks: readonly Ask[] = [
  defineAsk(
    'propose',
    [{ name: 'data', kind: 'text' }],
    () => true,
    ({ data = '' }) => ({ kind: 'propose', data }),
  ),
  defineAsk(
    'campaign',
    [],
    (view) => !isLeader(view),
    () => ({ kind: 'campaign' }),
  ),
  defineAsk('transfer', [{ name: 'to', kind: 'node' }], isLeader, ({ to = '' }) => ({ kind: 'transfer', to })),
  defineAsk('add-server', [server], isLeader, (values) => ({ kind: 'add-server', server: values['server'] ?? '' })),
  defineAsk('remove-server', [server], isLeader, (values) => ({
    kind: 'remove-server',
    server: values['server'] ?? '',
  })),
];

/** A request as text, with its kind and its subject: `transfer S2`. A proposal is its command alone. */
export function requestText(request: Json): string {
  if (typeof request !== 'object' || request === null || !('kind' in request)) return JSON.stringify(request);
  const { kind, data, to, server: about } = request;
  return (data === undefined ? [kind, to ?? about ?? []].flat() : [data])
    .map((part) => (typeof part === 'string' ? part : JSON.stringify(part)))
    .join(' ');
}

/** The data of a `propose` request as text; null for any other request. */
export function clientWrites(request: Json): string | null {
  if (typeof request !== 'object' || request === null || !('kind' in request)) return null;
  const { kind, data } = request;
  if (kind !== 'propose') return null;
  return typeof data === 'string' ? data : JSON.stringify(data);
}
