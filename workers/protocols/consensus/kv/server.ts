/**
 * The store on a server: it proposes to Raft what clients ask, applies what Raft has committed, and answers
 * (dissertation, chapter 6).
 */
import type { Json } from '../../../core/util/json.ts';
import { appended } from '../../../core/util/list.ts';
import type { Self } from '../../../core/model/protocol.ts';
import { tableGet } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { LogNotification } from '../../shared/layers/replicated-log.ts';
import type { Request as RaftRequest } from '../raft/state.ts';
import {
  serverDraft,
  type Command,
  type Config,
  type Message,
  type Operation,
  type PendingRead,
  type Proposal,
  type Result,
  type ServerState,
  type Status,
  type Store,
  type Timer,
} from './state.ts';
import { applyCommand, emptyStore, operationText } from './store.ts';

type Process = Self<Config, Message, Timer>;

const nothing: Result = { ok: false, value: null };

export function startServer(): ServerState {
  return {
    role: 'server',
    values: emptyStore.values,
    sessions: emptyStore.sessions,
    lastApplied: 0,
    proposals: [],
    reads: [],
    refs: 0,
  };
}

function ask(self: Process, request: RaftRequest): void {
  self.tell(self.config.log, request);
}

export function receiveAtServer(self: Process, state: ServerState, from: NodeId, message: Message): ServerState {
  switch (message.kind) {
    case 'RegisterClient':
      self.note('kv.register', { node: self.id, client: from });
      return propose(
        self,
        state,
        { client: from, sequence: message.sequence, attempt: 0 },
        { kind: 'register', client: from, sequence: message.sequence },
      );
    case 'ClientRequest': {
      const { clientId, sequence, firstUnanswered, attempt, operation } = message;
      self.note('kv.request', { node: self.id, client: from, sequence, attempt, text: operationText(operation) });
      return propose(
        self,
        state,
        { client: from, sequence, attempt },
        { kind: 'operation', client: from, clientId, sequence, firstUnanswered, operation },
      );
    }
    case 'ClientQuery':
      return query(self, state, from, message);
    default:
      return state;
  }
}

function propose(
  self: Process,
  state: ServerState,
  asked: Pick<Proposal, 'client' | 'sequence' | 'attempt'>,
  command: Command,
): ServerState {
  const after = serverDraft(state);
  const ref = String(++after.refs);
  ask(self, { kind: 'propose', data: command, ref });
  const { client, sequence, attempt } = asked;
  after.proposals = appended(state.proposals, { ref, client, sequence, attempt, index: null, term: 0 });
  return after;
}

function query(
  self: Process,
  state: ServerState,
  client: NodeId,
  { sequence, attempt, key }: Extract<Message, { kind: 'ClientQuery' }>,
): ServerState {
  const after = serverDraft(state);
  const ref = String(++after.refs);
  const isLogged = self.config.log === 'viewstamped' && self.config.reads !== 'serializable';
  self.note('kv.query', { node: self.id, client, sequence, key, ...(isLogged && { form: 'logged' }) });
  after.reads = appended(state.reads, { ref, client, sequence, attempt, key });
  if (self.config.reads === 'serializable') return readable(self, after, ref);
  ask(self, { kind: 'read', ref });
  return after;
}

export function toldAtServer(self: Process, state: ServerState, told: LogNotification): ServerState {
  switch (told.kind) {
    case 'proposed':
      return proposed(self, state, told.ref, told.index, told.term);
    case 'forwarded':
      return forwarded(self, state, told.ref);
    case 'refused':
      return refused(self, state, told.ref, told.leader);
    case 'apply':
      // The store ignores entries that were proposed to Raft directly.
      return isCommand(told.data)
        ? apply(self, state, told.index, told.term, told.data)
        : { ...state, lastApplied: told.index };
    case 'readable':
      return readable(self, state, told.ref);
    case 'stepped-down':
      return steppedDown(self, state, told.leader);
    case 'take-snapshot':
      return takeSnapshot(self, state, told.index);
    case 'restore':
      return restore(self, state, told.index, told.data as Store);
  }
}

function isCommand(data: Json): data is Command {
  return (
    typeof data === 'object' &&
    data !== null &&
    'kind' in data &&
    (data.kind === 'register' || data.kind === 'operation')
  );
}

/** Records the log index of a proposed command, unless the command is already committed. */
function proposed(self: Process, state: ServerState, ref: string, index: number, term: number): ServerState {
  const place = state.proposals.findIndex((proposal) => proposal.ref === ref);
  const proposal = state.proposals[place];
  if (!proposal) return state;
  self.note('kv.proposed', { node: self.id, client: proposal.client, sequence: proposal.sequence, index, term });
  const { client, sequence, attempt } = proposal;
  const after = serverDraft(state);
  after.proposals = state.proposals.with(place, { ref, client, sequence, attempt, index, term });
  return after;
}

/** No entry has this index. */
const ELSEWHERE = -1;

/** Until the leader reports the index, an entry with the same client and sequence number may be an older command. */
function forwarded(self: Process, state: ServerState, ref: string): ServerState {
  const place = state.proposals.findIndex((proposal) => proposal.ref === ref);
  const proposal = state.proposals[place];
  if (!proposal) return state;
  self.note('kv.forwarded', { node: self.id, client: proposal.client });
  return { ...state, proposals: state.proposals.with(place, { ...proposal, index: ELSEWHERE }) };
}

/** Raft on this node is not the leader, so the client is redirected to the leader, if known. */
function refused(self: Process, state: ServerState, ref: string, leader: NodeId | null): ServerState {
  const proposal = state.proposals.find((candidate) => candidate.ref === ref);
  const read = state.reads.find((candidate) => candidate.ref === ref);
  const client = proposal?.client ?? read?.client;
  if (client === undefined) return state;
  self.note(leader === null ? 'kv.no-leader' : 'kv.not-leader', {
    node: self.id,
    client,
    leader,
    ...(leader === self.id && { form: 'transfer' }),
  });
  if (proposal) reply(self, proposal, 'NOT_LEADER', nothing, 0, leader);
  if (read) replyToQuery(self, read, 'NOT_LEADER', null, leader);
  return without(state, ref);
}

function without(state: ServerState, ref: string): ServerState {
  const after = serverDraft(state);
  after.proposals = state.proposals.filter((proposal) => proposal.ref !== ref);
  after.reads = state.reads.filter((read) => read.ref !== ref);
  return after;
}

function reply(
  self: Process,
  { client, sequence, attempt }: Proposal,
  status: Status,
  result: Result,
  clientId: number,
  leaderHint: NodeId | null,
): void {
  if (attempt === 0) self.send(client, { kind: 'RegisterClientReply', sequence, status, clientId, leaderHint });
  else self.send(client, { kind: 'ClientRequestReply', sequence, attempt, status, result, leaderHint });
}

function replyToQuery(
  self: Process,
  { client, sequence, attempt }: PendingRead,
  status: Status,
  value: string | null,
  leaderHint: NodeId | null,
): void {
  self.send(client, { kind: 'ClientQueryReply', sequence, attempt, status, value, leaderHint });
}

/** Applies a committed command, and answers its client if this server proposed that command. */
function apply(self: Process, state: ServerState, index: number, term: number, command: Command): ServerState {
  const { store, result, outcome } = applyCommand(state, command, index, self.config.sessions);
  say(self, state, command, index, result, outcome);
  const ended =
    state.proposals.length === 0
      ? state.proposals
      : state.proposals.filter((proposal) => isOf(proposal, index, command));
  for (const proposal of ended) {
    // Another leader's entry has replaced this proposal at its index, so the proposal was never committed.
    if (proposal.index !== null && proposal.term !== term) reply(self, proposal, 'NOT_LEADER', nothing, 0, null);
    else reply(self, proposal, outcome === 'expired' ? 'SESSION_EXPIRED' : 'OK', result, index, self.id);
  }
  const after = serverDraft(state);
  if (ended.length > 0) after.proposals = state.proposals.filter((proposal) => !ended.includes(proposal));
  after.values = store.values;
  after.sessions = store.sessions;
  after.lastApplied = index;
  return after;
}

/** A command that is committed as soon as it is proposed is applied before its index is reported. */
function isOf({ index: place, client, sequence }: Proposal, index: number, command: Command): boolean {
  return place === null ? client === command.client && sequence === command.sequence : place === index;
}

function say(
  self: Process,
  { values, sessions }: Store,
  command: Command,
  index: number,
  result: Result,
  outcome: 'applied' | 'duplicate' | 'expired',
): void {
  const { client, sequence } = command;
  const node = self.id;
  if (command.kind === 'register') return self.note('kv.session', { node, client, sequence, index });
  const { operation } = command;
  const text = operationText(operation, operation.op === 'get' ? result.value : undefined);
  if (outcome === 'duplicate') return self.note('kv.duplicate', { node, client, sequence, index, text });
  if (outcome === 'expired') {
    return self.note('kv.expired', {
      node,
      client,
      sequence,
      index,
      text,
      ...(tableGet(sessions, String(command.clientId)) && { form: 'settled' }),
    });
  }
  const was = tableGet(values, operation.key) ?? '∅';
  return self.note(noteOf(operation, result), { node, client, sequence, index, text, key: operation.key, was });
}

function noteOf(operation: Operation, result: Result): 'kv.get' | 'kv.set' | 'kv.cas-refused' {
  if (operation.op === 'get') return 'kv.get';
  return result.ok ? 'kv.set' : 'kv.cas-refused';
}

/** Raft has confirmed that everything committed before the query is applied here (section 6.4). */
function readable(self: Process, state: ServerState, ref: string): ServerState {
  const read = state.reads.find((candidate) => candidate.ref === ref);
  if (!read) return state;
  const value = tableGet(state.values, read.key) ?? null;
  self.note('kv.read', {
    node: self.id,
    client: read.client,
    sequence: read.sequence,
    text: operationText({ op: 'get', key: read.key }, value),
    index: state.lastApplied,
    ...(self.config.reads === 'serializable' && { form: 'serializable' }),
  });
  replyToQuery(self, read, 'OK', value, self.id);
  return without(state, ref);
}

function steppedDown(self: Process, state: ServerState, leader: NodeId | null): ServerState {
  if (state.proposals.length + state.reads.length === 0) self.note('kv.nobody-waits', { node: self.id, leader });
  return abandon(self, state, leader);
}

/**
 * This server will not learn these requests' outcomes in time. Their clients retry at the next leader, and sessions
 * prevent duplicates.
 */
function abandon(self: Process, state: ServerState, leader: NodeId | null): ServerState {
  const { proposals, reads } = state;
  if (proposals.length + reads.length === 0) return state;
  self.note('kv.abandon', { node: self.id, requests: proposals.length + reads.length, leader });
  for (const proposal of proposals) reply(self, proposal, 'NOT_LEADER', nothing, 0, leader);
  for (const read of reads) replyToQuery(self, read, 'NOT_LEADER', null, leader);
  return { ...state, proposals: [], reads: [] };
}

function takeSnapshot(self: Process, state: ServerState, index: number): ServerState {
  const { values, sessions } = state;
  const data: Store & Json = { values, sessions };
  self.note('kv.snapshot', { node: self.id, index, keys: values.size, sessions: sessions.size });
  ask(self, { kind: 'snapshot', index, data });
  return state;
}

function restore(self: Process, state: ServerState, index: number, { values, sessions }: Store): ServerState {
  self.note('kv.restore', { node: self.id, index, keys: values.size, sessions: sessions.size });
  return abandon(self, { ...state, values, sessions, lastApplied: index }, null);
}
