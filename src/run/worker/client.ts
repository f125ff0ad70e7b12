/**
 * The page's client for the simulator worker. A call to a dead worker would hang for ever, so all pending calls are
 * rejected when the worker dies.
 */
import type { Scenario, Source } from '../../../workers/core/model/scenario.ts';
import { proxy, releaseProxy, transfer, wrap, type Remote } from 'comlink';
import {
  CONTRACT_VERSION,
  type Alive,
  type Result,
  type Blocked,
  type MayRun,
  type BranchAnswer,
  type BranchInfo,
  type Counterexample,
  type Explored,
  type FileSummary,
  type HuntOutcome,
  type Measurement,
  type PlannedStep,
  type PlannedSuggestion,
  type StepMark,
  type Verdict,
  type PacketList,
  type Fixes,
  type Spot,
  type SweepPlan,
  type WeakSpotPlan,
  type Recording,
  type EventChunk,
  type ChunkPart,
  type ChunkRequest,
  type ChunkSlot,
  type RunInfo,
  type ShortForm,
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

  constructor(worker: Worker, onDeath: (reason: WorkerDied) => void) {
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
  async call<Value>(ask: (remote: Remote<Simulator>) => Promise<Value>): Promise<Value> {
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

  async greet(mayRun: MayRun): Promise<void> {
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
  let connection = new Connection(start(), died);
  let greeting = connection.greet(mayRun);
  greeting.catch(() => {});

  const restart = async (): Promise<void> => {
    if (connection.dead) {
      connection = new Connection(start(), died);
      greeting = connection.greet(mayRun);
      greeting.catch(() => {});
    }
    await greeting;
  };
  // Calls the worker like `ask` below, but without marking the page as busy, because polling continues for as long as
  // the worker simulates ahead.
  const poll = async <Value>(question: (remote: Remote<Simulator>) => Promise<Value>): Promise<Value> => {
    await greeting;
    return connection.call(question);
  };
  const ask: typeof poll = (question) => (tracked ? trackWork('answers', poll(question)) : poll(question));
  /** For calls that take as long as a whole run, and that do not hold up any frame. */
  const askInBackground: typeof poll = (question) => (tracked ? trackWork('tapes', poll(question)) : poll(question));
  /** For calls that need no open run: if the worker is terminated because of a user's code, retries in a new worker. */
  const askAny = async <Value>(question: (remote: Remote<Simulator>) => Promise<Value>): Promise<Value> => {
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
  const askOf = <Value>(
    run: string,
    question: (remote: Remote<Simulator>) => Promise<Value>,
    send = ask,
  ): Promise<Value> => {
    if (closed.has(run)) return new Promise(() => {});
    const death = openedIn.get(run)?.dead;
    return death ? Promise.reject(death) : send(question);
  };
  const askToOpen = async (
    question: (remote: Remote<Simulator>) => Promise<Result<RunInfo>>,
  ): Promise<Result<RunInfo>> => {
    const result = await askAny(question);
    if (!result.ok) return result;
    // A new worker reuses the run ids of the old one.
    closed.delete(result.value.run);
    openedIn.set(result.value.run, connection);
    return result;
  };

  return {
    simulator: {
      hello: (version) => ask((remote) => remote.hello(version)),
      open: (request) => askToOpen((remote) => remote.open(request)),
      offers: () => ask((remote) => remote.offers()),
      shortForm: (run, branch, positions) =>
        askOf<ShortForm>(run, (remote) => remote.shortForm(run, branch, positions)),
      readShort: (text) => askAny<Result<Scenario>>((remote) => remote.readShort(text)),
      restoreCut: (source, beforeCut) => askAny<Source>((remote) => remote.restoreCut(source, beforeCut)),
      nodeChallenges: () => ask((remote) => remote.nodeChallenges()),
      expand: (document) => askAny<Result<Scenario>>((remote) => remote.expand(document)),
      readText: (bytes) => ask<Result<string>>((remote) => remote.readText(bytes)),
      summarize: (name, bytes) => askAny<Result<FileSummary>>((remote) => remote.summarize(name, bytes)),
      openFile: (request) => askToOpen((remote) => remote.openFile(request)),
      chunk: (request, slot) => askOf(request.run, (remote) => gather(remote, request, slot)),
      locate: (run, branch, time) => askOf(run, (remote) => remote.locate(run, branch, time)),
      interrupt: (run) => askOf(run, (remote) => remote.interrupt(run)),
      progress: (task) => poll((remote) => remote.progress(task)),
      stop: (task) => greeting.then(() => connection.stop(task)),
      branch: (run, parent, edit) => askOf<Result<BranchInfo>>(run, (remote) => remote.branch(run, parent, edit)),
      index: (run, branch) => askOf(run, (remote) => remote.index(run, branch), poll),
      computeTo: (run, branch, time) => askOf(run, (remote) => remote.computeTo(run, branch, time)),
      inspect: (run, branch, event, node, process) =>
        askOf(run, (remote) => remote.inspect(run, branch, event, node, process)),
      measure: (run, ...place) => askOf(run, (remote) => remote.measure(run, ...place)),
      detours: (run, branch, event, link) => askOf(run, (remote) => remote.detours(run, branch, event, link)),
      keySteps: (run, branch, beside) => askOf(run, (remote) => remote.keySteps(run, branch, beside), askInBackground),
      answer: (run, ...rest) =>
        askOf<Result<BranchAnswer | null>>(run, (remote) => remote.answer(run, ...rest), askInBackground),
      consequence: (run, ...place) => askOf(run, (remote) => remote.consequence(run, ...place)),
      why: (run, branch, event, missing) => askOf(run, (remote) => remote.why(run, branch, event, missing)),
      trials: (run, branch, loss, cause) => askOf(run, (remote) => remote.trials(run, branch, loss, cause)),
      operations: (run, branch) => askOf(run, (remote) => remote.operations(run, branch)),
      steps: (run, ...place) => askOf(run, (remote) => remote.steps(run, ...place)),
      packets: (run, branch, filter, first, fields) =>
        askOf<Result<PacketList>>(run, (remote) => remote.packets(run, branch, filter, first, fields)),
      packet: (run, branch, packet, event) => askOf(run, (remote) => remote.packet(run, branch, packet, event)),
      simulate: (run) => askOf<Result<Scenario>>(run, (remote) => remote.simulate(run)),
      capture: (run, branch, form) => askOf(run, (remote) => remote.capture(run, branch, form)),
      digest: (run, branch, events) => askOf(run, (remote) => remote.digest(run, branch, events)),
      findings: (run, isSameTape) => askOf(run, (remote) => remote.findings(run, isSameTape)),
      export: (run, branch, playhead, extras) => askOf(run, (remote) => remote.export(run, branch, playhead, extras)),
      share: (run, branch, playhead, extras) => askOf(run, (remote) => remote.share(run, branch, playhead, extras)),
      openLink: (link) => askToOpen((remote) => remote.openLink(link)),
      openRecording: (recording) => askToOpen((remote) => remote.openRecording(recording)),
      readRecording: (recording) => askAny<Result<Recording>>((remote) => remote.readRecording(recording)),
      save: (document) => ask<Result<Uint8Array<ArrayBuffer>>>((remote) => remote.save(document)),
      hunt: (request, seeds) => ask<Result<readonly HuntOutcome[]>>((remote) => remote.hunt(request, seeds)),
      counterexample: (request, seed, small) =>
        ask<Result<Counterexample | null>>((remote) => remote.counterexample(request, seed, small)),
      explore: (request, states) => ask<Result<Explored>>((remote) => remote.explore(request, states)),
      exploredWay: () => ask((remote) => remote.exploredWay()),
      variables: (request) => ask((remote) => remote.variables(request)),
      planSweep: (request) => ask<Result<SweepPlan>>((remote) => remote.planSweep(request)),
      sweepRun: (request, method) => ask<Result<Measurement>>((remote) => remote.sweepRun(request, method)),
      planWeakSpots: (request) => ask<Result<WeakSpotPlan>>((remote) => remote.planWeakSpots(request)),
      findFixes: (...args) => ask<Result<Fixes>>((remote) => remote.findFixes(...args)),
      tryFailure: (...args) => ask<Result<Spot>>((remote) => remote.tryFailure(...args)),
      writeReport: (...args) => ask<Result<string>>((remote) => remote.writeReport(...args)),
      planSuggestion: (run, ...rest) =>
        askOf<Result<PlannedSuggestion>>(run, (remote) => remote.planSuggestion(run, ...rest)),
      planLesson: (run, ...rest) =>
        askOf<Result<readonly PlannedStep[]>>(run, (remote) => remote.planLesson(run, ...rest)),
      judgeTask: (run, ...rest) => askOf<Verdict>(run, (remote) => remote.judgeTask(run, ...rest)),
      markLesson: (run, ...rest) =>
        askOf<Result<readonly StepMark[]>>(run, (remote) => remote.markLesson(run, ...rest)),
      close(run) {
        closed.add(run);
        openedIn.delete(run);
        return ask((remote) => remote.close(run));
      },
    },
    onDeath(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    restart,
    forgetStopped: () => stopped.clear(),
    close: () => connection.close(),
  };
}
