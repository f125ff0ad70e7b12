import type { ConfigOf } from '../../../core/model/setting.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { probeSettings } from './settings.ts';

export type Config = ConfigOf<typeof probeSettings>;

export type Message = { readonly kind: 'Probe'; readonly number: number; readonly size: number };

export type State = {
  readonly sent: number;
  readonly received: number;
  readonly duplicated: number;
  /** The next expected probe number: one above the highest received. */
  readonly expected: number;
  /** The lower probe numbers that have not arrived, the newest 64. */
  readonly missing: readonly number[];
  /** When the last probe arrived; null before the first. */
  readonly lastAt: Nanoseconds | null;
};

export type Timer = 'next';
