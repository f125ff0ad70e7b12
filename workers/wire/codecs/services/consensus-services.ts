/**
 * The gRPC services of consensus servers and their clients: one stream of messages in each direction, and one type per
 * service.
 */
import type { Shape } from './grpc-messages.ts';

const operation: Shape = [
  [1, 'op', { names: ['get', 'put', 'cas'] }],
  [2, 'key', 'string'],
  [3, 'value', 'string'],
  [4, 'expected', 'string'],
];
const result: Shape = [
  [1, 'ok', 'bool'],
  [2, 'value', 'string'],
];
const status = { names: ['OK', 'NOT_LEADER', 'SESSION_EXPIRED'] };

const registerClientReply: Shape = [
  [1, 'sequence', 'uint32'],
  [2, 'status', status],
  [3, 'client_id', 'uint32'],
  [4, 'leader_hint', 'string'],
];
const clientRequest: Shape = [
  [1, 'client_id', 'uint32'],
  [2, 'sequence', 'uint32'],
  [3, 'first_unanswered', 'uint32'],
  [4, 'attempt', 'uint32'],
  [5, 'operation', operation],
];
const clientRequestReply: Shape = [
  [1, 'sequence', 'uint32'],
  [2, 'attempt', 'uint32'],
  [3, 'status', status],
  [4, 'result', result],
  [5, 'leader_hint', 'string'],
];
const clientQuery: Shape = [
  [1, 'sequence', 'uint32'],
  [2, 'attempt', 'uint32'],
  [3, 'key', 'string'],
];
const clientQueryReply: Shape = [
  [1, 'sequence', 'uint32'],
  [2, 'attempt', 'uint32'],
  [3, 'status', status],
  [4, 'value', 'string'],
  [5, 'leader_hint', 'string'],
];

export const storeService: Shape = [
  [1, 'register_client', [[1, 'sequence', 'uint32']]],
  [2, 'register_client_reply', registerClientReply],
  [3, 'client_request', clientRequest],
  [4, 'client_request_reply', clientRequestReply],
  [5, 'client_query', clientQuery],
  [6, 'client_query_reply', clientQueryReply],
];

const wish: Shape = [
  [1, 'value', 'string'],
  [2, 'client', 'string'],
];
const ballot: Shape = [[1, 'ballot', 'uint32']];
const proposal: Shape = [
  [1, 'ballot', 'uint32'],
  [2, 'wish', wish],
];

const promise: Shape = [
  [1, 'ballot', 'uint32'],
  [2, 'accepted', proposal],
];
const refused: Shape = [
  [1, 'ballot', 'uint32'],
  [2, 'promised', 'uint32'],
];

export const paxosService: Shape = [
  [1, 'prepare', ballot],
  [2, 'promise', promise],
  [3, 'accept', proposal],
  [4, 'accepted', ballot],
  [5, 'refused', refused],
  [6, 'chosen', proposal],
  [7, 'propose', [[1, 'wish', wish]]],
  [8, 'proposed', []],
  [9, 'read', []],
  [10, 'read_reply', [[1, 'value', 'string']]],
];

/** A no-op is a command with nothing in it. */
const command: Shape = [
  [1, 'data', 'json'],
  [2, 'origin', 'uint32'],
];
const accepted: Shape = [
  [1, 'slot', 'uint32'],
  [2, 'ballot', 'uint32'],
  [3, 'command', command],
];

const logPrepare: Shape = [
  [1, 'ballot', 'uint32'],
  [2, 'from', 'uint32'],
];
const logPromise: Shape = [
  [1, 'ballot', 'uint32'],
  [2, 'accepted', accepted, 'repeated'],
];
const slotAccept: Shape = [
  [1, 'ballot', 'uint32'],
  [2, 'slot', 'uint32'],
  [3, 'command', command],
  [4, 'chosen', 'uint32'],
];
const slotAccepted: Shape = [
  [1, 'ballot', 'uint32'],
  [2, 'slot', 'uint32'],
];
const heartbeat: Shape = [
  [1, 'ballot', 'uint32'],
  [2, 'chosen', 'uint32'],
  [3, 'round', 'uint32'],
];
const heartbeatReply: Shape = [
  [1, 'ballot', 'uint32'],
  [2, 'round', 'uint32'],
];

export const multiPaxosService: Shape = [
  [1, 'prepare', logPrepare],
  [2, 'promise', logPromise],
  [3, 'accept', slotAccept],
  [4, 'accepted', slotAccepted],
  [5, 'heartbeat', heartbeat],
  [6, 'heartbeat_reply', heartbeatReply],
  [7, 'refused', refused],
  [8, 'fetch', [[1, 'from', 'uint32']]],
  [9, 'chosen', [[1, 'entries', accepted, 'repeated']]],
];

/** An operation without data is a read. */
const operationEntry: Shape = [
  [1, 'view', 'uint32'],
  [2, 'data', 'json'],
];
const lives: Shape = [
  [1, 'node', 'string'],
  [2, 'since', 'uint64'],
];

const operationPrepare: Shape = [
  [1, 'view', 'uint32'],
  [2, 'op', 'uint32'],
  [3, 'entry', operationEntry],
  [4, 'commit', 'uint32'],
];
const position: Shape = [
  [1, 'view', 'uint32'],
  [2, 'op', 'uint32'],
];
const viewCommit: Shape = [
  [1, 'view', 'uint32'],
  [2, 'commit', 'uint32'],
];
const doViewChange: Shape = [
  [1, 'view', 'uint32'],
  [2, 'last_normal', 'uint32'],
  [3, 'log', operationEntry, 'repeated'],
  [4, 'commit', 'uint32'],
  [5, 'lives', lives, 'repeated'],
];
const startView: Shape = [
  [1, 'view', 'uint32'],
  [2, 'log', operationEntry, 'repeated'],
  [3, 'commit', 'uint32'],
];
const recoveryResponse: Shape = [
  [1, 'view', 'uint32'],
  [2, 'nonce', 'uint64'],
  [3, 'log', operationEntry, 'repeated'],
  [4, 'commit', 'uint32'],
  [5, 'lives', lives, 'repeated'],
];
const newState: Shape = [
  [1, 'view', 'uint32'],
  [2, 'op', 'uint32'],
  [3, 'entries', operationEntry, 'repeated'],
  [4, 'commit', 'uint32'],
];

export const viewstampedService: Shape = [
  [1, 'prepare', operationPrepare],
  [2, 'prepare_ok', position],
  [3, 'commit', viewCommit],
  [4, 'start_view_change', [[1, 'view', 'uint32']]],
  [5, 'do_view_change', doViewChange],
  [6, 'start_view', startView],
  [7, 'recovery', [[1, 'nonce', 'uint64']]],
  [8, 'recovery_response', recoveryResponse],
  [9, 'get_state', position],
  [10, 'new_state', newState],
];

const phase = { names: ['idle', 'working', 'prepared', 'pre-committed', 'committed', 'aborted'] };

export const commitService: Shape = [
  [1, 'begin', []],
  [2, 'prepared', []],
  [3, 'refused', []],
  [4, 'pre_commit', []],
  [5, 'pre_committed', []],
  [6, 'commit', []],
  [7, 'abort', []],
  [8, 'ask', []],
  [9, 'answer', [[1, 'phase', phase]]],
];

const about: Shape = [
  [1, 'kind', 'string'],
  [2, 'node', 'string'],
  [3, 'passing', 'bool'],
  [4, 'standing', 'string'],
  [5, 'session', 'string'],
  [6, 'key', 'string'],
];

const requestHead: Shape = [
  [1, 'number', 'uint32'],
  [2, 'client', 'string'],
  [3, 'forwarded', 'bool'],
];
const write: Shape = [...requestHead, [4, 'command', about]];
const read: Shape = [...requestHead, [4, 'mode', { names: ['default', 'consistent', 'stale'] }]];
const renew: Shape = [...requestHead, [4, 'session', 'string']];
const answer: Shape = [
  [1, 'number', 'uint32'],
  [2, 'client', 'string'],
  [3, 'status', { names: ['OK', 'REFUSED', 'NO_LEADER', 'HELD'] }],
  [4, 'index', 'uint32'],
  [5, 'nodes', 'string', 'repeated'],
];
const watch: Shape = [...requestHead, [4, 'key', 'string'], [5, 'session', 'string'], [6, 'holds', 'bool']];
const watchAnswer: Shape = [
  [1, 'number', 'uint32'],
  [2, 'client', 'string'],
  [3, 'status', { names: ['WAITING', 'CHANGED', 'NO_LEADER', 'CLOSED'] }],
];

export const consulService: Shape = [
  [1, 'write', write],
  [2, 'read', read],
  [3, 'renew', renew],
  [4, 'answer', answer],
  [5, 'watch', watch],
  [6, 'watch_answer', watchAnswer],
];
