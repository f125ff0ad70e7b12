import type { Json } from '../../../core/util/json.ts';
import type { Ask, ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { ProcessView } from '../../../core/model/presentation/process-view.ts';
import { client, server } from '../nodes.ts';
import type { Message, Operation, Request } from './state.ts';
import { operationText } from './store.ts';
import { notes } from './notes.ts';

const key = { name: 'key', kind: 'text' } as const;
const value = { name: 'value', kind: 'text' } as const;
const expected = { name: 'expected', kind: 'text' } as const;

/** An operation that the user can request of a client in the inspector. */
function operationAsk(
  id: Operation['op'],
  fields: Ask['fields'],
  operation: (values: { readonly [name: string]: string }) => Operation,
): Ask {
  return {
    id,
    fields,
    offered: ({ glyph }: ProcessView) => glyph === 'client',
    request: (values): Request => ({ kind: 'operation', operation: operation(values) }),
  };
}

const asks: readonly Ask[] = [
  operationAsk('get', [key], (values) => ({ op: 'get', key: values['key'] ?? '' })),
  operationAsk('put', [key, value], (values) => ({
    op: 'put',
    key: values['key'] ?? '',
    value: values['value'] ?? '',
  })),
  // An empty `expected` field means that the key is expected to have no value.
  operationAsk('cas', [key, expected, value], (values) => ({
    op: 'cas',
    key: values['key'] ?? '',
    expected: values['expected'] || null,
    value: values['value'] ?? '',
  })),
];

function isRequest(request: Json): request is Request {
  return typeof request === 'object' && request !== null && 'operation' in request;
}

/** How the page draws the store and its clients. */
export const kvAppearance: ProtocolAppearance<Message> = {
  workload: true,
  spelling: 'KV',
  nodes: { disc: { ...server, setting: 'servers' }, client },
  members: ({ servedBy }) => ({
    kinds: servedBy ? {} : { disc: 'live', client: 'live' },
    cluster: 'disc',
    lists: { servers: {} },
  }),
  glyphs: {
    RegisterClient: { shape: 'diamond', hue: 'slate' },
    RegisterClientReply: { shape: 'diamond', hue: 'slate', hollow: true },
    ClientRequest: { shape: 'circle', hue: 'slate' },
    ClientRequestReply: { shape: 'circle', hue: 'slate', hollow: true },
    ClientQuery: { shape: 'square', hue: 'slate' },
    ClientQueryReply: { shape: 'square', hue: 'slate', hollow: true },
  },
  detail(message) {
    if ('operation' in message) return operationText(message.operation);
    if ('result' in message) return message.result.ok ? '✓' : '✗';
    return 'key' in message ? message.key : 'value' in message ? (message.value ?? '') : '';
  },
  asks,
  requestText(request) {
    if (!isRequest(request)) return JSON.stringify(request);
    return request.operation.op === 'get' ? `get ${request.operation.key}` : operationText(request.operation);
  },
  marks: (message) => ('status' in message && message.status !== 'OK' ? { refused: true } : {}),
  notes,
};
