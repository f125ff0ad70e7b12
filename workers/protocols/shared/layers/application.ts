/**
 * The interface between a service and the processes that it uses on its own node: a broker's client, a store's client,
 * or a database's replication. Both sides call `self.tell`.
 */
import type { NodeId } from '../../../core/model/topology.ts';

/** The name of the protocol above. */
export const SERVICE = 'service';

/** The note by which a service reports that it failed to handle a message; it has `node`, `origin` and `number`. */
export const HANDLING_FAILED = 'service.skip';

/** `to` is a topic or a routing key. `trace` and `parent` name the request that publishes. */
export type Publish = {
  readonly kind: 'publish';
  readonly to: string;
  readonly key: string;
  readonly trace: string;
  readonly parent: string;
  /** Set by a service that waits for the result: a job's number, or the id of a row of its outbox. */
  readonly ref?: number | string;
};

/** The client tells a waiting service the number of its message, and later whether the broker has taken it. */
export type PublishReport =
  | { readonly kind: 'numbered'; readonly ref: number | string; readonly number: number }
  | { readonly kind: 'published'; readonly number: number; readonly ok: boolean };

/** The `number`-th message of the producer `origin`. The client delivers it; the service returns it when handled. */
export type Consumed = {
  readonly kind: 'message';
  readonly origin: NodeId;
  readonly number: number;
  readonly key: string;
};
export type Handled = { readonly kind: 'handled'; readonly origin: NodeId; readonly number: number };

/** A read or a write, which is answered with the same `ref`. */
export type StoreOperation = { readonly kind: 'read' | 'write'; readonly ref: number; readonly key: string };

/** `primary`: the server that takes writes, if it is another one and is known. */
export type StoreResult = {
  readonly kind: 'result';
  readonly ref: number;
  readonly ok: boolean;
  readonly primary: NodeId | null;
};

/** The service is stopping: a consumer delivers the messages that it has fetched, and fetches no more. */
export type Drain = { readonly kind: 'drain' };

/** A service's calls to a broker's client. */
export type BrokerCall = Publish | Handled | Drain;
