import type { TapeEvent } from '../../../core/model/event.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import type { MainRequest, Send, UnitTrace, TracedNote, Tracer } from '../../../core/model/presentation/tracer.ts';
import { holdsObject } from '../../../core/util/json-search.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { splitNames } from '../../../core/util/names.ts';
import { stateOf } from '../../shared/folds/access.ts';
import { zookeeper } from './protocol.ts';
import type { Config, Message } from './state.ts';
import { zxidText } from './zxid.ts';

const notesNamed = (...names: string[]): string[] => names.map((name) => `zookeeper.${name}`);

const OF_CONNECTION = notesNamed('connect', 'connected', 'disconnected', 'refuse', 'session-over');
const OF_TRANSACTION = notesNamed('propose', 'write', 'commit');
const OF_ANSWER = notesNamed('read', 'answer', 'wrote', 'got');
const OF_HOLDERS = notesNamed('unlock', 'expired');
const OF_LOCK = notesNamed('wait', 'told', 'lock');

/** Follows a request. Its client knows it by `xid`, the leader by the session too, and the followers by its `zxid`. */
class RequestTrace implements UnitTrace {
  readonly #client: string;
  readonly #xid: number;
  #session: string | undefined;
  #zxid: Json | undefined;
  #isAnswered = false;
  #hasExpired = false;
  end: TapeEvent | undefined;
  /** Only for a request for the lock: the key of its latest note among `OF_LOCK`, and empty before the first. */
  #lockNote: string | undefined;

  constructor(client: string, xid: number) {
    this.#client = client;
    this.#xid = xid;
  }

  readonly #namesIt = ({ session, cxid }: JsonObject): boolean => session === this.#session && cxid === this.#xid;

  #isOwn(message: Json, ...ends: unknown[]): boolean {
    return ends.includes(this.#client) && isObject(message) && message['xid'] === this.#xid;
  }

  read(notes: readonly TracedNote[], event: TapeEvent, worldView: WorldView): readonly TracedNote[] {
    const { node, input, effects } = event;
    const isAtClient = node === this.#client;
    const sent = effects.find((effect) => effect.kind === 'send' && this.#isOwn(effect.message, node, effect.to));
    if (isAtClient && sent && !this.#session) return this.#begin(event, worldView);
    const ofLock = notes.filter(({ key }) => isAtClient && this.continuesAfterOutcome() && OF_LOCK.includes(key));
    this.#lockNote = ofLock.at(-1)?.key ?? this.#lockNote;
    if (ofLock.length > 0 && !this.continuesAfterOutcome()) this.end = event;
    const ofHolders = notes.filter(({ key }) => this.continuesAfterOutcome() && OF_HOLDERS.includes(key));
    this.#hasExpired ||= ofHolders.some(({ key }) => key === 'zookeeper.expired');
    if (this.#isAnswered) return [...ofHolders, ...ofLock];
    this.#isAnswered = isAtClient && input.kind === 'receive' && this.#isOwn(input.message, node);
    this.#zxid ??= notes.find(({ args }) => this.#namesIt(args))?.args['zxid'];
    const own = notes.filter(({ key, args }) => {
      if (OF_TRANSACTION.includes(key)) return args['zxid'] === this.#zxid;
      return OF_ANSWER.includes(key) ? sent || this.#isAnswered : isAtClient && OF_CONNECTION.includes(key);
    });
    return [...own, ...ofLock];
  }

  #begin({ node, input }: TapeEvent, worldView: WorldView): TracedNote[] {
    const state = stateOf(zookeeper, worldView, this.#client);
    if (state?.role !== 'client') return [];
    this.#session = state.session;
    if (input.kind === 'request' && holdsObject(input.request, ({ kind }) => kind === 'lock')) this.#lockNote = '';
    const asked = state.asked.find(({ xid }) => xid === this.#xid)?.operation.type ?? null;
    return [{ key: 'request.sent', args: { node, asked, server: state.server } }];
  }

  carries(send: Send, { node, process }: TapeEvent): boolean {
    if (process !== 'zookeeper' || this.#isAnswered) return false;
    const message = send.message as Message;
    if (message.kind === 'ACK' || message.kind === 'COMMIT') return zxidText(message.zxid) === this.#zxid;
    return this.#isOwn(message, node, send.to) || holdsObject(message, this.#namesIt);
  }

  /** The client still waits for the lock, so the story goes on after its request is answered. */
  continuesAfterOutcome(): boolean {
    return this.#lockNote !== undefined && this.#lockNote !== 'zookeeper.lock';
  }

  verdict(isDone: boolean) {
    if (!isDone || this.#lockNote === undefined) return undefined;
    return this.continuesAfterOutcome()
      ? { en: 'It has no lock by the end of the run.', zh: '到运行结束仍未拿到锁。' }
      : { en: 'It gets the lock after {delay}.', zh: '{delay} 后拿到了锁。' };
  }

  explain(worldView: WorldView, isDone: boolean) {
    const state = stateOf(zookeeper, worldView, this.#client);
    if (this.#lockNote === 'zookeeper.lock') {
      if (this.#hasExpired) return { en: 'Meanwhile a session has timed out.', zh: '其间有一个会话超时。' };
      return { en: 'By then no znode is ahead of its own.', zh: '此时它前面已没有别的节点。' };
    }
    if (!isDone || !this.continuesAfterOutcome() || state?.role !== 'client' || state.work.step !== 'waits') {
      return null;
    }
    const { before } = state.work;
    return { en: `It waits until ${before} is deleted.`, zh: `它要等 ${before} 被删除。` };
  }
}

function traceConnecting(client: string): UnitTrace {
  return {
    read: (notes) =>
      notes.filter(({ key, args }) => OF_CONNECTION.includes(key) && (args['client'] ?? args['node']) === client),
    carries: ({ to }, { node, process }) => process === 'zookeeper' && [node, to].includes(client),
  };
}

/** Each write to the storage has a connection of its own. */
function traceStorageWrite(connection: number): UnitTrace {
  const isOwn = (part: TapeEvent['input'] | TapeEvent['effects'][number]): boolean =>
    'message' in part && isObject(part.message) && part.message['connection'] === connection && 'token' in part.message;
  return { read: (notes, { input, effects }) => ([input, ...effects].some(isOwn) ? notes : []), carries: isOwn };
}

export const zookeeperTracer: Tracer<Config> = {
  trace(key) {
    const [client = '', what, connection] = splitNames(key);
    if (what === 'connect') return traceConnecting(client);
    return what === 'write' ? traceStorageWrite(Number(connection)) : new RequestTrace(client, Number(what));
  },
  requests(node, { clients, recipe, path }, number): MainRequest[] {
    if (!clients.includes(node)) return [];
    const created = `/note-${number}`;
    const notInRoles = ['unconnected', 'paused'];
    const lock: MainRequest = {
      verb: 'lock',
      notInRoles: [...notInRoles, 'has-lock', 'assumes-lock'],
      request: { kind: 'lock' },
    };
    return [
      ...(recipe === 'lock' ? [lock] : []),
      { verb: 'write', value: created, notInRoles, request: { kind: 'create', path: created, data: '' } },
      { verb: 'read', value: path, notInRoles, request: { kind: 'getData', path } },
    ];
  },
  roles: {
    'zookeeper.busy': 'refusal',
    'zookeeper.disconnected': 'obstacle',
    'zookeeper.refuse': 'obstacle',
    'zookeeper.fenced': 'end',
  },
  sentences: {
    'request.sent': { en: '{node} sends {asked} to {server}.', zh: '{node} 向 {server} 发送 {asked} 请求。' },
  },
};
