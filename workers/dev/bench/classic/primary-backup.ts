/**
 * A primary-backup store with classic bugs. n1 decides the views; n2 and n3 hold the data. The primary answers when its
 * backup has a copy. Whoever misses the other asks n1 for a view in which it serves alone.
 */
import { defineProtocol } from '../../../protocols/algorithms/own/interface.ts';
import type { Answer, ClientRequest, Self, Store } from '../../../protocols/algorithms/own/interface.ts';

type View = { readonly epoch: number; readonly primary: string; readonly backup: string | null };
/** `epoch` is that of the view in which the copy was made. */
type Copy = { readonly epoch: number; readonly version: number; readonly store: Store };
type State = {
  readonly view: View;
  readonly copy: Copy;
  readonly waiting: readonly { readonly version: number; readonly request: ClientRequest; readonly answer: Answer }[];
  /** Ticks since the other replica was last heard. */
  readonly silence: number;
};
type Message =
  | { readonly kind: 'Propose' | 'View'; readonly view: View }
  | { readonly kind: 'Copy'; readonly copy: Copy }
  | { readonly kind: 'Copied'; readonly epoch: number; readonly version: number }
  | { readonly kind: 'Alive' };
type Node = Self<Message>;

const ARBITER = 'n1';
const SILENCE_MAX = 3;
const otherReplica = ({ id }: Node): string => (id === 'n2' ? 'n3' : 'n2');

function save(self: Node, state: State): State {
  self.persist({ view: state.view, copy: state.copy });
  return state;
}

function answerUpTo(self: Node, state: State, copied: number): State {
  for (const { version, request, answer } of state.waiting) if (version <= copied) self.reply(request, answer);
  return { ...state, waiting: state.waiting.filter(({ version }) => version > copied) };
}

function replicate(self: Node, state: State): State {
  const { epoch, backup } = state.view;
  if (backup) self.send(backup, { kind: 'Copy', copy: { ...state.copy, epoch } });
  return backup && !self.bug('answers-early') ? state : answerUpTo(self, state, Infinity);
}

/** The view that this replica asks for; the present one, if it only wants to hear the news. */
function wantedView(self: Node, { view, copy, silence }: State): View {
  const next = { epoch: view.epoch + 1, primary: self.id, backup: null };
  const isMissed = silence > SILENCE_MAX;
  if (view.primary === self.id) {
    return isMissed === (view.backup === null) ? view : { ...next, backup: isMissed ? null : otherReplica(self) };
  }
  const hasCopy = copy.epoch === view.epoch || self.bug('takes-over-without-copy');
  return isMissed && view.backup === self.id && hasCopy ? next : view;
}

function takeCopy(self: Node, state: State, from: string, copy: Copy): State {
  const { epoch, version } = copy;
  if (epoch !== state.view.epoch) return state;
  self.send(from, { kind: 'Copied', epoch, version });
  const isNewer = epoch > state.copy.epoch || version > state.copy.version;
  return isNewer || (version < state.copy.version && self.bug('old-copy')) ? save(self, { ...state, copy }) : state;
}

export default defineProtocol<State, Message>({
  name: 'classic-primary-backup',
  scenario: { nodes: 3, clients: 2 },
  start(self, _config, disk) {
    if (self.id !== ARBITER) self.setTimer('tick', '100ms');
    const view = { epoch: 1, primary: 'n2', backup: 'n3' };
    return { view, copy: { epoch: 1, version: 0, store: {} }, ...disk, waiting: [], silence: 0 };
  },
  request(self, state, request) {
    const { store, answer } = self.apply(state.copy.store, request);
    if (state.view.primary !== self.id) self.redirect(request, state.view.primary);
    else if (request.op === 'get' && self.bug('primary-reads-alone')) self.reply(request, answer);
    else {
      const version = state.copy.version + 1;
      const waiting = [...state.waiting, { version, request, answer }];
      return replicate(self, save(self, { ...state, copy: { ...state.copy, version, store }, waiting }));
    }
    return state;
  },
  expire(self, state) {
    self.setTimer('tick', '100ms');
    self.send(ARBITER, { kind: 'Propose', view: wantedView(self, state) });
    const after = { ...state, silence: Math.min(state.silence, SILENCE_MAX) + 1 };
    if (state.view.primary === self.id) return replicate(self, after);
    self.send(otherReplica(self), { kind: 'Alive' });
    return after;
  },
  receive(self, before, from, message) {
    if (message.kind === 'Propose') {
      const view = message.view.epoch === before.view.epoch + 1 ? message.view : before.view;
      self.send(from, { kind: 'View', view });
      return view === before.view ? before : save(self, { ...before, view });
    }
    if (message.kind === 'View') {
      const { view } = message;
      if (view.epoch <= before.view.epoch) return before;
      return save(self, { ...before, view, waiting: view.primary === self.id ? before.waiting : [] });
    }
    const state = before.silence === 0 ? before : { ...before, silence: 0 };
    if (message.kind === 'Copy') return takeCopy(self, state, from, message.copy);
    const isCopied = message.kind === 'Copied' && message.epoch === state.view.epoch;
    return isCopied ? answerUpTo(self, state, message.version) : state;
  },
  label: ({ view }) => `view ${view.epoch}`,
  bugs: {
    'answers-early': 'The primary answers when the backup has a copy',
    'primary-reads-alone': 'A read waits for the backup too',
    'old-copy': 'The backup ignores a copy that is older than its own',
    'takes-over-without-copy': 'Only a backup with a copy from this view takes over',
  },
});
