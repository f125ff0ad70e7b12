/** A server whose store is another protocol (`servedBy`): requests are passed up to it, and its answers to the clients. */
import { eventually, type WorldView } from '../../../core/model/invariant.ts';
import type { Self } from '../../../core/model/protocol.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { hasServedClients, STORE, type ServedReply, type ServedRequest } from '../../shared/layers/served-store.ts';
import type { ClientState, Config, Message, State, Timer } from './state.ts';
import { operationText } from './store.ts';

type Process = Self<Config, Message, Timer>;

export function passRequest(self: Process, client: NodeId, message: Message): void {
  if (message.kind !== 'ClientRequest') return;
  const { sequence, attempt, operation } = message;
  self.note('kv.request', { node: self.id, client, sequence, attempt, text: operationText(operation) });
  const request: ServedRequest = { client, sequence, value: null, expected: null, ...operation };
  self.tell(self.config.servedBy, request);
}

export function passReply(self: Process, { request, answer }: ServedReply): void {
  const { client, sequence, op } = request;
  const reply = { kind: 'ClientRequestReply', sequence, attempt: 0 } as const;
  if ('leader' in answer) {
    const { leader } = answer;
    self.note(leader === null ? 'kv.no-leader' : 'kv.not-leader', { node: self.id, client, leader });
    self.send(client, { ...reply, status: 'NOT_LEADER', result: { ok: false, value: null }, leaderHint: leader });
    return;
  }
  const value = answer.ok && op !== 'get' ? request.value : answer.value;
  self.note('kv.answer', { node: self.id, client, sequence });
  self.send(client, { ...reply, status: 'OK', result: { ok: answer.ok, value }, leaderHint: null });
}

/** Whether a client's last request was carried out, or the client has no further requests to make. */
function isServed({ past, pending, worked }: ClientState, { count }: Config): boolean {
  if (pending.length === 0 && (past.length === 0 || (count > 0 && worked >= count && past.some(isCarriedOut)))) {
    return true;
  }
  const last = past.at(-1);
  return last !== undefined && isCarriedOut(last);
}

const isCarriedOut = ({ outcome, operation }: ClientState['past'][number]): boolean =>
  outcome === 'ok' || (outcome === 'fail' && operation.op === 'cas');

function isAnyServed(worldView: WorldView): boolean {
  return worldView.nodes.some((node) => {
    const state = worldView.state(node, STORE) as State | undefined;
    return state?.role === 'client' && isServed(state, worldView.config(node, STORE) as Config);
  });
}

/** Needed besides linearizability, because a store that never answers is linearizable too. */
export const clientsAnswered = eventually({
  name: 'clients-answered',
  source: 'Alpern, Schneider: "Defining Liveness", 1985',
  on: ['client.invoke', 'client.ok', 'client.fail', 'client.info', 'start', 'intervention'],
  within: null,
  concerns: hasServedClients,
  settled: (worldView) => (isAnyServed(worldView) ? null : {}),
  explain: () => 'no client gets its requests carried out',
});
