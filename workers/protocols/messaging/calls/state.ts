import type { Self } from '../../../core/model/protocol.ts';
import type { ConfigOf } from '../../../core/model/setting.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { callsSettings } from './settings.ts';

export type Config = ConfigOf<typeof callsSettings>;

/** Status codes of gRPC (grpc.io, guide "Status Codes"). */
export type Status = 'OK' | 'CANCELLED' | 'DEADLINE_EXCEEDED' | 'UNAVAILABLE';

/** `timeout` is the value of the header `grpc-timeout`; null without the header. */
export type Message =
  | { readonly kind: 'Call'; readonly call: number; readonly timeout: Nanoseconds | null }
  | { readonly kind: 'Reply'; readonly call: number; readonly status: Status }
  | { readonly kind: 'Cancel'; readonly call: number }
  /** The stream was refused before any processing (RFC 9113, section 8.7). */
  | { readonly kind: 'Refuse'; readonly call: number };

/** A call under way at the client. */
export type Pending = { readonly call: number; readonly askedAt: Nanoseconds };
export type ClientState = {
  readonly role: 'client';
  readonly made: number;
  readonly pending: readonly Pending[];
  readonly ended: { readonly [Name in Status]: number };
};

/** A service's task for a call: its own work, or the wait for the next service. `vain`: the call was abandoned. */
export type Task = {
  readonly call: number;
  readonly from: NodeId;
  readonly begunAt: Nanoseconds;
  readonly timeout: Nanoseconds | null;
  readonly stage: 'works' | 'waits';
  readonly vain: boolean;
};
export type ServiceState = {
  readonly role: 'service';
  readonly tasks: readonly Task[];
  readonly done: number;
  readonly inVain: number;
  readonly closed: boolean;
};

export type State = ClientState | ServiceState;
export type Timer = 'next' | 'close' | `deadline:${number}` | `cancel:${number}` | `work:${number}` | `below:${number}`;
export type Process = Self<Config, Message, Timer>;

/** The note's arguments for a call without a deadline. */
export const patient = { form: 'patient' } as const;

/** The service after this node; null at the end of the chain. */
export function nextOf({ id, config }: Process): NodeId | null {
  const at = config.chain.indexOf(id);
  return at < 0 ? null : (config.chain[at + 1] ?? null);
}
