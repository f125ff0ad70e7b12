/**
 * The page's client for the simulator worker. A call to a dead worker would hang for ever, so all pending calls are
 * rejected when the worker dies.
 */
import { proxy, releaseProxy, transfer, wrap, type Remote } from 'comlink';
import {
  CONTRACT_VERSION,
  type Alive,
  type Result,
  type Blocked,
  type MayRun,
  type EventChunk,
  type ChunkPart,
  type ChunkRequest,
  type ChunkSlot,
  type RunBranch,
  type RunId,
  type RunInfo,
  type Simulator,
  type Task,
} from '../../../workers/service/contract.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import { trackWork } from '../../base/util/pending-work.ts';
import type { CodePermission, RunningCode } from '../../../workers/core/model/fault.ts';

/** The error with which a call rejects when the worker has died. */
export class WorkerDied extends Error {
  override readonly name = 'WorkerDied';
  /** If the worker was terminated because a user's code blocked it: that code, which the next worker will not run. */
  readonly stopped: RunningCode | null;

  constructor(message: string, stopped: RunningCode | null = null) {
    super(message);
    this.stopped = stopped;
  }
}

export const isCodeStopped = (error: unknown): boolean => error instanceof WorkerDied && error.stopped !== null;

/** If a user's code keeps the worker from answering Stop for this long (ms), the worker is terminated. */
const STOP_WAIT = 500;

type Question<Value> = (remote: Remote<Simulator>) => Promise<Value>;
type Send = <Value>(question: Question<Value>) => Promise<Value>;

export interface SimulatorClient {
  /** The simulator's proxy, which stays the same object when the worker restarts. */
  readonly simulator: Simulator;
  /**
   * Calls the listener once for every worker that dies.
   * @returns a function that unsubscribes
   */
  onDeath(listener: (reason: WorkerDied) => void): () => void;
  /** Starts a new worker if the old one is dead. @returns when it has answered the handshake. */
  restart(): Promise<void>;
  /** Allows user code to run again that was barred because it had blocked a worker. */
  forgetStopped(): void;
  close(): void;
}

async function isAgreedTo(code: string): Promise<boolean> {
  return (await importWithRetry(() => import('../code/consent.ts'))).isAgreedTo(code);
}

/** One worker, from its start to its death. */
class Connection {
  private readonly worker: Worker;
  private readonly remote: Remote<Simulator>;
  private readonly onDeath: (reason: WorkerDied) => void;
  /**
   * The `reject` functions of the pending calls, to be called if the worker dies. Racing each call against one
   * long-lived "died" promise would be simpler, but `Promise.race` would then leak every answer.
   */
  private readonly waiting = new Set<(reason: WorkerDied) => void>();
  private blockedBy: RunningCode | null = null;
  private isStopOverdue = false;
  dead: WorkerDied | null = null;
  /** Resolves when the worker has answered the handshake. */
  readonly greeted: Promise<void>;

  constructor(worker: Worker, mayRun: MayRun, onDeath: (reason: WorkerDied) => void) {
    this.worker = worker;
    this.onDeath = onDeath;
    this.remote = wrap<Simulator>(worker);
    worker.addEventListener('error', (event) => {
      this.die(new WorkerDied(event.message || 'The worker stopped'));
    });
    worker.addEventListener('messageerror', () => {
      this.die(new WorkerDied('The worker sent what cannot be read'));
    });
    worker.addEventListener('message', ({ data }: MessageEvent<Partial<Alive & Blocked> | null>) => {
      if (data?.blockedBy !== undefined) {
        this.blockedBy = data.blockedBy;
        if (data.isStopped || this.isStopOverdue) this.stopCode();
      }
      if (data?.lock !== undefined) {
        // The lock is granted only when the worker dies. WebKit rejects the request when the page enters the
        // back-forward cache; the worker is still alive then, so the rejection is ignored.
        navigator.locks.request(data.lock, () => this.die(new WorkerDied('The worker ended'))).catch(() => {});
      }
    });
    this.greeted = this.greet(mayRun);
    this.greeted.catch(() => {});
  }

  private die(reason: WorkerDied): void {
    if (this.dead) return;
    this.dead = reason;
    this.worker.terminate();
    for (const reject of this.waiting) reject(reason);
    this.waiting.clear();
    this.onDeath(reason);
  }

  private stopCode(): void {
    if (this.blockedBy) this.die(new WorkerDied('The code was stopped', this.blockedBy));
  }

  /** Asks the worker to stop a task. If a user's code blocks the worker so that it does not answer, terminates it. */
  async stop(task: Task): Promise<void> {
    const timer = setTimeout(() => {
      this.isStopOverdue = true;
      this.stopCode();
    }, STOP_WAIT);
    try {
      await this.call((remote) => remote.stop(task));
    } finally {
      clearTimeout(timer);
      this.isStopOverdue = false;
    }
  }

  /** Calls the worker. If the call throws, the worker's state can no longer be trusted, so it is treated as dead. */
  async call<Value>(ask: Question<Value>): Promise<Value> {
    if (this.dead) throw this.dead;
    let giveUp: (reason: WorkerDied) => void = () => {};
    try {
      return await new Promise<Value>((resolve, reject) => {
        giveUp = reject;
        this.waiting.add(giveUp);
        ask(this.remote).then(resolve, reject);
      });
    } catch (error) {
      const reason =
        error instanceof WorkerDied ? error : new WorkerDied(error instanceof Error ? error.message : String(error));
      this.die(reason);
      throw reason;
    } finally {
      this.waiting.delete(giveUp);
    }
  }

  private async greet(mayRun: MayRun): Promise<void> {
    const { version } = await this.call((remote) => remote.hello(CONTRACT_VERSION, proxy(mayRun)));
    if (version === CONTRACT_VERSION) return;
    // The page and the worker come from different builds, because the browser has cached one of them.
    this.die(new WorkerDied(`Page and worker are of different versions (${CONTRACT_VERSION}, ${version})`));
    throw this.dead ?? new WorkerDied('');
  }

  close(): void {
    this.dead ??= new WorkerDied('The worker was closed');
    this.remote[releaseProxy]();
    this.worker.terminate();
  }
}

/** Requests a chunk of events, which the worker sends in several messages, and reassembles it. */
async function gather(remote: Remote<Simulator>, request: ChunkRequest, slot: ChunkSlot): Promise<EventChunk | null> {
  const { port1, port2 } = new MessageChannel();
  const parts = partsFrom(port1);
  try {
    const chunk = await remote.chunk(request, slot, transfer(port2, [port2]));
    return chunk && joined(chunk, await parts);
  } finally {
    port1.close();
  }
}

function partsFrom(port: MessagePort): Promise<readonly ChunkPart[]> {
  const parts: ChunkPart[] = [];
  return new Promise((resolve) => {
    port.addEventListener('message', ({ data }: MessageEvent<ChunkPart | null>) => {
      if (data) parts.push(data);
      else resolve(parts);
    });
    port.start();
  });
}

function joined(chunk: EventChunk, parts: readonly ChunkPart[]): EventChunk {
  const { opening } = chunk;
  return {
    ...chunk,
    opening: {
      ...opening,
      nodes: [...opening.nodes, ...parts.flatMap((part) => part.nodes)],
      links: [...opening.links, ...parts.flatMap((part) => part.links)],
      flights: [...opening.flights, ...parts.flatMap((part) => part.flights)],
    },
    events: [...chunk.events, ...parts.flatMap((part) => part.events)],
    panels: [...chunk.panels, ...parts.flatMap((part) => part.panels)],
  };
}

/**
 * Starts a worker with `start`, and performs the handshake.
 * @param tracked whether the worker's calls count as pending work of the page; searches and sweeps show their own
 * progress instead
 */
export function connectToWorker(start: () => Worker, { tracked = false } = {}): SimulatorClient {
  const listeners = new Set<(reason: WorkerDied) => void>();
  const stopped = new Map<string, CodePermission>();
  const mayRun: MayRun = async (code) => (await isAgreedTo(code)) && (stopped.get(code) ?? true);
  const died = (reason: WorkerDied): void => {
    if (reason.stopped) {
      const { code, isLoading } = reason.stopped;
      stopped.set(code, isLoading || stopped.has(code) ? 'stopped-loading' : 'stopped');
    }
    for (const listener of listeners) listener(reason);
  };
  let connection = new Connection(start(), mayRun, died);

  const restart = async (): Promise<void> => {
    if (connection.dead) connection = new Connection(start(), mayRun, died);
    await connection.greeted;
  };
  // Calls the worker like `ask` below, but without marking the page as busy, because polling continues for as long as
  // the worker simulates ahead.
  const poll: Send = async (question) => {
    await connection.greeted;
    return connection.call(question);
  };
  const ask: Send = (question) => (tracked ? trackWork('answers', poll(question)) : poll(question));
  /** For calls that take as long as a whole run, and that do not hold up any frame. */
  const askInBackground: Send = (question) => (tracked ? trackWork('tapes', poll(question)) : poll(question));
  /** For calls that need no open run: if the worker is terminated because of a user's code, retries in a new worker. */
  const askAny: Send = async (question) => {
    try {
      return await ask(question);
    } catch (error) {
      if (!isCodeStopped(error)) throw error;
      await restart();
      return askAny(question);
    }
  };

  // The ids of closed runs. A late answer can still trigger a request for a closed run, or for a run of a dead worker.
  // Such a request must not be sent: the worker would throw, and all other runs would be lost.
  const closed = new Set<string>();
  const openedIn = new Map<string, Connection>();
  const askOf = <Value>(run: string, question: Question<Value>, send = ask): Promise<Value> => {
    if (closed.has(run)) return new Promise(() => {});
    const death = openedIn.get(run)?.dead;
    return death ? Promise.reject(death) : send(question);
  };
  const askToOpen = async (question: Question<Result<RunInfo>>): Promise<Result<RunInfo>> => {
    const result = await askAny(question);
    if (!result.ok) return result;
    // A new worker reuses the run ids of the old one.
    closed.delete(result.value.run);
    openedIn.set(result.value.run, connection);
    return result;
  };
  /** Makes a method that passes its arguments to the worker's method `name`, by way of `send`. */
  const forward = <Name extends keyof Simulator>(name: Name, send: Send) =>
    ((...args: unknown[]) => send((remote) => Reflect.apply(remote[name], remote, args))) as Simulator[Name];
  /** Like `forward`. If the first argument names a run that is closed or lost, the call is not sent. */
  const forwardForRun = <Name extends keyof Simulator>(name: Name, send = ask) =>
    ((...args: [(RunId | RunBranch)?]) => {
      const [first] = args;
      const run = typeof first === 'string' ? first : (first?.run ?? '');
      return askOf(run, (remote) => Reflect.apply(remote[name], remote, args), send);
    }) as Simulator[Name];

  const special: Partial<Simulator> = {
    open: (request) => askToOpen((remote) => remote.open(request)),
    openFile: (request) => askToOpen((remote) => remote.openFile(request)),
    openLink: (link) => askToOpen((remote) => remote.openLink(link)),
    openRecording: (recording) => askToOpen((remote) => remote.openRecording(recording)),
    readShort: forward('readShort', askAny),
    restoreCut: forward('restoreCut', askAny),
    expand: forward('expand', askAny),
    summarize: forward('summarize', askAny),
    readRecording: forward('readRecording', askAny),
    chunk: (request, slot) => askOf(request.run, (remote) => gather(remote, request, slot)),
    progress: forward('progress', poll),
    stop: (task) => connection.greeted.then(() => connection.stop(task)),
    index: forwardForRun('index', poll),
    keySteps: forwardForRun('keySteps', askInBackground),
    answer: forwardForRun('answer', askInBackground),
    partsAlone: forwardForRun('partsAlone', askInBackground),
    requests: forwardForRun('requests', askInBackground),
    follow: forwardForRun('follow', askInBackground),
    close(run) {
      closed.add(run);
      openedIn.delete(run);
      return ask((remote) => remote.close(run));
    },
  };

  return {
    // All other methods are forwarded as they are. With a `then`, the simulator would be taken for a promise.
    simulator: new Proxy(special as Simulator, {
      get: (own, name: keyof Simulator | 'then') => (name === 'then' ? undefined : (own[name] ?? forwardForRun(name))),
    }),
    onDeath(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    restart,
    forgetStopped: () => stopped.clear(),
    close: () => connection.close(),
  };
}
