import type { Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND, SECOND } from '../../../core/model/time.ts';

export const multiPrimarySettings = {
  /** The databases: each accepts writes, and replicates them to all others. */
  servers: { type: 'node', list: true, default: [], fixed: true },
  /** Programs that change the cart; the first is nearest to the first database, the second to the second. */
  clients: { type: 'node', list: true, default: [], fixed: true },
  /** How concurrent versions are resolved. */
  resolution: {
    type: 'text',
    choices: ['last-write-wins', 'siblings', 'set'],
    default: 'last-write-wins',
    fixed: true,
  },
  /** With this many items of its own in the cart, a client removes its oldest one instead of adding another. */
  items: { type: 'integer', default: 3, minimum: 1, maximum: 100 },
  /** The interval between anti-entropy exchanges. */
  antiEntropy: { type: 'duration', default: 500 * MILLISECOND, minimum: MILLISECOND, maximum: DAY },
  /** The interval between a client's changes, and its request timeout. */
  writing: { type: 'duration', default: 300 * MILLISECOND, minimum: MILLISECOND, maximum: DAY },
  patience: { type: 'duration', default: SECOND, minimum: MILLISECOND, maximum: DAY },
} as const satisfies Settings;
