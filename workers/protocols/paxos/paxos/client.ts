/** A client asks one proposer to get its value chosen, and after the answer reads the chosen value from another. */
import type { NodeId } from '../../../core/model/topology.ts';
import { proposersOf, type Process } from './roles.ts';
import type { ClientState, Message } from './state.ts';

/**
 * The values that clients propose: tea for the first client, coffee for the second, and so on. Clients beyond the list
 * propose their own name.
 */
const drinks = ['tea', 'coffee', 'milk', 'juice', 'water', 'cocoa', 'cider', 'soda', 'lemonade'];

/** The proposer that comes `further` positions after this client's own proposer in the list, wrapping around. */
function proposerAt(self: Process, further: number): NodeId | undefined {
  const proposers = proposersOf(self);
  return proposers[(self.config.clients.indexOf(self.id) + further) % proposers.length];
}

export function startClient(self: Process): ClientState {
  const proposer = proposerAt(self, 0);
  if (proposer === undefined) return { role: 'client', awaits: null, read: null };
  const value = drinks[self.config.clients.indexOf(self.id)] ?? self.id;
  self.note('paxos.client-asks', { node: self.id, to: proposer, value });
  self.send(proposer, { kind: 'Propose', wish: { value, client: self.id } });
  return { role: 'client', awaits: 'Proposed', read: null };
}

export function receiveAtClient(self: Process, state: ClientState, from: NodeId, message: Message): ClientState {
  if (message.kind !== state.awaits) return state;
  if (message.kind === 'ReadReply') {
    self.note('paxos.client-read', { node: self.id, from, value: message.value });
    return { role: 'client', awaits: null, read: message.value };
  }
  const proposer = proposerAt(self, 1)!;
  self.note('paxos.client-reads', { node: self.id, from, to: proposer });
  self.send(proposer, { kind: 'Read' });
  return { role: 'client', awaits: 'ReadReply', read: null };
}
