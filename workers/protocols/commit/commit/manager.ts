/** A resource manager does its work, votes, and then waits for the decision. */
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

/** A manager that had voted asks for the outcome; one that had not may abort. */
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

/** The work is done and on disk. From now on the manager can neither commit nor abort on its own. */
export function prepare(self: Process, state: ManagerState): ManagerState {
  if (state.phase !== 'working') return state;
  self.clearTimer('patience');
  if (!self.bug('prepared-forgotten')) self.persist({ phase: 'prepared' });
  self.note('commit.prepared', { node: self.id, coordinator: self.config.coordinator });
  self.send(self.config.coordinator, { kind: 'Prepared' });
  waitForOutcome(self);
  return { ...state, phase: 'prepared', vote: 'yes' };
}

/** Aborts before the vote, which is always allowed. */
export function refuse(self: Process, state: ManagerState): ManagerState {
  if (state.phase !== 'working') return state;
  if (self.config.refusals) self.send(self.config.coordinator, { kind: 'Refused' });
  return end(self, self.config.refusals ? { ...state, vote: 'no' } : state, 'aborted', 'commit.refuse');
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

/** Applies the decision. A manager that has already ended the transaction cannot undo that, even if it differs. */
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

/** The wait for the outcome has timed out. A recovered manager may have missed messages, so it can only ask. */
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

/** Asks all nodes for the outcome, and again after each timeout. */
function ask(self: Process, state: ManagerState): ManagerState {
  self.note('commit.ask', { node: self.id, coordinator: self.config.coordinator });
  self.send(self.config.coordinator, { kind: 'Ask' });
  sendToManagers(self, { kind: 'Ask' });
  waitForOutcome(self);
  return { ...state, asked: [], hasAsked: true };
}

/**
 * In three-phase commit, an undecided answer tells a manager that the sender never crashed and joins the termination,
 * and tells a recovered coordinator that the sender crashed too and will not decide. If that is untrue, it is silent.
 */
function keepsSilent(self: Process, { phase, recovered }: ManagerState, from: NodeId): boolean {
  const inDoubt = phase === 'prepared' || phase === 'pre-committed';
  return self.config.phases === 3 && inDoubt && (from === self.config.coordinator ? !recovered : recovered);
}

/** A manager that has not voted aborts, so that the asking node may abort too. */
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
