/**
 * The gRPC services of consensus servers and their clients: one stream of messages in each direction, and one type per
 * service.
 */
import type { Shape } from './grpc-messages.ts';

const configuration: Shape = [
  [1, 'voters', 'string', 'repeated'],
  [2, 'voters_old', 'string', 'repeated'],
  [3, 'learners', 'string', 'repeated'],
];

/** A no-op is an entry with nothing but its term. */
const entry: Shape = [
  [1, 'term', 'uint32'],
  [2, 'data', 'json'],
  [3, 'configuration', configuration],
];

export const raftService: Shape = [
  [
    1,
    'request_vote',
    [
      [1, 'term', 'uint32'],
      [2, 'candidate_id', 'string'],
      [3, 'last_log_index', 'uint32'],
      [4, 'last_log_term', 'uint32'],
      [5, 'pre_vote', 'bool'],
      [6, 'transfer', 'bool'],
    ],
  ],
  [
    2,
    'request_vote_reply',
    [
      [1, 'term', 'uint32'],
      [2, 'vote_granted', 'bool'],
      [3, 'pre_vote', 'bool'],
    ],
  ],
  [
    3,
    'append_entries',
    [
      [1, 'term', 'uint32'],
      [2, 'leader_id', 'string'],
      [3, 'prev_log_index', 'uint32'],
      [4, 'prev_log_term', 'uint32'],
      [5, 'entries', entry, 'repeated'],
      [6, 'leader_commit', 'uint32'],
      [7, 'round', 'uint32'],
    ],
  ],
  [
    4,
    'append_entries_reply',
    [
      [1, 'term', 'uint32'],
      [2, 'success', 'bool'],
      [3, 'match_index', 'uint32'],
      [4, 'conflict_term', 'uint32'],
      [5, 'conflict_index', 'uint32'],
      [6, 'round', 'uint32'],
    ],
  ],
  [
    5,
    'install_snapshot',
    [
      [1, 'term', 'uint32'],
      [2, 'leader_id', 'string'],
      [3, 'last_included_index', 'uint32'],
      [4, 'last_included_term', 'uint32'],
      [5, 'configuration', configuration],
      [6, 'offset', 'uint32'],
      [7, 'done', 'bool'],
      [8, 'round', 'uint32'],
      [9, 'bytes', 'zeros'],
    ],
  ],
  [
    6,
    'install_snapshot_reply',
    [
      [1, 'term', 'uint32'],
      [2, 'last_included_index', 'uint32'],
      [3, 'offset', 'uint32'],
      [4, 'done', 'bool'],
      [5, 'round', 'uint32'],
    ],
  ],
  [
    7,
    'timeout_now',
    [
      [1, 'term', 'uint32'],
      [2, 'leader_id', 'string'],
    ],
  ],
  [
    8,
    'forward',
    [
      [1, 'term', 'uint32'],
      [2, 'id', 'string'],
      [3, 'read', 'bool'],
      [4, 'data', 'json'],
    ],
  ],
  [
    9,
    'forward_reply',
    [
      [1, 'term', 'uint32'],
      [2, 'id', 'string'],
      [3, 'index', 'uint32'],
    ],
  ],
];

const operation: Shape = [
  [1, 'op', { names: ['get', 'put', 'cas'] }],
  [2, 'key', 'string'],
  [3, 'value', 'string'],
  [4, 'expected', 'string'],
];
const status = { names: ['OK', 'NOT_LEADER', 'SESSION_EXPIRED'] };

export const storeService: Shape = [
  [1, 'register_client', [[1, 'sequence', 'uint32']]],
  [
    2,
    'register_client_reply',
    [
      [1, 'sequence', 'uint32'],
      [2, 'status', status],
      [3, 'client_id', 'uint32'],
      [4, 'leader_hint', 'string'],
    ],
  ],
  [
    3,
    'client_request',
    [
      [1, 'client_id', 'uint32'],
      [2, 'sequence', 'uint32'],
      [3, 'first_unanswered', 'uint32'],
      [4, 'attempt', 'uint32'],
      [5, 'operation', operation],
    ],
  ],
  [
    4,
    'client_request_reply',
    [
      [1, 'sequence', 'uint32'],
      [2, 'attempt', 'uint32'],
      [3, 'status', status],
      [
        4,
        'result',
        [
          [1, 'ok', 'bool'],
          [2, 'value', 'string'],
        ],
      ],
      [5, 'leader_hint', 'string'],
    ],
  ],
  [
    5,
    'client_query',
    [
      [1, 'sequence', 'uint32'],
      [2, 'attempt', 'uint32'],
      [3, 'key', 'string'],
    ],
  ],
  [
    6,
    'client_query_reply',
    [
      [1, 'sequence', 'uint32'],
      [2, 'attempt', 'uint32'],
      [3, 'status', status],
      [4, 'value', 'string'],
      [5, 'leader_hint', 'string'],
    ],
  ],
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

export const paxosService: Shape = [
  [1, 'prepare', ballot],
  [
    2,
    'promise',
    [
      [1, 'ballot', 'uint32'],
      [2, 'accepted', proposal],
    ],
  ],
  [3, 'accept', proposal],
  [4, 'accepted', ballot],
  [
    5,
    'refused',
    [
      [1, 'ballot', 'uint32'],
      [2, 'promised', 'uint32'],
    ],
  ],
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

export const multiPaxosService: Shape = [
  [
    1,
    'prepare',
    [
      [1, 'ballot', 'uint32'],
      [2, 'from', 'uint32'],
    ],
  ],
  [
    2,
    'promise',
    [
      [1, 'ballot', 'uint32'],
      [2, 'accepted', accepted, 'repeated'],
    ],
  ],
  [
    3,
    'accept',
    [
      [1, 'ballot', 'uint32'],
      [2, 'slot', 'uint32'],
      [3, 'command', command],
      [4, 'chosen', 'uint32'],
    ],
  ],
  [
    4,
    'accepted',
    [
      [1, 'ballot', 'uint32'],
      [2, 'slot', 'uint32'],
    ],
  ],
  [
    5,
    'heartbeat',
    [
      [1, 'ballot', 'uint32'],
      [2, 'chosen', 'uint32'],
      [3, 'round', 'uint32'],
    ],
  ],
  [
    6,
    'heartbeat_reply',
    [
      [1, 'ballot', 'uint32'],
      [2, 'round', 'uint32'],
    ],
  ],
  [
    7,
    'refused',
    [
      [1, 'ballot', 'uint32'],
      [2, 'promised', 'uint32'],
    ],
  ],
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

export const viewstampedService: Shape = [
  [
    1,
    'prepare',
    [
      [1, 'view', 'uint32'],
      [2, 'op', 'uint32'],
      [3, 'entry', operationEntry],
      [4, 'commit', 'uint32'],
    ],
  ],
  [
    2,
    'prepare_ok',
    [
      [1, 'view', 'uint32'],
      [2, 'op', 'uint32'],
    ],
  ],
  [
    3,
    'commit',
    [
      [1, 'view', 'uint32'],
      [2, 'commit', 'uint32'],
    ],
  ],
  [4, 'start_view_change', [[1, 'view', 'uint32']]],
  [
    5,
    'do_view_change',
    [
      [1, 'view', 'uint32'],
      [2, 'last_normal', 'uint32'],
      [3, 'log', operationEntry, 'repeated'],
      [4, 'commit', 'uint32'],
      [5, 'lives', lives, 'repeated'],
    ],
  ],
  [
    6,
    'start_view',
    [
      [1, 'view', 'uint32'],
      [2, 'log', operationEntry, 'repeated'],
      [3, 'commit', 'uint32'],
    ],
  ],
  [7, 'recovery', [[1, 'nonce', 'uint64']]],
  [
    8,
    'recovery_response',
    [
      [1, 'view', 'uint32'],
      [2, 'nonce', 'uint64'],
      [3, 'log', operationEntry, 'repeated'],
      [4, 'commit', 'uint32'],
      [5, 'lives', lives, 'repeated'],
    ],
  ],
  [
    9,
    'get_state',
    [
      [1, 'view', 'uint32'],
      [2, 'op', 'uint32'],
    ],
  ],
  [
    10,
    'new_state',
    [
      [1, 'view', 'uint32'],
      [2, 'op', 'uint32'],
      [3, 'entries', operationEntry, 'repeated'],
      [4, 'commit', 'uint32'],
    ],
  ],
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

export const consulService: Shape = [
  [
    1,
    'write',
    [
      [1, 'number', 'uint32'],
      [2, 'client', 'string'],
      [3, 'forwarded', 'bool'],
      [4, 'command', about],
    ],
  ],
  [
    2,
    'read',
    [
      [1, 'number', 'uint32'],
      [2, 'client', 'string'],
      [3, 'forwarded', 'bool'],
      [4, 'mode', { names: ['default', 'consistent', 'stale'] }],
    ],
  ],
  [
    3,
    'renew',
    [
      [1, 'number', 'uint32'],
      [2, 'client', 'string'],
      [3, 'forwarded', 'bool'],
      [4, 'session', 'string'],
    ],
  ],
  [
    4,
    'answer',
    [
      [1, 'number', 'uint32'],
      [2, 'client', 'string'],
      [3, 'status', { names: ['OK', 'REFUSED', 'NO_LEADER', 'HELD'] }],
      [4, 'index', 'uint32'],
      [5, 'nodes', 'string', 'repeated'],
    ],
  ],
  [
    5,
    'watch',
    [
      [1, 'number', 'uint32'],
      [2, 'client', 'string'],
      [3, 'forwarded', 'bool'],
      [4, 'key', 'string'],
      [5, 'session', 'string'],
      [6, 'holds', 'bool'],
    ],
  ],
  [
    6,
    'watch_answer',
    [
      [1, 'number', 'uint32'],
      [2, 'client', 'string'],
      [3, 'status', { names: ['WAITING', 'CHANGED', 'NO_LEADER', 'CLOSED'] }],
    ],
  ],
];
