import type { Requests, Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND, SECOND } from '../../../core/model/time.ts';

export const bittorrentSettings = {
  /** The swarm's members, as a tracker would list them. Other nodes only forward packets. */
  peers: { type: 'node', list: true, default: [], fixed: true },
  /** The peers that have the whole file from the start. */
  seeds: { type: 'node', list: true, default: [], fixed: true },
  /** The start time of each peer, in order; the last value applies to the remaining peers. */
  joins: { type: 'duration', list: true, filled: true, default: [0], maximum: DAY, fixed: true },
  /** The number of pieces, and the bytes per piece. One request fetches a whole piece. */
  pieces: { type: 'integer', default: 12, minimum: 1, maximum: 1024, fixed: true },
  pieceLength: { type: 'integer', default: 16_384, minimum: 1, maximum: 16_384, fixed: true },
  /** Whether all peers upload; otherwise only seeds do, as servers. */
  sharing: { type: 'boolean', default: true, fixed: true },
  /** The piece selection strategy. */
  selection: { type: 'text', choices: ['rarest-first', 'in-order'], default: 'rarest-first' },
  /** How many peers are unchoked at once, and the interval of the choking rounds. */
  uploadSlots: { type: 'integer', default: 4, minimum: 1, maximum: 100 },
  unchokeInterval: { type: 'duration', default: 10 * SECOND, minimum: MILLISECOND, maximum: DAY },
  /** The choking rounds between two optimistic unchokes, which try a new peer whatever its upload rate. */
  optimisticRounds: { type: 'integer', default: 3, minimum: 1, maximum: 1000 },
  /** The maximum number of outstanding requests per peer. */
  requestQueue: { type: 'integer', default: 2, minimum: 1, maximum: 500 },
  /** The interval between attempts to connect to a peer. */
  reconnect: { type: 'duration', default: 2 * SECOND, minimum: MILLISECOND, maximum: DAY },
} as const satisfies Settings;

export const bittorrentRequests = {
  /** A disk error corrupts this piece, unnoticed by its owner. */
  damage: { piece: { type: 'integer', minimum: 0, maximum: 1023 } },
} as const satisfies Requests;
