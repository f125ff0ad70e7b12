/** Follows a user's read: the heartbeats that confirm the leader, and the value that it returns. */
import type { TapeEvent } from '../../../core/model/event.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import type { InEachLanguage } from '../../../core/model/presentation/language.ts';
import type { Send, TracedNote, UnitTrace } from '../../../core/model/presentation/tracer.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { maxBy } from '../../../core/util/list.ts';
import { stateOf } from '../../shared/folds/access.ts';
import { readKey } from '../../shared/folds/log-headline.ts';
import { reachableNodes } from '../../shared/folds/reach.ts';
import { raft } from './protocol.ts';
import { findValue } from './read-result.ts';
import type { Message } from './state.ts';

function explainWait(node: NodeId, worldView: WorldView): InEachLanguage | null {
  const state = stateOf(raft, worldView, node);
  if (!state) return null;
  const { voters } = state.configuration;
  const reached = reachableNodes(worldView)(node);
  const count = voters.filter((voter) => reached.has(voter) && !worldView.isPaused(voter)).length;
  if (2 * count > voters.length) return null;
  const own = findValue(state)?.value;
  return {
    en: `It reaches ${count} of ${voters.length} servers, too few to confirm that ${own ? `its x = ${own}` : 'its state'} is current.`,
    zh: `${voters.length} 台服务器中它只能联系到 ${count} 台，无法确认自己的${own ? ` x = ${own} ` : '状态'}是不是最新的。`,
  };
}

function explainValue({ args }: TracedNote, worldView: WorldView): InEachLanguage | null {
  const values = worldView.nodes.flatMap((node) => {
    const state = stateOf(raft, worldView, node);
    return (state && findValue(state)) ?? [];
  });
  const newest = maxBy(values, ({ index }) => index);
  if (!newest || newest.index <= Number(args['index']) || newest.value === args['value']) return null;
  return { en: `That is stale: x = ${newest.value} is committed.`, zh: `这是旧值：x = ${newest.value} 已经提交。` };
}

const valueOf = (answer: TracedNote | undefined): string | undefined =>
  answer?.args['value'] ? `x = ${String(answer.args['value'])}` : undefined;

export class ReadTrace implements UnitTrace {
  readonly endsAtSender = true;
  readonly #key: string;
  #node: NodeId | null = null;
  #answer: TracedNote | undefined;
  #refusal: TracedNote | undefined;
  /** The server that confirms its lead for this read, and the round of its heartbeats that does. */
  #confirming: { readonly leader: NodeId | null; readonly round: number } | undefined;
  #hasNotes = false;

  constructor(key: string) {
    this.#key = key;
  }

  read(notes: readonly TracedNote[], event: TapeEvent): readonly TracedNote[] {
    const isNamed = ({ args }: TracedNote): boolean => 'ref' in args && readKey(args) === this.#key;
    const isUnnamed = ({ key, args }: TracedNote): boolean =>
      !('ref' in args) && (key.startsWith('raft.read') || args['form'] === 'read');
    const isAboutIt = notes.some(isNamed) || this.#isAtLeader(notes, event);
    const own = isAboutIt ? notes.filter((note) => isNamed(note) || isUnnamed(note)) : [];
    const find = (key: string) => own.find((note) => note.key === key);
    const round = find('raft.read-index')?.args['round'];
    if (typeof round === 'number') this.#confirming = { leader: event.node, round };
    if (isAboutIt) this.#node ??= event.node;
    this.#answer ??= find('raft.read-value');
    this.#refusal ??= find('raft.read-refused');
    this.#hasNotes = own.length > 0;
    return own
      .filter(({ key }) => key !== 'raft.read-failed' || !this.#refusal)
      .map((note) => (note.key === 'raft.read-index' ? { ...note, key: 'read.confirming' } : note));
  }

  /** Whether the leader gets the read from a follower, or has confirmed its lead for the read. */
  #isAtLeader(notes: readonly TracedNote[], { input, node }: TapeEvent): boolean {
    const { leader, round } = this.#confirming ?? {};
    if (node === leader) return notes.some(({ key, args }) => key === 'raft.read' && args['round'] === round);
    return input.kind === 'receive' && input.from === this.#node && (input.message as Message).kind === 'Forward';
  }

  carries(send: Send, { process }: TapeEvent): boolean {
    if (process !== raft.name) return false;
    const message = send.message as Message;
    const { leader, round } = this.#confirming ?? {};
    if (message.kind === 'AppendEntriesReply') return send.to === leader && message.round === round;
    const isHeartbeat = message.kind === 'AppendEntries' && message.round === round;
    return this.#hasNotes && (isHeartbeat || message.kind === 'Forward' || message.kind === 'ForwardReply');
  }

  verdict(isDone: boolean): InEachLanguage | undefined {
    const value = valueOf(this.#answer);
    if (!isDone) return { en: 'The read returns no value.', zh: '这次读取没有得到值。' };
    return value ? { en: `It reads ${value}, after {delay}.`, zh: `读到 ${value}，用时 {delay}。` } : undefined;
  }

  label() {
    const value = valueOf(this.#answer);
    return this.#node && value ? { node: this.#node, text: { en: value, zh: value } } : undefined;
  }

  explain(worldView: WorldView): InEachLanguage | null {
    if (this.#answer) return explainValue(this.#answer, worldView);
    if (this.#refusal) return { en: 'Only a leader answers reads.', zh: '只有领导者才答复读请求。' };
    return this.#node === null ? null : explainWait(this.#node, worldView);
  }

  view() {
    const mark = valueOf(this.#answer)?.replace('=', '←');
    return { kind: 'logs', ...(mark && { mark }) } as const;
  }
}
