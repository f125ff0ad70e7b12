/** Raft as in Figure 2 of the paper (Ongaro and Ousterhout 2014), with a key-value store and classic bugs. */
import { defineProtocol, MILLISECOND, type ClientRequest, type Self, type Store } from '../../../library/index.ts';

type Entry = { readonly term: number; readonly request: ClientRequest };
type State = {
  readonly term: number;
  readonly votedFor: string | null;
  readonly log: readonly Entry[];
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly leader: string | null;
  readonly votes: readonly string[];
  readonly next: { readonly [peer: string]: number };
  readonly match: { readonly [peer: string]: number };
  readonly commit: number;
  readonly store: Store;
};
type Message = { readonly term: number } & (
  | { readonly kind: 'RequestVote'; readonly length: number; readonly lastTerm: number }
  | { readonly kind: 'Vote' }
  | { readonly kind: 'Append'; after: number; afterTerm: number; entries: readonly Entry[]; commit: number }
  | { readonly kind: 'Appended'; readonly ok: boolean; readonly length: number }
);
type Node = Self<Message>;

const following = { role: 'follower', leader: null, votedFor: null } as const;
const termAt = (log: State['log'], length = log.length): number => log[length - 1]?.term ?? 0;
const agree = (a: State, b: State) => a.commit > b.commit || termAt(a.log, a.commit) === termAt(b.log, a.commit);
const wait = (self: Node) => self.setTimer('election', (150 + self.random(150)) * MILLISECOND);

function save(self: Node, state: State): State {
  self.persist({ term: state.term, votedFor: self.bug('unsaved-vote') ? null : state.votedFor, log: state.log });
  return state;
}

function append(self: Node, { term, log, commit, next }: State, peer: string): void {
  const after = next[peer]!;
  self.send(peer, { kind: 'Append', term, after, afterTerm: termAt(log, after), entries: log.slice(after), commit });
}

function replicate(self: Node, state: State): State {
  for (const peer of self.others) append(self, state, peer);
  self.setTimer('heartbeat', '75ms');
  return state;
}

function commitTo(self: Node, state: State, commit: number): State {
  let { store } = state;
  for (const { request } of state.log.slice(state.commit, commit)) {
    const applied = self.apply(self.bug('no-sessions') ? { ...store, sessions: {} } : store, request);
    if (state.role === 'leader') self.reply(request, applied.answer);
    store = applied.store;
  }
  return commit > state.commit ? { ...state, commit, store } : state;
}

function vote(self: Node, state: State, from: string, asked: Message & { kind: 'RequestVote' }): State {
  const newer = self.bug('longer-log-wins') ? 0 : asked.lastTerm - termAt(state.log);
  const isBehind = newer < 0 || (newer === 0 && asked.length < state.log.length);
  if (isBehind || (state.votedFor ?? from) !== from) return state;
  wait(self);
  self.send(from, { kind: 'Vote', term: state.term });
  return save(self, { ...state, votedFor: from });
}

function count(self: Node, state: State, from: string): State {
  if (state.role !== 'candidate' || (state.votes.includes(from) && !self.bug('vote-counted-twice'))) return state;
  const votes = [...state.votes, from];
  if (2 * votes.length <= self.peers.length) return { ...state, votes };
  const each = (value: number) => Object.fromEntries(self.others.map((peer) => [peer, value]));
  self.clearTimer('election');
  return replicate(self, { ...state, role: 'leader', leader: self.id, next: each(state.log.length), match: each(0) });
}

function follow(self: Node, before: State, from: string, sent: Message & { kind: 'Append' }): State {
  const state: State = { ...before, role: 'follower', leader: from };
  const { term, after, entries } = sent;
  wait(self);
  if (after > state.log.length || termAt(state.log, after) !== sent.afterTerm) {
    self.send(from, { kind: 'Appended', term, ok: false, length: Math.min(state.commit, state.log.length) });
    return state;
  }
  const length = after + entries.length;
  const isKnown = entries.every((entry, at) => state.log[after + at]?.term === entry.term);
  const keeps = isKnown && (length === state.log.length || !self.bug('always-truncates'));
  self.send(from, { kind: 'Appended', term, ok: true, length });
  const grown = keeps ? state : save(self, { ...state, log: [...state.log.slice(0, after), ...entries] });
  return commitTo(self, grown, Math.min(sent.commit, length));
}

function advance(self: Node, before: State, from: string, { ok, length }: Message & { kind: 'Appended' }): State {
  if (before.role !== 'leader') return before;
  const match = { ...before.match, [from]: Math.max(before.match[from]!, ok ? length : 0) };
  const state = { ...before, match, next: { ...before.next, [from]: ok ? match[from]! : length } };
  if (!ok) append(self, state, from);
  const stored = [state.log.length, ...Object.values(match)].sort((a, b) => b - a)[self.peers.length >> 1]!;
  return termAt(state.log, stored) === state.term || self.bug('figure-8') ? commitTo(self, state, stored) : state;
}

export default defineProtocol<State, Message>({
  name: 'classic-raft',
  scenario: { nodes: 3, clients: 2 },
  start(self, _config, disk) {
    wait(self);
    return { term: 0, log: [], ...following, votes: [], next: {}, match: {}, commit: 0, store: {}, ...disk };
  },
  request(self, state, request) {
    const { role, term, log, store } = state;
    if (role !== 'leader') self.redirect(request, state.leader);
    else if (request.op === 'get' && self.bug('local-read')) self.reply(request, self.apply(store, request).answer);
    else return replicate(self, save(self, { ...state, log: [...log, { term, request }] }));
    return state;
  },
  expire(self, state, timer) {
    if (timer === 'heartbeat') return state.role === 'leader' ? replicate(self, state) : state;
    const [term, length, lastTerm] = [state.term + 1, state.log.length, termAt(state.log)];
    for (const peer of self.others) self.send(peer, { kind: 'RequestVote', term, length, lastTerm });
    wait(self);
    return save(self, { ...state, term, role: 'candidate', leader: null, votedFor: self.id, votes: [self.id] });
  },
  receive(self, before, from, message) {
    const { term } = message;
    if (term > before.term && before.role === 'leader') wait(self);
    const state = term > before.term ? save(self, { ...before, ...following, term }) : before;
    const takesOld =
      (message.kind === 'Vote' && self.bug('old-vote')) || (message.kind === 'Appended' && self.bug('old-ack'));
    if (term < state.term && !takesOld) return state;
    if (message.kind === 'RequestVote') return vote(self, state, from, message);
    if (message.kind === 'Vote') return count(self, state, from);
    return message.kind === 'Append' ? follow(self, state, from, message) : advance(self, state, from, message);
  },
  role: ({ role }) => (role === 'follower' ? null : role),
  invariants: {
    'one leader a term'(states) {
      const terms = Object.values(states).flatMap(({ role, term }) => (role === 'leader' ? term : []));
      return new Set(terms).size === terms.length || `two nodes lead in one term: ${terms.join(', ')}`;
    },
    'committed entries agree': (states) => Object.values(states).every((a, _at, all) => all.every((b) => agree(a, b))),
  },
  eventually: { 'somebody leads': (states) => Object.values(states).some(({ role }) => role === 'leader') },
  sometimes: { 'a third term has a leader': (states) => Object.values(states).some((s) => s.term > 2 && !!s.leader) },
  bugs: {
    'unsaved-vote': 'The vote is on the disk before it is sent',
    'figure-8': 'Only an entry of the current term is committed by counting',
    'vote-counted-twice': 'Each voter counts once',
    'local-read': 'A read goes through the log',
    'old-vote': 'A vote of an earlier term does not count',
    'always-truncates': 'A follower removes entries only where they conflict',
    'no-sessions': 'A retried request is applied once',
    'longer-log-wins': 'Logs are compared by their last term first',
    'old-ack': 'An acknowledgement of an earlier term does not count',
  },
});
