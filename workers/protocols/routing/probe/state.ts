import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { probeRequests, probeSettings } from './settings.ts';

export type Config = ConfigOf<typeof probeSettings>;

export type Request = RequestOf<typeof probeRequests>;

/** A `Pong` answers a `Ping`. Neither belongs to the stream. */
export type Message = { readonly kind: 'Probe' | 'Ping' | 'Pong'; readonly number: number; readonly size: number };

export type State = {
  readonly sent: number;
  readonly pings?: number;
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
