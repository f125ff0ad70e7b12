import type { ConfigOf } from '../../../core/model/setting.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { probeSettings } from './settings.ts';

export type Config = ConfigOf<typeof probeSettings>;

export type Message = { readonly kind: 'Probe'; readonly number: number; readonly size: number };

export type State = {
  readonly sent: number;
  readonly received: number;
  readonly duplicated: number;
  /** The number after the highest that has come. */
  readonly expected: number;
  /** Numbers below it that have not come, the newest 64. */
  readonly missing: readonly number[];
  /** When the last one came; null before the first. */
  readonly lastAt: Nanoseconds | null;
};

export type Timer = 'next';
