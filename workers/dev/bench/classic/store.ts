/** The state machine of the replicated stores: a map, and each client's last answer, so that a retry has no effect. */
import type { Answer, ClientRequest } from '../../../protocols/algorithms/own/interface.ts';

export type Store = {
  readonly values: { readonly [key: string]: string };
  readonly sessions: { readonly [client: string]: { readonly sequence: number; readonly answer: Answer } };
};

export const emptyStore: Store = { values: {}, sessions: {} };

/** @returns no answer for a request that its client has given up */
export function apply(store: Store, request: ClientRequest, hasSessions = true): readonly [Store, Answer | null] {
  const { client, sequence, op, key, value, expected } = request;
  const last = store.sessions[client];
  if (hasSessions && last && sequence <= last.sequence) return [store, sequence === last.sequence ? last.answer : null];
  const was = store.values[key] ?? null;
  const answer = { ok: op !== 'cas' || was === expected, value: was };
  const values = op !== 'get' && answer.ok ? { ...store.values, [key]: value! } : store.values;
  return [{ values, sessions: { ...store.sessions, [client]: { sequence, answer } } }, answer];
}
