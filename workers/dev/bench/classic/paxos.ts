/** Paxos for one value (Lamport 2001), with classic bugs. Every node proposes its own id, accepts and learns. */
import { defineProtocol, MILLISECOND, type Self } from '../../../protocols/algorithms/own/interface.ts';

type Proposal = { readonly ballot: number; readonly value: string };
type State = {
  readonly promised: number;
  readonly accepted: Proposal | null;
  readonly ballot: number;
  readonly promises: { readonly [node: string]: Proposal | null };
  readonly proposed: string | null;
  readonly accepts: readonly string[];
  readonly chosen: string | null;
};
type Message = { readonly ballot: number } & (
  | { readonly kind: 'Prepare' | 'Accepted' }
  | { readonly kind: 'Promise'; readonly accepted: Proposal | null }
  | { readonly kind: 'Accept'; readonly value: string }
);
type Node = Self<Message>;

const wait = (self: Node, least: number) => self.setTimer('propose', (least + self.random(200)) * MILLISECOND);
const isMajority = ({ peers }: Node, count: number): boolean => 2 * count > peers.length;

function save(self: Node, state: State): State {
  const { promised, accepted, ballot, proposed } = state;
  self.persist({
    promised: self.bug('unsaved-promise') ? (accepted?.ballot ?? 0) : promised,
    accepted: self.bug('unsaved-accept') ? null : accepted,
    ballot,
    proposed: self.bug('unsaved-proposal') ? null : proposed,
  });
  return state;
}

function takePromise(self: Node, state: State, from: string, accepted: Proposal | null): State {
  const promises = { ...state.promises, [from]: accepted };
  if (state.proposed !== null || !isMajority(self, Object.keys(promises).length)) return { ...state, promises };
  const [highest] = Object.values(promises)
    .flatMap((proposal) => proposal ?? [])
    .sort((a, b) => b.ballot - a.ballot);
  const value = (self.bug('last-promise-wins') ? accepted : highest)?.value ?? self.id;
  for (const peer of self.peers) self.send(peer, { kind: 'Accept', ballot: state.ballot, value });
  return save(self, { ...state, promises, proposed: value });
}

export default defineProtocol<State, Message>({
  name: 'classic-paxos',
  scenario: { nodes: 3 },
  start(self, _config, disk) {
    wait(self, 0);
    return { promised: 0, accepted: null, ballot: 0, proposed: null, ...disk, promises: {}, accepts: [], chosen: null };
  },
  expire(self, state) {
    const { length } = self.peers;
    const round = Math.floor(Math.max(state.ballot, state.promised) / length) + 1;
    const ballot = round * length + self.peers.indexOf(self.id);
    for (const peer of self.peers) self.send(peer, { kind: 'Prepare', ballot });
    wait(self, 100);
    return save(self, { ...state, ballot, promises: {}, proposed: null, accepts: [] });
  },
  receive(self, state, from, message) {
    const { ballot } = message;
    if (message.kind === 'Prepare') {
      if (ballot <= state.promised) return state;
      self.send(from, { kind: 'Promise', ballot, accepted: state.accepted });
      return save(self, { ...state, promised: ballot });
    }
    if (message.kind === 'Accept') {
      if (ballot < state.promised) return state;
      self.send(from, { kind: 'Accepted', ballot });
      const promised = self.bug('accept-is-no-promise') ? state.promised : ballot;
      return save(self, { ...state, promised, accepted: { ballot, value: message.value } });
    }
    if (message.kind === 'Promise') {
      const counts = ballot === state.ballot || self.bug('old-promise');
      return counts ? takePromise(self, state, from, message.accepted) : state;
    }
    if (ballot !== state.ballot || state.proposed === null || state.accepts.includes(from)) return state;
    const accepts = [...state.accepts, from];
    if (!isMajority(self, accepts.length)) return { ...state, accepts };
    self.clearTimer('propose');
    return { ...state, accepts, chosen: state.proposed };
  },
  role: ({ chosen, proposed }) => (chosen ? 'done' : proposed ? 'candidate' : null),
  invariants: {
    'one value'(states) {
      const values = new Set(Object.values(states).flatMap(({ chosen }) => chosen ?? []));
      return values.size <= 1 || `both ${[...values].join(' and ')} are chosen`;
    },
  },
  eventually: { 'all learn the value': (states) => Object.values(states).every(({ chosen }) => chosen !== null) },
  bugs: {
    'unsaved-promise': 'A promise is on the disk before it is sent',
    'last-promise-wins': 'A proposer takes the value of the highest ballot among the promises',
    'unsaved-accept': 'An accepted value is on the disk before it is acknowledged',
    'old-promise': 'A promise for an earlier ballot does not count',
    'accept-is-no-promise': 'Accepting a ballot also promises it',
    'unsaved-proposal': 'A ballot gets one value, also across a restart',
  },
});
