/** The interface, on a server, between the key-value store's clients and an algorithm that answers them itself. */
import type { Scenario } from '../../../core/model/scenario.ts';

/** The protocol of the clients. On a server it only passes requests up, and answers back. */
export const STORE = 'kv';

/** A client's request; `ClientRequest` of the public interface. */
export type ServedRequest = {
  readonly client: string;
  readonly sequence: number;
  readonly op: 'get' | 'put' | 'cas';
  readonly key: string;
  readonly value: string | null;
  readonly expected: string | null;
};

export type ServedReply = {
  readonly request: ServedRequest;
  readonly answer: { readonly ok: boolean; readonly value: string | null } | { readonly leader: string | null };
};

/** Whether an algorithm answers the store's clients in this scenario. */
export function hasServedClients({ processes }: Scenario): boolean {
  return processes.some(({ protocol, config }) => protocol === STORE && Boolean(config['servedBy']));
}
