/** A resource manager: it does its part, votes, and then depends on others. */
import type { NodeId } from '../../../core/model/topology.ts';
import { end, waitForOutcome } from './outcome.ts';
import { managersOf, sendToManagers, type Process } from './roles.ts';
import type { Disk, ManagerState, Message, Phase } from './state.ts';
import { hearAcknowledgement, hearState, terminate } from './termination.ts';

export function startManager(self: Process, disk: Disk | undefined): ManagerState {
  const state: ManagerState = {
    role: 'manager',
    phase: disk?.phase ?? 'idle',
    asked: [],
    hasAsked: false,
    blocked: false,
    recovered: false,
    termination: null,
  };
  if (disk) return recoverManager(self, state);
  return self.config.told ? state : work(self, state);
}

/** Who had voted asks what became of it; who had not is free to abort. */
function recoverManager(self: Process, state: ManagerState): ManagerState {
  const { phase } = state;
  if (phase === 'working') return end(self, state, 'aborted', 'commit.gone');
  self.note('commit.recover', { node: self.id, phase });
  return phase === 'prepared' || phase === 'pre-committed' ? ask(self, { ...state, recovered: true }) : state;
}

function work(self: Process, state: ManagerState): ManagerState {
  self.setTimer('work', self.config.work);
  if (self.config.patience > 0) self.setTimer('patience', self.config.patience);
  self.persist({ phase: 'working' });
  return { ...state, phase: 'working' };
}

/** Its part is done and on the disk. From now on it can neither commit nor abort by itself. */
export function prepare(self: Process, state: ManagerState): ManagerState {
  if (state.phase !== 'working') return state;
  self.clearTimer('patience');
  if (!self.bug('prepared-forgotten')) self.persist({ phase: 'prepared' });
  self.note('commit.prepared', { node: self.id, coordinator: self.config.coordinator });
  self.send(self.config.coordinator, { kind: 'Prepared' });
  waitForOutcome(self);
  return { ...state, phase: 'prepared' };
}

/** It gives up its part before it has voted: that is always allowed. */
export function refuse(self: Process, state: ManagerState): ManagerState {
  if (state.phase !== 'working') return state;
  if (self.config.refusals) self.send(self.config.coordinator, { kind: 'Refused' });
  return end(self, state, 'aborted', 'commit.refuse');
}

export function receiveAtManager(self: Process, state: ManagerState, from: NodeId, message: Message): ManagerState {
  switch (message.kind) {
    case 'Begin':
      if (state.phase !== 'idle') return state;
      self.note('commit.work', { node: self.id, from });
      return work(self, state);
    case 'PreCommit':
      return preCommitted(self, state, from);
    case 'PreCommitted':
      return hearAcknowledgement(self, state, from);
    case 'Commit':
      return follow(self, state, from, 'committed');
    case 'Abort':
      return follow(self, state, from, 'aborted');
    case 'Ask':
      return answer(self, state, from);
    case 'Answer':
      return learn(self, state, from, message.phase);
    default:
      return state;
  }
}

/** Who has ended it by itself cannot end it again: if the word is another one, the harm is done. */
function follow(self: Process, state: ManagerState, from: NodeId, outcome: 'committed' | 'aborted'): ManagerState {
  const over = state.phase === 'committed' || state.phase === 'aborted';
  if (!over) return end(self, state, outcome, `commit.${outcome}`, from);
  if (state.phase !== outcome) self.note('commit.too-late', { node: self.id, from });
  return state;
}

function preCommitted(self: Process, state: ManagerState, from: NodeId): ManagerState {
  if (state.phase === 'committed' || state.phase === 'aborted') return answer(self, state, from);
  if (state.phase !== 'prepared' && state.phase !== 'pre-committed') return state;
  self.persist({ phase: 'pre-committed' });
  self.note('commit.pre-committed', { node: self.id, from });
  self.send(from, { kind: 'PreCommitted' });
  waitForOutcome(self);
  return { ...state, phase: 'pre-committed', asked: [], termination: null };
}

/**
 * No word of the outcome. A manager that was down cannot tell what it has missed, so even with three phases it can only
 * ask.
 */
export function breakSilence(self: Process, state: ManagerState): ManagerState {
  if (state.phase !== 'prepared' && state.phase !== 'pre-committed') return state;
  if (self.config.phases === 2) return ask(self, blockIfUnanswered(self, state));
  return state.recovered ? ask(self, state) : terminate(self, state);
}

/** A whole round of asking has brought no outcome: the nodes that might know it are down or cut off. */
function blockIfUnanswered(self: Process, state: ManagerState): ManagerState {
  if (!state.hasAsked || state.blocked) return state;
  const asked = managersOf(self).length - 1;
  const { coordinator } = self.config;
  self.note('commit.blocked', { node: self.id, asked, coordinator, form: 'unanswered', answered: state.asked.length });
  return { ...state, blocked: true };
}

/** Asks everybody for the outcome, and again after the next silence. */
function ask(self: Process, state: ManagerState): ManagerState {
  self.note('commit.ask', { node: self.id, coordinator: self.config.coordinator });
  self.send(self.config.coordinator, { kind: 'Ask' });
  sendToManagers(self, { kind: 'Ask' });
  waitForOutcome(self);
  return { ...state, asked: [], hasAsked: true };
}

/**
 * With three phases, an answer without an outcome says more. To a manager: "I have been up all along, count me in." To
 * a coordinator that was down: "So was I, and I will decide nothing." Where that would be untrue, a manager is silent.
 */
function keepsSilent(self: Process, { phase, recovered }: ManagerState, from: NodeId): boolean {
  const inDoubt = phase === 'prepared' || phase === 'pre-committed';
  return self.config.phases === 3 && inDoubt && (from === self.config.coordinator ? !recovered : recovered);
}

/** Who has not voted yet aborts, so that the one who asks may abort too. */
function answer(self: Process, state: ManagerState, from: NodeId): ManagerState {
  if (keepsSilent(self, state, from)) return state;
  const free = state.phase === 'idle' || state.phase === 'working';
  const after = free ? end(self, state, 'aborted', 'commit.abort-for', from) : state;
  if (!free) self.note('commit.answer', { node: self.id, from, phase: state.phase });
  self.send(from, { kind: 'Answer', phase: after.phase });
  return after;
}

function learn(self: Process, state: ManagerState, from: NodeId, phase: Phase): ManagerState {
  if (state.phase !== 'prepared' && state.phase !== 'pre-committed') return state;
  if (phase === 'committed' || phase === 'aborted') return follow(self, state, from, phase);
  if (self.config.phases === 3) return hearState(self, state, from, phase);
  const others = managersOf(self).filter((manager) => manager !== self.id);
  const asked = others.filter((manager) => manager === from || state.asked.includes(manager));
  const blocked = asked.length === others.length;
  if (blocked) {
    self.note('commit.blocked', { node: self.id, asked: asked.length, coordinator: self.config.coordinator });
  }
  return { ...state, asked, blocked: blocked || state.blocked };
}
