/** A session is one open run on the page: its scenario, playhead, branches and user actions. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type {
  BranchEdit,
  BranchId,
  Recorded,
  EventChunk,
  ChunkRequest,
  ChunkSlot,
  RunFacts,
  RunInfo,
  Simulator,
  Task,
} from '../../../workers/service/contract.ts';
import type { Action, Intervention, Target } from '../../../workers/core/model/intervention.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { embedding } from '../../base/preferences/embedding.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import { trackWork } from '../../base/util/pending-work.ts';
import { isCodeStopped, type SimulatorClient, type WorkerDied } from '../worker/client.ts';
import { planAction, timeOfFault } from './drawn-network.ts';
import { RunHistory } from './history.ts';
import { initialState } from './initial-state.ts';
import { watchedNode } from './watched-node.ts';
import { placeOf, sourceBranch } from '../state/branches.ts';
import { turnMove } from '../state/moves.ts';
import { IndexWatch } from '../state/index-watch.ts';
import type { AnimationClock } from '../playback/playback.ts';
import { TapePlayer } from '../playback/player.ts';
import { ChunkCache } from '../frames/chunk-cache.ts';
import type { ScreenOptions } from '../playback/screen.ts';
import type { Source } from '../state/source.ts';
import type { Stop } from '../playback/shared-clock.ts';
import type { Selection, Session, SessionState } from '../state/types.ts';
import { haveSameLayers } from '../state/layers.ts';
import { isPlayingLesson } from '../state/lesson.ts';
import type { Pair } from './pair.ts';
import { isSystem } from '../../../workers/core/model/members.ts';

export type SessionOptions = {
  readonly clock?: AnimationClock;
  readonly reducedMotion?: () => boolean;
  readonly drawer?: SessionState['drawer'];
  /**
   * Do not seek to the time at which the scenario normally opens, and do not play: the caller will position the
   * playhead.
   */
  readonly waits?: boolean;
  /** The run opens paused, with the playhead at the scenario's `opening.time`. */
  readonly paused?: boolean;
  /** Loads the texts and appearance of a scenario's protocols, before its run is shown. */
  readonly loadProtocolsOf?: (facts: RunFacts) => Promise<void>;
};

const SMALL_NETWORK_NODES = 100;

const windowClock: AnimationClock = {
  now: () => performance.now(),
  request: (tick) => requestAnimationFrame(tick),
  cancel: (handle) => cancelAnimationFrame(handle),
};

let still: MediaQueryList | undefined;

function prefersStill(): boolean {
  still ??= matchMedia('(prefers-reduced-motion: reduce)');
  return still.matches;
}

/** If the first frame takes longer than this (ms), the network is drawn in its initial state meanwhile. */
const FIRST_PICTURE = 250;

let sessions = 0;

export class OpenSession implements Session {
  readonly simulator: Simulator;
  readonly store: StoreApi<SessionState>;
  readonly player: TapePlayer;
  readonly history = new RunHistory(this);
  readonly chunkLength = 1_024;
  readonly client: SimulatorClient;
  readonly options: SessionOptions;
  readonly source: Source;
  /** The session's serial number on this page. */
  readonly number = ++sessions;
  /** The comparison to which this run belongs, if any. It applies actions, edits and Undo to both runs. */
  pair: Pair | null = null;
  closed = false;
  private readonly chunks: ChunkCache;
  private readonly unsubscribe: readonly (() => void)[];
  private readonly index: IndexWatch;
  /** Settles when the runs have been reopened after a user's code ran too long and its worker was terminated. */
  recovery = Promise.resolve();

  constructor(client: SimulatorClient, source: Source, info: RunInfo, options: SessionOptions) {
    const { clock = windowClock, reducedMotion = prefersStill, waits = false } = options;
    this.client = client;
    this.options = options;
    this.source = source;
    this.simulator = client.simulator;
    const { opening, topology } = info.scenario;
    const state = initialState(source, info, options);
    const { lesson } = state;
    const { recorded } = state.info;
    const opened: Selection | null =
      opening.select === undefined || lesson ? null : { kind: 'node', id: opening.select };
    this.store = createStore<SessionState>(() => state);
    this.chunks = new ChunkCache({
      run: info.run,
      ask: (request, slot) => this.askChunk(request, slot),
      length: this.chunkLength,
      // The chunks of a large network are larger.
      keep: topology.nodes.length <= SMALL_NETWORK_NODES ? 6 : 2,
      changed: () => this.player.playback.chunksChanged(),
    });
    const locate: ScreenOptions['locate'] = (branch, time) => this.simulator.locate(this.run, branch, time);
    this.player = new TapePlayer({ clock, store: this.store, chunks: this.chunks, locate, reducedMotion });
    this.index = new IndexWatch(this.simulator, this.store);
    this.unsubscribe = [
      client.onDeath((reason) => this.stop(reason)),
      this.store.subscribe((now, before) => this.stateChanged(now, before)),
    ];
    this.chunks.setWatch(watchedNode(state, null));
    this.select(recorded?.selection === undefined ? opened : recorded.selection);
    this.store.setState({ asksOnly: !recorded && Boolean(info.scenario.text.en.try) });
    if (recorded) this.standWhereRecorded(recorded);
    else if (!waits && !lesson) this.playFromOpening(info.scenario);
    this.index.poll();
    // If the worker dies, the `onDeath` listener tells the user, so the error is ignored here.
    setTimeout(() => void this.showBeginning().catch(() => {}), FIRST_PICTURE);
  }

  /** Draws the network in its initial state, unless the first frame has arrived by now. */
  private async showBeginning(): Promise<void> {
    if (this.closed || this.player.frame()) return;
    const request = { run: this.run, branch: this.state.branch, first: 0, length: 1, watch: null };
    const chunk = await this.simulator.chunk(request, 'beginning');
    if (chunk) this.player.screen.showBeginning(chunk);
  }

  private playFromOpening({ runs, opening: { time, paused = false } }: Scenario): void {
    // A hand-drawn network that opens paused starts before its first event, so that edits change the initial network.
    if (runs && paused) return this.player.seekEvent(-1);
    // If the scenario opens at time 0, seek to its first event. Seeking by time would skip all events at time 0, which
    // for Dijkstra is the whole run.
    if (time === 0) this.player.seekEvent(0);
    else this.player.seekTime(time);
    if (!paused && !this.options.paused && !embedding) this.player.play();
  }

  /** Seeks to the recorded playhead, so that a recording opens on its author's view. */
  private standWhereRecorded(recorded: Recorded): void {
    this.player.goTo(recorded.branch, recorded.playhead, recorded.time ?? null);
    const report = async (): Promise<void> => {
      const { reportChanges } = await importWithRetry(() => import('./replay-report.ts'));
      await reportChanges(this, recorded);
    };
    // If the worker dies, the `onDeath` listener tells the user, so the error is ignored here.
    this.whenComputed(recorded.branch, recorded.playhead, () => void report().catch(() => {}));
  }

  /**
   * Calls `work` once the worker has computed a branch to within one chunk of `event`, or to its end. This starts no
   * computing itself, so the user's Stop is respected.
   */
  private whenComputed(branch: BranchId, event: number, work: () => void): void {
    const unsubscribe = this.store.subscribe(({ index }) => {
      if (index?.branch !== branch || (index.events + this.chunkLength <= event && !index.ended)) return;
      unsubscribe();
      work();
    });
  }

  act(intervention: Intervention, target?: Target): Promise<void> {
    return this.actTogether([{ do: intervention, ...(target && { target }) }]);
  }

  async actTogether(asked: readonly Action[]): Promise<void> {
    // The user changes the design, without the failure that a row of weak spots shows.
    if (this.state.previewedFailure) await this.state.previewedFailure.close();
    return this.inTurn(async () => {
      const { time } = this.player.playhead;
      const hasParts = isSystem(this.state.info.scenario);
      const actions = hasParts ? await this.simulator.selectTargets(placeOf(this), time, asked) : asked;
      return this.pair ? this.pair.act(this, actions) : this.go(await this.record(actions));
    });
  }

  /**
   * Applies an action to this run only, not to a side-by-side run, by creating a branch.
   * @returns where the playhead should go
   */
  async record([first, ...others]: readonly Action[]): Promise<Stop | null> {
    if (!first) return null;
    const { action, edit, says } = await planAction(this, this.runs, first.do);
    if (!action) {
      const stop = edit ? await this.history.edit(edit) : null;
      if (says && (stop || !edit)) this.store.setState({ problem: says });
      return stop;
    }
    // A fault that an edited design has taken over stays in it, and so it must stay in the run beside it.
    const staying = this.runs.flatMap(({ state }) => sourceBranch(state.branches, state.branch)?.interventions ?? []);
    const stop = await this.history.act({ ...first, do: action }, await timeOfFault(this, this.runs, action), staying);
    return stop && ((await this.history.continueWith(others)) ?? stop);
  }

  async edit(edit: BranchEdit, beside?: readonly BranchEdit[]): Promise<void> {
    if (edit.kind === 'draw' && this.state.previewedFailure) await this.state.previewedFailure.close();
    return this.inTurn(async () =>
      this.pair ? this.pair.edit(this, edit, beside) : this.go(await this.history.edit(edit)),
    );
  }

  undo(): void {
    this.player.playback.turns.now(() => this.turn('undo'));
  }

  redo(): void {
    this.player.playback.turns.now(() => this.turn('redo'));
  }

  private turn(way: 'undo' | 'redo'): void {
    if (turnMove(this, way)) return;
    if (this.state.previewedFailure) void this.state.previewedFailure.close();
    else if (this.pair) this.pair.turn(way);
    else this.go(this.history[way]());
  }

  switchBranch(branch: BranchId): void {
    this.player.playback.turns.now(() =>
      this.pair ? this.pair.switchBranch(this, branch) : this.go(this.history.switchTo(branch)),
    );
  }

  async cancelSeek(): Promise<void> {
    const { cancelSeek } = await importWithRetry(() => import('./cancel-seek.ts'));
    if (!this.closed) await this.survive(cancelSeek(this.runs));
  }

  async waitFor<Value>(task: Task, work: (signal: AbortSignal) => Promise<Value>): Promise<Value> {
    const { runs } = this;
    const controller = new AbortController();
    const stop = (): void => {
      controller.abort();
      this.simulator.stop(task).catch(() => {});
    };
    const awaited = { task, stop };
    for (const { store } of runs) store.setState({ awaited });
    try {
      return await work(controller.signal);
    } finally {
      for (const { store } of runs) if (store.getState().awaited === awaited) store.setState({ awaited: null });
    }
  }

  select(selection: Selection | null): void {
    this.store.setState({ selection, asked: null, ...(selection && { asksOnly: false }) });
  }

  async readChunk(branch: BranchId, number: number, slot: ChunkSlot = 'window'): Promise<EventChunk | null> {
    const first = number * this.chunkLength;
    return (
      this.chunks.get(branch, first) ??
      this.askChunk({ run: this.run, branch, first, length: this.chunkLength, watch: null }, slot)
    );
  }

  async restartWorker(): Promise<void> {
    for (const run of this.runs) {
      const reopening = importWithRetry(() => import('./restart.ts')).then(({ reopenRun }) => reopenRun(run));
      await run.survive(run.player.playback.during(reopening.then(() => run.index.poll())));
    }
  }

  close(): void {
    this.pair?.end(this);
    this.closed = true;
    this.index.close();
    for (const stop of this.unsubscribe) stop();
    this.player.dispose();
    // Free the chunks explicitly: detached DOM elements may keep this session alive through their handlers. Do so only
    // after the worker has answered, because autosave still reads the playhead. An error from a dead worker is ignored.
    const forget = (): void => this.player.screen.forget();
    this.simulator.close(this.run).then(forget, forget);
  }

  /**
   * Fetches a chunk of events, and updates the run's summary (violations, timeline markers) to cover the chunk:
   * otherwise playback could pass a violation without pausing.
   *
   * A late answer from the worker can trigger this call after the run was closed. The worker no longer knows such a
   * run, so the returned promise never settles.
   */
  private async askChunk(request: ChunkRequest, slot: ChunkSlot): Promise<EventChunk | null> {
    if (this.closed) return new Promise(() => {});
    const chunk = await this.simulator.chunk(request, slot);
    if (chunk) await trackWork('answers', this.index.catchUp(request.branch, request.first + chunk.events.length - 1));
    return chunk;
  }

  inTurn(work: () => Promise<void>): Promise<void> {
    const { playback } = this.player;
    const attempt = async (): Promise<void> => {
      await this.runs[0]?.recovery;
      // Actions that are still queued when the run is closed are dropped.
      if (this.closed) return;
      await work().catch((error: unknown) => (isCodeStopped(error) ? attempt() : Promise.reject(error)));
    };
    return this.survive(playback.during(playback.turns.take(attempt)));
  }

  /** This session alone, or both sessions of a side-by-side comparison. */
  get runs(): readonly OpenSession[] {
    return this.pair?.runs ?? [this];
  }

  private get state(): SessionState {
    return this.store.getState();
  }

  private get run(): string {
    return this.state.info.run;
  }

  private go(stop: Stop | null): void {
    if (stop) this.player.goTo(stop.branch, stop.event, stop.time);
  }

  /** Awaits `work`. An error is swallowed if the worker has died, since the `onDeath` listener already reports that. */
  private async survive(work: Promise<void>): Promise<void> {
    try {
      await work;
    } catch (error) {
      if (this.state.stoppedAt === null) throw error;
    }
  }

  private stop(reason: WorkerDied): void {
    this.index.rest();
    this.player.playback.pause({ staysPaused: false });
    const problem = reason.stopped && { key: 'code.stopped', args: {} };
    this.store.setState({ stoppedAt: Math.max(0, this.player.playhead.event), problem });
    if (reason.stopped && this.runs[0] === this) this.recovery = this.restartWorker();
  }

  private stateChanged(now: SessionState, before: SessionState): void {
    if (now.selection !== before.selection || isPlayingLesson(now) !== isPlayingLesson(before)) {
      this.chunks.setWatch(watchedNode(now, this.player.frame()));
      this.player.playback.chunksChanged();
    }
    if (now.info !== before.info && !haveSameLayers(now, before)) {
      this.store.setState({ hidden: now.info.belowSubject ?? [] });
    }
    if (now.branch !== before.branch) this.store.setState({ index: null, interrupted: null });
    if (now.branch !== before.branch || (now.playing && !before.playing)) this.index.poll();
    else if (before.idle && !now.idle) this.index.pollLater();
  }
}
