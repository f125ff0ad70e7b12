/**
 * A proposer whose ballots, receivers and order of phases a scenario dictates, as exercises do. It reaches its own
 * acceptor by a message like any other, and tells nobody the outcome, so that the acceptors' states stay as they are.
 */
import type { NodeId } from '../../../core/model/topology.ts';
import { highestProposalOf } from './proposer.ts';
import { acceptorMajority, acceptorsOf, type Process } from './roles.ts';
import type { Message, Request, ScriptedBallot, ServerState } from './state.ts';

type Reply = Extract<Message, { kind: 'Promise' | 'Accepted' | 'Refused' }>;

export const isReply = (message: Message): message is Reply =>
  message.kind === 'Promise' || message.kind === 'Accepted' || message.kind === 'Refused';

function sendToAcceptors(self: Process, to: readonly NodeId[] | undefined, message: Message): void {
  for (const node of acceptorsOf(self)) if (to?.includes(node) ?? true) self.send(node, message);
}

export function prepareScripted(
  self: Process,
  state: ServerState,
  { ballot, value, to }: Extract<Request, { kind: 'prepare' }>,
): ServerState {
  const fresh = { ballot, wish: { value, client: null }, promises: [], accepts: [], isAsked: false };
  const scripted = state.scripted?.ballot === ballot ? state.scripted : fresh;
  const [majority, acceptors] = [acceptorMajority(self), acceptorsOf(self).length];
  self.note('paxos.prepare-given', { node: self.id, ballot, value, majority, acceptors });
  sendToAcceptors(self, to, { kind: 'Prepare', ballot });
  return { ...state, scripted };
}

export function acceptScripted(self: Process, state: ServerState, to: readonly NodeId[] | undefined): ServerState {
  const { scripted } = state;
  const counts = { node: self.id, promises: scripted?.promises.length ?? 0, majority: acceptorMajority(self) };
  if (!scripted || counts.promises < counts.majority) {
    self.note('paxos.no-majority', counts);
    return state;
  }
  const { ballot, promises, isAsked } = scripted;
  const newest = highestProposalOf(promises);
  const wish = isAsked ? scripted.wish : (newest?.wish ?? scripted.wish);
  const said = { ...counts, ballot, from: promises.map(({ from }) => from), value: wish.value };
  if (isAsked) self.note('paxos.ask-again', { node: self.id, ballot, value: wish.value });
  else if (newest) self.note('paxos.adopt', { ...said, newest: newest.ballot, own: scripted.wish.value });
  else self.note('paxos.ask', said);
  sendToAcceptors(self, to, { kind: 'Accept', ballot, wish });
  return { ...state, scripted: { ...scripted, wish, isAsked: true } };
}

/** @param reply belongs to the scripted ballot */
export function countReply(self: Process, scripted: ScriptedBallot, from: NodeId, reply: Reply): ScriptedBallot {
  const { ballot, wish } = scripted;
  const [node, majority] = [self.id, acceptorMajority(self)];
  if (reply.kind === 'Refused') {
    self.note('paxos.refused', { node, from, ballot, promised: reply.promised });
    return scripted;
  }
  if (reply.kind === 'Promise') {
    const promises = [...scripted.promises.filter((known) => known.from !== from), { from, accepted: reply.accepted }];
    self.note('paxos.promised', { node, from, ballot, promises: promises.length, majority });
    return { ...scripted, promises };
  }
  const accepts = [...new Set([...scripted.accepts, from])];
  const said = { node, ballot, accepts: accepts.length, majority, value: wish.value };
  const isNewlyChosen = accepts.length === majority && scripted.accepts.length < majority;
  if (isNewlyChosen) self.note('paxos.chosen', { ...said, by: accepts });
  else self.note('paxos.accepted', { ...said, from });
  return { ...scripted, accepts };
}
