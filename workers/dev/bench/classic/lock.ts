/** A lock server, n1, with classic bugs. Each other node takes the lock five times, and repeats what is not answered. */
import { defineProtocol, MILLISECOND, type Self } from '../../../protocols/algorithms/own/interface.ts';

type State = {
  /** At the server: who has the lock, and the last turn of each client that is over. */
  readonly holder: string | null;
  readonly over: { readonly [client: string]: number };
  /** At a client. */
  readonly turn: number;
  readonly phase: 'wants' | 'inside' | 'frees' | 'done';
};
type Message = { readonly kind: 'Want' | 'Grant' | 'Free' | 'Freed'; readonly turn: number };
type Node = Self<Message>;

const SERVER = 'n1';
const TURNS = 5;

function ask(self: Node, state: State): State {
  self.persist(state);
  if (state.phase === 'done') return state;
  self.send(SERVER, { kind: state.phase === 'wants' ? 'Want' : 'Free', turn: state.turn });
  self.setTimer('next', (50 + self.random(50)) * MILLISECOND);
  return state;
}

function serve(self: Node, state: State, from: string, { kind, turn }: Message): State {
  const isOver = turn <= (state.over[from] ?? 0);
  let after = state;
  if (kind === 'Free') {
    self.send(from, { kind: 'Freed', turn });
    if (isOver && !self.bug('old-release')) return state;
    after = { ...state, holder: state.holder === from ? null : state.holder, over: { ...state.over, [from]: turn } };
  } else if ((!isOver || self.bug('old-request')) && (state.holder ?? from) === from) {
    self.send(from, { kind: 'Grant', turn });
    after = { ...state, holder: from };
  }
  if (after !== state) self.persist(self.bug('unsaved-holder') ? { ...after, holder: null } : after);
  return after;
}

export default defineProtocol<State, Message>({
  name: 'classic-lock',
  scenario: { nodes: 4 },
  start(self, _config, disk) {
    const state: State = disk ?? { holder: null, over: {}, turn: 1, phase: self.id === SERVER ? 'done' : 'wants' };
    return ask(self, state);
  },
  expire: (self, state) => ask(self, state.phase === 'inside' ? { ...state, phase: 'frees' } : state),
  receive(self, state, from, message) {
    if (self.id === SERVER) return serve(self, state, from, message);
    const { kind, turn } = message;
    if (kind === 'Grant' && state.phase === 'wants' && (turn === state.turn || self.bug('old-grant'))) {
      self.setTimer('next', '100ms');
      return { ...state, phase: 'inside' };
    }
    if (kind !== 'Freed' || state.phase !== 'frees' || turn !== state.turn) return state;
    return ask(self, { ...state, turn: turn + 1, phase: turn < TURNS ? 'wants' : 'done' });
  },
  role: ({ phase }) => (phase === 'inside' ? 'active' : null),
  invariants: {
    'mutual exclusion'(states) {
      const inside = Object.keys(states).filter((node) => states[node]!.phase === 'inside');
      return inside.length <= 1 || `${inside.join(' and ')} are inside`;
    },
  },
  eventually: { 'all have had their turns': (states) => Object.values(states).every(({ phase }) => phase === 'done') },
  bugs: {
    'old-grant': 'A grant counts only for the turn that asked for it',
    'unsaved-holder': 'The holder is on the disk before the grant is sent',
    'old-release': 'A release counts only for the turn that holds the lock',
    'old-request': 'A request of a turn that is over is not granted',
  },
});
