import type { Self } from '../../../core/model/protocol.ts';
import type { ConfigOf } from '../../../core/model/setting.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { fleetSettings } from './settings.ts';

export type Config = ConfigOf<typeof fleetSettings>;

/** `at`: when the device has raised it, by the gateway's clock. */
export type Alarm = { readonly device: number; readonly at: Nanoseconds };
/** `urgent`: sent at once, without waiting for more readings. */
export type Batch = {
  readonly number: number;
  readonly readings: number;
  readonly alarms: readonly Alarm[];
  readonly urgent: boolean;
};

export type Message = ({ readonly kind: 'Batch' } & Batch) | { readonly kind: 'Stored'; readonly number: number };

export type GatewayState = {
  readonly role: 'gateway';
  readonly devices: number;
  /** For the latest rounds: the number of reports sent, and received. */
  readonly rounds: readonly { readonly sent: number; readonly heard: number }[];
  /** The number of reporting rounds so far. */
  readonly turn: number;
  /** Readings in the buffer, and the alarms among them. */
  readonly waiting: number;
  readonly alarms: readonly Alarm[];
  /** The readings have waited long enough, and leave as soon as the last batch is answered. */
  readonly isDue: boolean;
  /** Batches that the log has not acknowledged yet. */
  readonly sending: readonly Batch[];
  readonly number: number;
  readonly stored: number;
  readonly dropped: number;
  /** An alarm that the gateway has not received yet. */
  readonly raised: Alarm | null;
};

export type LogState = {
  readonly role: 'log';
  /** By gateway: the number of stored readings, and the numbers of its newest batches. */
  readonly from: { readonly [gateway: NodeId]: { readonly readings: number; readonly numbers: readonly number[] } };
  readonly newest: readonly { readonly gateway: NodeId; readonly readings: number; readonly alarms: number }[];
};

export type State = GatewayState | LogState;
export type Timer = 'report' | 'linger' | 'again' | 'alarm';
export type Process = Self<Config, Message, Timer>;
