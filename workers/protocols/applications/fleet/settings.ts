import type { Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND, SECOND } from '../../../core/model/time.ts';

export const fleetSettings = {
  /** Each gateway simulates its devices, and forwards their readings. */
  gateways: { type: 'node', list: true, default: [], fixed: true },
  /** The node that stores all readings. */
  log: { type: 'node', default: '', fixed: true },
  /** Devices of each gateway, and how often each of them reports. */
  devices: { type: 'integer', default: 1000, minimum: 1, maximum: 100_000, fixed: true },
  reporting: { type: 'duration', default: 10 * SECOND, minimum: SECOND, maximum: DAY },
  /** The share of radio messages that are lost. A reading is sent once, an alarm until it is received. */
  radioLoss: { type: 'number', default: 0.1, minimum: 0, maximum: 0.99 },
  /** A batch is sent when it has this many readings, or when its first reading has waited long enough. */
  batchSize: { type: 'integer', default: 500, minimum: 1, maximum: 100_000 },
  linger: { type: 'duration', default: 2 * SECOND, maximum: DAY },
  /** The readings that a gateway can buffer while the log does not answer. Overflow drops the oldest. */
  buffer: { type: 'integer', default: 1000, minimum: 1, maximum: 10_000_000 },
  /** An unacknowledged batch is resent after this time. */
  requestTimeout: { type: 'duration', default: SECOND, minimum: MILLISECOND, maximum: DAY },
  /** The interval between the alarms of a gateway's devices, and the deadline of an alarm. */
  alarms: { type: 'duration', default: 4 * SECOND, minimum: MILLISECOND, maximum: DAY },
  deadline: { type: 'duration', default: SECOND, minimum: MILLISECOND, maximum: DAY },
  /** An alarm does not wait for a batch. */
  alarmsFirst: { type: 'boolean', default: false },
} as const satisfies Settings;
