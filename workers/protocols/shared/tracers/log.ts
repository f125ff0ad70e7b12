/** Follows an entry of a replicated log, by looking for it in the servers' logs. */
import type { TapeEvent } from '../../../core/model/event.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import type { InEachLanguage } from '../../../core/model/presentation/language.ts';
import type { Send, UnitTrace, TracedNote, Tracer } from '../../../core/model/presentation/tracer.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { isSameJson } from '../../../core/util/canonical.ts';
import { isObject, type Json } from '../../../core/util/json.ts';
import type { Election } from '../charts/leadership.ts';
import { UNREAD } from '../folds/log-headline.ts';

export type ReplicatedLog = {
  readonly protocol: string;
  readonly words: Pick<Election, 'leads' | 'proposes' | 'applies' | 'index' | 'tells'>;
  readonly refuses: readonly string[];
  /** @param stored a server's state, or the disk of one that is down */
  entryAt(stored: Json, index: number): Json | undefined;
  entryIn(message: Json, index: number): Json | undefined;
};

const committed = { en: 'Committed after {delay}.', zh: '已提交，用时 {delay}。' };
const afterElection = { en: 'It had to wait for a new leader’s election.', zh: '它要等新的领导者当选。' };
const overwritten = { en: 'A new leader’s log has overwritten it.', zh: '它已被新领导者的日志覆盖。' };
const unread = { en: 'It was sent to a frozen server.', zh: '它被发给了一台已暂停的服务器。' };
const gone = { en: 'No server has it any more.', zh: '已经没有服务器存着它了。' };

type Proposal = { index: number; entry: Json | undefined; node: NodeId; all: number; needed: number };

class EntryTrace implements UnitTrace {
  readonly #log: ReplicatedLog;
  /** The entry's key in the account; empty for the next entry that is proposed. */
  readonly #key: string;
  readonly #holders = new Set<NodeId>();
  #proposal: Proposal | undefined;
  #hasJustStored = false;
  #isCommitted = false;
  #hasNewLeader = false;
  #lastChange: string | null = null;

  constructor(log: ReplicatedLog, key: string) {
    this.#log = log;
    this.#key = key;
  }

  read(notes: readonly TracedNote[], { node, process, input }: TapeEvent, worldView: WorldView): readonly TracedNote[] {
    const { protocol, words } = this.#log;
    this.#hasJustStored = false;
    if (process !== protocol || node === null || this.#isCommitted) return [];
    const removalKey = input.kind === 'receive' ? 'entry.deleted' : 'entry.removed';
    const change = this.#proposal
      ? this.#readLog(this.#proposal, node, removalKey, worldView)
      : this.#readProposal(notes, node, worldView);
    const index = this.#proposal?.index ?? null;
    const isDecided = notes.some(({ key, args }) => key === words.applies && args[words.index] === index);
    this.#isCommitted = isDecided && this.#holders.has(node);
    this.#lastChange = change ?? this.#lastChange;
    const leads = this.#holders.has(node) && notes.some(({ key }) => key === words.leads);
    this.#hasNewLeader ||= leads;
    const keys = [change, leads && 'entry.taken-over', this.#isCommitted && 'entry.committed'];
    return keys.flatMap((key) => (key ? { key, args: { node, index } } : []));
  }

  #entryOf(node: NodeId, index: number, worldView: WorldView): Json | undefined {
    const stored = worldView.state(node, this.#log.protocol) ?? worldView.disk(node, this.#log.protocol);
    return isObject(stored) && 'log' in stored ? this.#log.entryAt(stored, index) : undefined;
  }

  #readProposal(notes: readonly TracedNote[], node: NodeId, worldView: WorldView): string | null {
    const { words } = this.#log;
    const isOwn = ({ args }: TracedNote): boolean =>
      parseInt(this.#key) === args[words.index] && this.#key.endsWith(` ${String(args[words.tells])}`);
    const { args } = notes.find((note) => note.key === words.proposes && (this.#key === '' || isOwn(note))) ?? {};
    if (!args) return null;
    const index = Number(args[words.index]);
    const all = Number(args['servers'] ?? args['replicas']);
    const entry = this.#entryOf(node, index, worldView);
    this.#proposal = { index, entry, node, all, needed: Number(args['majority']) };
    this.#holders.add(node);
    return 'entry.added';
  }

  /** Updates whether a node holds the entry. Returns the key of a note on a change: `removalKey` if its index is empty. */
  #readLog({ index, entry }: Proposal, node: NodeId, removalKey: string, worldView: WorldView): string | null {
    const stored = this.#entryOf(node, index, worldView);
    const holds = isSameJson(stored, entry);
    if (holds === this.#holders.has(node)) return null;
    this.#hasJustStored = holds;
    if (holds) this.#holders.add(node);
    else this.#holders.delete(node);
    if (holds) return 'entry.stored';
    return stored === undefined ? removalKey : 'entry.overwritten';
  }

  carries({ message }: Send, { process }: TapeEvent): boolean {
    if (!this.#proposal || process !== this.#log.protocol || this.#isCommitted) return false;
    return this.#hasJustStored || isSameJson(this.#log.entryIn(message, this.#proposal.index), this.#proposal.entry);
  }

  continuesAfterOutcome(): boolean {
    return !this.#isCommitted;
  }

  verdict(isDone: boolean): InEachLanguage {
    return isDone ? committed : { en: 'Not committed.', zh: '未提交。' };
  }

  label() {
    if (!this.#proposal || this.#holders.size === 0) return undefined;
    const { node, all, needed } = this.#proposal;
    const count = this.#holders.size;
    return { node, text: { en: `on ${count} of ${all}, needs ${needed}`, zh: `已存 ${count}/${all}，需要 ${needed}` } };
  }

  explain(worldView: WorldView): InEachLanguage | null {
    if (!this.#proposal) return this.#key.startsWith(UNREAD) ? unread : null;
    if (this.#isCommitted) return this.#hasNewLeader ? afterElection : null;
    const { index, entry, all, needed } = this.#proposal;
    const count = worldView.nodes.filter((node) => isSameJson(this.#entryOf(node, index, worldView), entry)).length;
    if (count === 0) return this.#lastChange === 'entry.removed' ? gone : overwritten;
    const on = { en: `It is on ${count} of ${all} servers`, zh: `${all} 台服务器中有 ${count} 台存了它` };
    return count < needed
      ? { en: `${on.en}, and needs ${needed}.`, zh: `${on.zh}，而提交需要 ${needed} 台。` }
      : { en: `${on.en}, but no leader has committed it.`, zh: `${on.zh}，但还没有领导者提交它。` };
  }

  view() {
    if (!this.#proposal) return undefined;
    const { entry, index } = this.#proposal;
    const command = isObject(entry) && entry['data'];
    return { kind: 'logs', mark: typeof command === 'string' ? command : index } as const;
  }
}

export function logTracer(log: ReplicatedLog): Tracer {
  return {
    trace: (key) => new EntryTrace(log, key),
    requests(_node, _config, number) {
      const data = `x ← ${number}`;
      return [{ verb: 'write', value: data, request: { kind: 'propose', data } }];
    },
    readRequest: (notes, node) =>
      notes.map(({ key, args }) => ({
        key: log.refuses.includes(key) && (args['leader'] ?? node) !== node ? 'entry.misdirected' : key,
        args,
      })),
    roles: Object.fromEntries([...log.refuses, 'entry.misdirected'].map((key) => [key, 'refusal'])),
    sentences: {
      'entry.misdirected': {
        en: '{node} does not lead. As far as it knows, {leader} does.',
        zh: '{node} 不是领导者。据它所知，领导者是 {leader}。',
      },
      'entry.added': {
        en: '{node} adds it to its log, as entry {index}.',
        zh: '{node} 把它追加到日志的位置 {index}。',
      },
      'entry.stored': { en: '{node+} {node+:stores|store} it.', zh: '{node+} 存下了它。' },
      'entry.taken-over': { en: '{node}, which has it, becomes the leader.', zh: '存有它的 {node} 当选领导者。' },
      'entry.committed': { en: 'A majority has it, so {node} commits it.', zh: '多数派已存下，{node} 提交了它。' },
      'entry.removed': { en: '{node+} no longer {node+:has|have} it.', zh: '{node+} 的日志里已经没有它了。' },
      'entry.deleted': {
        en: '{node+} {node+:deletes|delete} it, since the new leader’s log differs.',
        zh: '新领导者的日志与之不符，{node+} 删除了它。',
      },
      'entry.overwritten': {
        en: 'It is overwritten at {node+} by the new leader’s entry {index}.',
        zh: '在 {node+} 上，它被新领导者的条目 {index} 覆盖。',
      },
    },
  };
}
