/** The gRPC services of the applications: one stream of messages in each direction. */
import type { Shape } from './grpc-messages.ts';

const dot: Shape = [
  [1, 'node', 'string'],
  [2, 'count', 'uint32'],
];
const version: Shape = [
  [1, 'node', 'string'],
  [2, 'count', 'uint32'],
  [3, 'time', 'uint64'],
  [4, 'items', 'string', 'repeated'],
];

export const databaseService: Shape = [
  [1, 'get', [[1, 'number', 'uint32']]],
  [
    2,
    'found',
    [
      [1, 'number', 'uint32'],
      [2, 'clock', dot, 'repeated'],
      [3, 'versions', version, 'repeated'],
    ],
  ],
  [
    3,
    'put',
    [
      [1, 'number', 'uint32'],
      [2, 'context', dot, 'repeated'],
      [3, 'items', 'string', 'repeated'],
    ],
  ],
  [
    4,
    'add',
    [
      [1, 'number', 'uint32'],
      [2, 'item', 'string'],
    ],
  ],
  [
    5,
    'remove',
    [
      [1, 'number', 'uint32'],
      [2, 'context', dot, 'repeated'],
      [3, 'item', 'string'],
    ],
  ],
  [6, 'saved', [[1, 'number', 'uint32']]],
  [
    7,
    'replicate',
    [
      [1, 'clock', dot, 'repeated'],
      [2, 'versions', version, 'repeated'],
    ],
  ],
  [8, 'compare', [[1, 'clock', dot, 'repeated']]],
];

const alarm: Shape = [
  [1, 'device', 'uint32'],
  [2, 'at', 'uint64'],
];

export const fleetService: Shape = [
  [
    1,
    'batch',
    [
      [1, 'number', 'uint32'],
      [2, 'readings', 'uint32'],
      [3, 'alarms', alarm, 'repeated'],
      [4, 'urgent', 'bool'],
      [5, 'data', 'zeros'],
    ],
  ],
  [2, 'stored', [[1, 'number', 'uint32']]],
];
