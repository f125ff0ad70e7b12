import type { Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND } from '../../../core/model/time.ts';

/** The largest window (RFC 9113, section 6.9.1). */
const LARGEST = 0x7fff_ffff;
/** The default window size (RFC 9113, section 6.9.2). */
export const DEFAULT_WINDOW = 65_535;

/** One call in which the client, the server or both send a stream of messages. */
export const grpcSettings = {
  client: { type: 'node', default: '', fixed: true },
  server: { type: 'node', default: '', fixed: true },
  /** The side that sends a stream of messages. The other side sends a single message. */
  streams: { type: 'text', choices: ['server', 'client', 'both'], default: 'server', fixed: true },
  /** How many messages such a stream has, and how many bytes each of them carries. */
  messages: { type: 'integer', minimum: 1, maximum: 1_000_000, default: 40 },
  contentBytes: { type: 'integer', minimum: 1, maximum: 1_000_000, default: 1000, fixed: true },
  /** How often a sender has a new message, and how long its receiver works on each. */
  makeInterval: { type: 'duration', minimum: 1000, maximum: DAY, default: 5 * MILLISECOND },
  handling: { type: 'duration', minimum: 0, maximum: DAY, default: 20 * MILLISECOND },
  /** A receiver's flow-control window (SETTINGS_INITIAL_WINDOW_SIZE). */
  window: { type: 'integer', minimum: 1, maximum: LARGEST, default: DEFAULT_WINDOW, fixed: true },
  /** How long the client waits for the whole call; 0: for ever. */
  deadline: { type: 'duration', maximum: DAY, default: 0 },
  /** The client cancels the call when it has handled this many messages; 0: never. */
  cancelAfter: { type: 'integer', minimum: 0, maximum: 1_000_000, default: 0 },
} as const satisfies Settings;
