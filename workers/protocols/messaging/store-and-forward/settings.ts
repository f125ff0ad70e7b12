import type { Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND, SECOND } from '../../../core/model/time.ts';

const size = { type: 'integer', maximum: 1_000_000_000, unit: 'bytes', fixed: true } as const;

/** The first node sends to the last, through the others in their order. */
export const storeAndForwardSettings = {
  /** The size of a message. */
  bytes: { ...size, default: 25_000, minimum: 1 },
  /** One message is sent for each of these sizes of packets; 0: in one piece. */
  packetBytes: { ...size, list: true, filled: true, default: [0], minimum: 0 },
  /** From the start of a message to the start of the next, at least. */
  interval: { type: 'duration', default: 2 * SECOND, minimum: MILLISECOND, maximum: DAY, fixed: true },
} as const satisfies Settings;
