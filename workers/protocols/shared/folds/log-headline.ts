/** The headline of a replicated log: whether the cluster has a leader, and the outcomes of proposals. */
import { isNote, type NoteKey } from '../../../core/model/note.ts';
import type { NoteArgs, TapeEvent } from '../../../core/model/event.ts';
import type { Headline, Observed } from '../../../core/model/headline.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import type { ResultDescriber, RunEnd } from '../../../core/model/result.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { REFUSED, type AccountDraft } from '../../../core/model/work/account.ts';
import { isObject } from '../../../core/util/json.ts';
import { emptyNumberMap, numberMapGet, numberMapSet, type NumberMap } from '../../../core/util/number-map.ts';
import type { Election } from '../charts/leadership.ts';
import { numberKey } from '../streams/message-id.ts';
import { reachableNodes } from './reach.ts';

type Cluster = {
  readonly protocol: string;
  readonly words: Election;
  /** The notes by which a server turns a proposal down. */
  readonly refuses: readonly NoteKey[];
  /** The notes by which it sends a proposal on to its leader. */
  readonly forwards?: readonly NoteKey[];
  /** The notes on a user's read, which name it by their `ref`. */
  readonly reads?: { readonly asked: NoteKey; readonly answered: NoteKey; readonly failed: NoteKey };
  /** If the log's terms never decrease, applying an entry also fails the later pending entries of earlier terms. */
  readonly hasRisingTerms?: true;
  /** For a log whose new leader appends nothing, and so replaces none of the entries that it has never heard of. */
  readonly lastIndex?: (worldView: WorldView, leader: NodeId) => number;
  /**
   * The sets of servers in each of which a leader needs a majority. Default: all that run the protocol. Null is a
   * server that counts towards the size of its set, but does not vote.
   */
  readonly voters?: (worldView: WorldView, leader: NodeId) => readonly (readonly (NodeId | null)[])[];
  /** The notes that report a change in these sets. */
  readonly reconfigures?: readonly NoteKey[];
};

/** The server of the newest term, for as long as it believes that it leads. */
type Leader = { readonly node: NodeId | null; readonly term: number };

type Proposals = {
  /**
   * The server that has accepted or forwarded the last proposal, or else was asked first. What it refuses, or misses
   * while it is down, has failed: the clients have found no new leader. Refusals elsewhere count in no run.
   */
  readonly proposer: NodeId | null;
  /** The scheduled proposals that wait at a frozen `node`, by their numbers. `end` is the number of the next. */
  readonly unread: { readonly node: NodeId | null; readonly first: number; readonly end: number };
};

type Progress = {
  /** The highest index that any server has applied. */
  readonly applied: number;
  /** By term: the server that has accepted its proposals. */
  readonly acceptors: NumberMap<NodeId>;
};

type Memory = Proposals & { readonly leader: Leader; readonly progress: Progress };

/** Begins the key of a proposal that waits at a frozen server. It sorts after the entries' keys. */
export const UNREAD = 'unread';

/** The first election may take this many election timeouts before the cluster counts as stalled. */
const FIRST_ELECTION_TIMEOUTS = 10;

/** For each set of voters, how many of them a leader reaches. */
function countSupport({ protocol, voters }: Cluster, worldView: WorldView, leader: NodeId) {
  const all = worldView.nodes.filter((node) => worldView.config(node, protocol) !== undefined);
  const reached = reachableNodes(worldView)(leader);
  const answers = (server: NodeId | null): boolean => reached.has(server!) && !worldView.isPaused(server!);
  const sets = voters?.(worldView, leader) ?? [all];
  return sets.map((servers) => ({ count: answers(leader) ? servers.filter(answers).length : 0, all: servers.length }));
}

function hasMajority(cluster: Cluster, worldView: WorldView, leader: NodeId): boolean {
  return countSupport(cluster, worldView, leader).every(({ count, all }) => 2 * count > all);
}

/** A leader that is paused, or cut off from its majority, may not know it, but it serves nobody. */
function followLeader(cluster: Cluster, work: AccountDraft, { event, worldView }: Observed, before: Leader): Leader {
  const { protocol, words, reconfigures = [] } = cluster;
  let leader = before;
  if (!work.agreement && event.process === protocol) {
    const { electionTimeoutMax } = worldView.config(event.node!, protocol) as { readonly electionTimeoutMax: number };
    work.agree('leader', null, FIRST_ELECTION_TIMEOUTS * electionTimeoutMax);
  }
  for (const effect of event.effects) {
    if (effect.kind !== 'note') continue;
    const term = Number(effect.args[words.term]);
    if (effect.key === words.leads && (term >= leader.term || !leader.node)) leader = { node: event.node, term };
    else if (isNote(effect, words.leaves) && event.node === leader.node) leader = { ...leader, node: null };
  }
  if (leader.node !== null && worldView.state(leader.node, protocol) === undefined) leader = { ...leader, node: null };
  const hasNewVoters = event.effects.some((effect) => isNote(effect, reconfigures));
  if (
    leader !== before ||
    hasNewVoters ||
    (work.agreement && (event.process === null || event.input.kind === 'start'))
  ) {
    work.agree('leader', leader.node !== null && hasMajority(cluster, worldView, leader.node) ? leader.node : null, 0);
  }
  return leader;
}

function countRefusal(work: AccountDraft): void {
  work.send(REFUSED);
  work.fail(REFUSED);
}

/** Whether the scenario asks the leader at the same instant. A write to all servers counts there alone. */
function asksLeaderToo({ workload }: Scenario, work: AccountDraft, asked: Pick<TapeEvent, 'node' | 'time'>): boolean {
  return workload.some(
    ({ time, node }) => time === asked.time && node !== asked.node && node === work.agreement?.value,
  );
}

/** Counts pending entries beyond the leader's log as lost once a server follows that leader: nobody pursues them. */
function loseAbandoned({ words, lastIndex }: Cluster, work: AccountDraft, { event, worldView }: Observed): void {
  const leader = work.agreement?.value;
  if (!leader || !lastIndex || !event.effects.some((effect) => isNote(effect, words.leaves))) return;
  const next = numberKey(lastIndex(worldView, leader) + 1);
  for (const entry of work.openKeys(null)) if (entry > next) work.lose(entry);
}

const unreadKey = (number: number): string => `${UNREAD} ${number}`;

function addUnread(work: AccountDraft, node: NodeId, { unread }: Proposals): Proposals {
  const { first, end } = unread;
  work.request(unreadKey(end));
  return { proposer: node, unread: { node, first: unread.node === node ? first : end, end: end + 1 } };
}

/** Whether the event handles a proposal that has waited at a frozen server. A user's own request (`by`) is none. */
function takesUnread({ node, by }: TapeEvent, { unread }: Proposals): boolean {
  return node === unread.node && by === undefined && unread.first < unread.end;
}

/** The oldest unread proposal becomes an `entry`, or else fails. One that has failed already is not counted again. */
function takeUnread(work: AccountDraft, { proposer, unread }: Proposals, entry: string | null): Proposals {
  const key = unreadKey(unread.first);
  if (entry !== null && work.isOpen(key)) {
    work.send(entry, 1, '', work.offeredAt(key));
    work.passOn(key);
  } else work.fail(key);
  return { proposer, unread: { ...unread, first: unread.first + 1 } };
}

/** The key of a write on its way from a follower to the leader, which both know by its data. It sorts after entries. */
function forwardedKey({ input }: TapeEvent): string {
  const write = input.kind === 'request' ? input.request : 'message' in input ? input.message : null;
  return `write:${JSON.stringify(isObject(write) && write['data'])}`;
}

/** Counts a write that a server appends or forwards, under the key `entry` from now on. */
function accept(work: AccountDraft, event: TapeEvent, before: Proposals, entry: string): Proposals {
  if (takesUnread(event, before)) return takeUnread(work, before, entry);
  const { proposer, unread } = before;
  if (event.input.kind === 'receive') work.rename(forwardedKey(event), entry);
  work.send(entry);
  // A user's write does not show the scenario's clients where to go, nor does a forwarded one.
  if (event.by !== undefined || event.input.kind !== 'request') return before;
  // Clients that have found another server no longer wait for the frozen one.
  const hasLeft = proposer !== null && proposer !== event.node;
  if (hasLeft && work.openKeys(proposer).some((key) => key.startsWith(UNREAD))) work.failAllOf(proposer);
  return { proposer: event.node, unread };
}

function refuse(work: AccountDraft, { scenario, event }: Observed, before: Proposals): Proposals {
  if (takesUnread(event, before)) return takeUnread(work, before, null);
  // A user writes to one server, and tries no other.
  const isByUser = event.by !== undefined;
  const proposer = before.proposer ?? event.node;
  if (isByUser || (event.node === proposer && !asksLeaderToo(scenario, work, event))) countRefusal(work);
  return isByUser ? before : { ...before, proposer };
}

/** Counts the entries that an event proposes, refuses or applies. One is lost when another is applied at its index. */
function followEntries(cluster: Cluster, work: AccountDraft, observed: Observed, before: Proposals): Proposals {
  const { event } = observed;
  const { words, refuses, forwards = [] } = cluster;
  const hasRestarted = event.input.kind === 'start' && event.node === before.unread.node;
  let proposals = hasRestarted ? { ...before, unread: { ...before.unread, node: null } } : before;
  const entryIn = (args: NoteArgs): string => `${numberKey(Number(args[words.index]))} ${String(args[words.tells])}`;
  for (const effect of event.effects) {
    if (effect.kind !== 'note') continue;
    const { key, args } = effect;
    if (key === words.proposes) {
      proposals = accept(work, event, proposals, entryIn(args));
    } else if (isNote(effect, forwards) && event.input.kind === 'request' && args['form'] !== 'read') {
      proposals = accept(work, event, proposals, forwardedKey(event));
    } else if (isNote(effect, refuses) && event.input.kind === 'request') {
      proposals = refuse(work, observed, proposals);
    } else if (key === words.applies) {
      work.deliver(entryIn(args));
      const next = numberKey(Number(args[words.index]) + 1);
      work.loseOldest((entry) => entry < next);
    }
  }
  return proposals;
}

export const readKey = ({ node, ref }: NoteArgs): string => `read:${String(node)}:${String(ref)}`;

function followReads({ reads }: Cluster, work: AccountDraft, { event }: Observed): void {
  for (const effect of event.effects) {
    if (effect.kind !== 'note') continue;
    if (effect.key === reads?.asked) work.request(readKey(effect.args));
    else if (effect.key === reads?.answered) work.deliver(readKey(effect.args));
    else if (effect.key === reads?.failed) work.fail(readKey(effect.args));
  }
}

/**
 * Counts the pending entries of earlier terms as lost when an entry is first applied, or when their own server applies
 * it. A third server that only catches up, as after a restart, changes nothing for them.
 */
function loseEarlierTerms({ words }: Cluster, work: AccountDraft, { event }: Observed, before: Progress): Progress {
  let { applied, acceptors } = before;
  for (const effect of event.effects) {
    if (effect.kind !== 'note') continue;
    const term = Number(effect.args[words.tells]);
    if (effect.key === words.proposes && event.node) acceptors = numberMapSet(acceptors, term, event.node);
    if (effect.key !== words.applies) continue;
    const index = Number(effect.args[words.index]);
    const isDoomed = (own: number): boolean =>
      own < term && (index > applied || numberMapGet(acceptors, own) === event.node);
    work.loseOldest((entry) => !entry.startsWith(UNREAD) && isDoomed(Number(entry.split(' ')[1])));
    applied = Math.max(applied, index);
  }
  return { applied, acceptors };
}

function servesStoreClients(protocol: string, { processes }: Scenario): boolean {
  const logs = processes.filter((spec) => spec.protocol === protocol && spec.config['stateMachine'] === 'kv');
  const isServer = (node: NodeId): boolean => logs.some(({ nodes }) => nodes === 'all' || nodes.includes(node));
  const stores = processes.filter((spec) => spec.protocol === 'kv');
  return logs.length > 0 && stores.some(({ nodes }) => nodes === 'all' || !nodes.every(isServer));
}

/** An entry's latency runs from its proposal to its first application. */
function logHeadline(cluster: Cluster): Headline<Memory> {
  const { protocol, words, refuses, forwards = [], reconfigures = [], reads, hasRisingTerms } = cluster;
  return {
    unit: 'entries',
    // An entry exists only once a leader does.
    startsAtOnce: () => true,
    isNeededAbove: (scenario) => servesStoreClients(protocol, scenario),
    on: [
      'start',
      'exit',
      'resume',
      words.leads,
      ...words.leaves,
      words.proposes,
      words.applies,
      ...refuses,
      ...forwards,
      ...reconfigures,
      ...(reads ? [reads.asked, reads.answered, reads.failed] : []),
    ],
    initial: {
      leader: { node: null, term: 0 },
      progress: { applied: 0, acceptors: emptyNumberMap() },
      proposer: null,
      unread: { node: null, first: 0, end: 0 },
    },
    observe(work, observed, memory) {
      const { proposer, unread } = followEntries(cluster, work, observed, memory);
      const progress = hasRisingTerms ? loseEarlierTerms(cluster, work, observed, memory.progress) : memory.progress;
      const leader = followLeader(cluster, work, observed, memory.leader);
      loseAbandoned(cluster, work, observed);
      followReads(cluster, work, observed);
      return { leader, progress, proposer, unread };
    },
    unheard(work, { node, time, process, request, isFrozen }, memory, scenario) {
      const isProposal = process === protocol && (request as { readonly kind: string }).kind === 'propose';
      if (!isProposal) return memory;
      const proposer = memory.proposer ?? node;
      if (!isFrozen && node === proposer && !asksLeaderToo(scenario, work, { node, time })) countRefusal(work);
      return isFrozen && node === proposer ? { ...memory, ...addUnread(work, node, memory) } : { ...memory, proposer };
    },
  };
}

function listVoters({ running, agreement }: RunEnd): NodeId[] {
  const { voters = [], votersOld = [] } = running.find(({ node }) => node === agreement?.value)?.view ?? {};
  return [...new Set([...votersOld, ...voters])].sort();
}

function logResult(cluster: Cluster): ResultDescriber {
  return (changed, without) => {
    const [node = null, before = null] = [changed, without].map(({ agreement }) => agreement?.value);
    if (node === null) return { key: 'answer.majority.none', args: {} };
    const role = changed.running.find((each) => each.node === node)?.view.role;
    const stale = changed.running.find((other) => other.node !== node && other.view.role === role)?.node;
    if (stale !== undefined) return { key: 'answer.majority.two', args: { node, before: stale } };
    const [voters, usual] = [listVoters(changed), listVoters(without)];
    if (before !== null && voters.join() !== usual.join()) {
      return { key: 'answer.majority.voters', args: { node, nodes: voters, before: usual } };
    }
    const form = before === null || node === before ? 'leads' : 'new';
    return {
      key: `answer.majority.${form}`,
      args: { node, before, ...countSupport(cluster, changed.worldView, node)[0] },
    };
  };
}

/** The live metrics and the result of a replicated log. */
export function measureLog(cluster: Cluster) {
  return { headline: logHeadline(cluster), result: logResult(cluster) };
}
