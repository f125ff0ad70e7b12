/** The coordinator ("transaction manager") collects the votes, and decides. */
import type { NoteKey } from '../../../core/model/note.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { managersOf, sendToManagers, type Process } from './roles.ts';
import type { CoordinatorState, Disk, Message, Phase } from './state.ts';

function wait(self: Process): void {
  if (self.config.timeout > 0) self.setTimer('timeout', self.config.timeout);
}

export function startCoordinator(self: Process, disk: Disk | undefined): CoordinatorState {
  if (disk) return recoverCoordinator(self, disk);
  // Without the setting `told`, managers begin by themselves, so votes may arrive from the start.
  if (self.config.told) return { role: 'coordinator', phase: 'idle', heard: [], recovered: false };
  wait(self);
  return { role: 'coordinator', phase: 'working', heard: [], recovered: false };
}

/** A logged decision is final. Before its pre-commit the coordinator can safely abort; after it, it has to ask. */
function recoverCoordinator(self: Process, { phase }: Disk): CoordinatorState {
  const state: CoordinatorState = { role: 'coordinator', phase, heard: [], recovered: phase === 'pre-committed' };
  if (phase === 'pre-committed') return ask(self, state);
  if (phase !== 'committed' && phase !== 'aborted') return abort(self, state, 'commit.abort-recovered');
  self.note('commit.recover', { node: self.id, phase });
  sendToManagers(self, { kind: phase === 'committed' ? 'Commit' : 'Abort' });
  return state;
}

export function begin(self: Process, state: CoordinatorState): CoordinatorState {
  if (state.phase !== 'idle') return state;
  self.note('commit.begin', { node: self.id, managers: managersOf(self).length });
  sendToManagers(self, { kind: 'Begin' });
  self.persist({ phase: 'working' });
  wait(self);
  return { ...state, phase: 'working' };
}

export function receiveAtCoordinator(
  self: Process,
  state: CoordinatorState,
  from: NodeId,
  message: Message,
): CoordinatorState {
  switch (message.kind) {
    case 'Prepared':
      return state.phase === 'working' ? hear(self, state, from) : state;
    case 'PreCommitted':
      return state.phase === 'pre-committed' && !state.recovered ? hear(self, state, from) : state;
    case 'Refused':
      return state.phase === 'working' ? abort(self, state, 'commit.abort-refused', from) : state;
    case 'Ask':
      return answer(self, state, from);
    case 'Answer':
      return state.phase === 'pre-committed' ? learn(self, state, from, message.phase) : state;
    default:
      return state;
  }
}

/** Answers a query for the outcome. While undecided, it answers only in three-phase commit, to prevent a takeover. */
function answer(self: Process, state: CoordinatorState, from: NodeId): CoordinatorState {
  const { phase } = state;
  if (phase === 'committed' || phase === 'aborted') {
    self.note('commit.tell', { node: self.id, from, phase });
    self.send(from, { kind: phase === 'committed' ? 'Commit' : 'Abort' });
  } else if (self.config.phases === 3 && !state.recovered) {
    self.note('commit.answer', { node: self.id, from, phase });
    self.send(from, { kind: 'Answer', phase });
  }
  return state;
}

/** Counts a yes vote. With all votes the decision is written to disk, and is final once the write has finished. */
function hear(self: Process, state: CoordinatorState, from: NodeId): CoordinatorState {
  const managers = managersOf(self);
  const heard = managers.filter((manager) => manager === from || state.heard.includes(manager));
  if (heard.length === state.heard.length) return state;
  const needed = self.bug('commit-without-all') ? (managers.length >> 1) + 1 : managers.length;
  const said = { node: self.id, from, heard: heard.length, managers: managers.length };
  if (state.phase === 'working') {
    self.note('commit.vote', needed < managers.length ? { ...said, form: 'majority' } : said);
  } else {
    self.note('commit.acknowledged', state.recovered ? { ...said, form: 'asked' } : said);
  }
  if (heard.length === needed) self.setTimer('decide', self.config.syncDelay);
  return { ...state, heard };
}

/** The decision has reached the disk. */
export function decide(self: Process, state: CoordinatorState): CoordinatorState {
  if (state.phase === 'working' && self.config.phases === 3) return preCommit(self, state);
  return state.phase === 'working' || state.phase === 'pre-committed' ? commit(self, state) : state;
}

/** The phase that two-phase commit lacks: all managers learn that all have voted yes, before any of them commits. */
function preCommit(self: Process, state: CoordinatorState): CoordinatorState {
  self.persist({ phase: 'pre-committed' });
  const [heard, managers] = [state.heard.length, managersOf(self).length];
  self.note('commit.pre-commit', { node: self.id, heard, managers, ...(heard < managers && { form: 'majority' }) });
  sendToManagers(self, { kind: 'PreCommit' });
  wait(self);
  return { ...state, phase: 'pre-committed', heard: [] };
}

/** Asks for the managers' states: they may be running the termination protocol, which a pre-commit would disturb. */
function ask(self: Process, state: CoordinatorState): CoordinatorState {
  self.note('commit.ask-managers', { node: self.id });
  sendToManagers(self, { kind: 'Ask' });
  wait(self);
  return state;
}

/** Adopts an outcome that a manager knows. If all were down and none knows it, none has aborted, so it commits. */
function learn(self: Process, state: CoordinatorState, from: NodeId, phase: Phase): CoordinatorState {
  if (phase === 'aborted') return abort(self, state, 'commit.abort-learned', from);
  return phase === 'committed' ? commit(self, state, 'commit.commit-learned', { from }) : hear(self, state, from);
}

function commit(
  self: Process,
  state: CoordinatorState,
  note: 'commit.commit' | 'commit.commit-learned' = 'commit.commit',
  more: { readonly from?: NodeId; readonly form?: 'timeout' } = {},
): CoordinatorState {
  self.clearTimer('timeout');
  self.clearTimer('decide');
  self.persist({ phase: 'committed' });
  self.note(note, {
    node: self.id,
    ...more,
    heard: state.heard.length,
    managers: managersOf(self).length,
  });
  sendToManagers(self, { kind: 'Commit' });
  return { ...state, phase: 'committed' };
}

function abort(
  self: Process,
  state: CoordinatorState,
  note: Extract<NoteKey, `commit.abort-${string}`>,
  from: NodeId | null = null,
): CoordinatorState {
  self.clearTimer('timeout');
  self.clearTimer('decide');
  self.persist({ phase: 'aborted' });
  const [heard, managers] = [state.heard.length, managersOf(self).length];
  const isLateDecision = note === 'commit.abort-timeout' && heard === managers;
  self.note(note, { node: self.id, from, heard, managers, ...(isLateDecision && { form: 'all-voted' }) });
  sendToManagers(self, { kind: 'Abort' });
  return { ...state, phase: 'aborted' };
}

/** A timeout. A missing vote counts as no; after the pre-commit, a silent manager is down and will catch up. */
export function giveUp(self: Process, state: CoordinatorState): CoordinatorState {
  if (state.phase === 'working') return abort(self, state, 'commit.abort-timeout');
  if (state.phase !== 'pre-committed') return state;
  return state.recovered ? ask(self, state) : commit(self, state, 'commit.commit', { form: 'timeout' });
}
