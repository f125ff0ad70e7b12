import type { Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND, SECOND } from '../../../core/model/time.ts';

/** A resolver, and how all other nodes ask it. Timeout and attempts are those of glibc (resolv.conf(5)). */
export const dnsSettings = {
  resolver: { type: 'node', default: '', fixed: true },
  /** The one name that exists, and the node whose address it has. */
  name: { type: 'text', default: '', fixed: true },
  host: { type: 'node', default: '', fixed: true },
  /** How long the resolver takes to ask the name servers for a name that is not in its cache. */
  recursion: { type: 'duration', maximum: DAY, default: 0 },
  timeout: { type: 'duration', minimum: MILLISECOND, maximum: DAY, default: 5 * SECOND },
  attempts: { type: 'integer', minimum: 1, maximum: 5, default: 2 },
} as const satisfies Settings;
