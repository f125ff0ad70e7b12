/** A client that reads and writes for a service on its node. */
import { numberMapGet, numberMapRemove, numberMapSet } from '../../../core/util/number-map.ts';
import type { Self } from '../../../core/model/protocol.ts';
import { SERVICE, type StoreOperation, type StoreResult } from '../../shared/layers/application.ts';
import { requestAtClient } from './client.ts';
import type { ClientState, Config, Message, Timer } from './state.ts';

type Process = Self<Config, Message, Timer>;

export function delegate(self: Process, state: ClientState, { kind, ref, key }: StoreOperation): ClientState {
  // Operations that wait for the session begin in their order.
  const request = state.requests + state.waiting.size + 1;
  const expecting = { ...state, delegated: numberMapSet(state.delegated, request, ref) };
  const value = `${self.id}.${request}`;
  return requestAtClient(self, expecting, kind === 'read' ? { op: 'get', key } : { op: 'put', key, value });
}

/** Notifies the service of its operations that have ended in this event. */
export function reportEnded(self: Process, before: ClientState, state: ClientState): ClientState {
  if (state.delegated.size === 0 || state.past === before.past) return state;
  const underway = new Set(state.pending.map(({ request }) => request));
  let { delegated } = state;
  for (const { request } of before.pending) {
    const ref = underway.has(request) ? undefined : numberMapGet(delegated, request);
    if (ref === undefined) continue;
    delegated = numberMapRemove(delegated, request);
    const ok = state.past.some((past) => past.request === request && past.outcome === 'ok');
    self.tell(SERVICE, { kind: 'result', ref, ok, primary: null } satisfies StoreResult);
  }
  return { ...state, delegated };
}
