/**
 * A run's metrics at the playhead. They are fetched only while a component shows them, and throttled to stay readable.
 */
import { useCallback, useEffect, useReducer, useSyncExternalStore } from 'react';
import type { LargePart } from '../../../workers/core/model/presentation/chart.ts';
import { getOrInsert } from '../../../workers/core/util/map.ts';
import type {
  BranchId,
  BranchInfo,
  MeasuredAt,
  Measures,
  EventChunk,
  RunId,
  RunInfo,
  Simulator,
  TapeIndex,
} from '../../../workers/service/contract.ts';
import { delayWork } from '../../base/util/pending-work.ts';
import type { Playhead, Session } from './types.ts';

/**
 * The minimum interval between two requests for metrics (ms) during playback, and (`INTERVAL_STEPPING`) while the user
 * steps or seeks. The first step in a series is not delayed.
 */
const INTERVAL_PLAYING = 300;
const INTERVAL_STEPPING = 50;

/** The parts of a session that measuring needs. */
export type Measurable = {
  readonly simulator: Pick<Simulator, 'measure'>;
  readonly player: {
    readonly playhead: Playhead;
    chunk(): Pick<EventChunk, 'run' | 'branch'> | null;
    onFrame(draw: () => void): () => void;
  };
  readonly store: {
    subscribe(changed: () => void): () => void;
    getState(): {
      readonly info: Pick<RunInfo, 'run'>;
      readonly branches: readonly Pick<BranchInfo, 'branch'>[];
      readonly index: Pick<TapeIndex, 'periods'> | null;
      readonly playing: boolean;
      readonly stoppedAt: number | null;
    };
  };
};

type MeasuresRequest = {
  readonly run: RunId;
  readonly branch: BranchId;
  readonly event: number;
  /** The playhead's time. Metrics change even between events, as unanswered requests become overdue. */
  readonly time: number | undefined;
  /** The outages that are known. Computing further may find one that began before the playhead. */
  readonly outages: string;
  readonly parts: readonly LargePart[];
};

/** The run's metrics at the event that `eventNow` returns, which is evaluated whenever the playhead moves. */
export class MeasuresStore {
  private readonly session: Measurable;
  private readonly where: MeasuredAt;
  private readonly eventNow: () => number;
  private readonly listeners = new Map<() => void, LargePart | undefined>();
  private measures: Measures | null = null;
  private parts: readonly LargePart[] = [];
  private asked: MeasuresRequest | null = null;
  private askedAt = -Infinity;
  private pendingRequests = 0;
  private cancelPause: (() => void) | undefined;
  private stopFollowing: (() => void) | null = null;

  constructor(session: Measurable, where: MeasuredAt, eventNow: () => number) {
    this.session = session;
    this.where = where;
    this.eventNow = eventNow;
  }

  /** The latest metrics; null until an answer has arrived that includes the optional `part`. */
  readonly current = (part?: LargePart): Measures | null => (part && !this.parts.includes(part) ? null : this.measures);

  /** While there are subscribers, metrics are fetched with each `part` that one of them has asked for. */
  readonly subscribe = (changed: () => void, part?: LargePart): (() => void) => {
    this.listeners.set(changed, part);
    this.stopFollowing ??= this.follow();
    this.update();
    return () => {
      this.listeners.delete(changed);
      if (this.listeners.size > 0) return;
      this.stopFollowing?.();
      this.stopFollowing = null;
      this.cancelPause?.();
      this.cancelPause = undefined;
    };
  };

  private follow(): () => void {
    const update = (): void => this.update();
    const stops = [this.session.player.onFrame(update), this.session.store.subscribe(update)];
    return () => stops.forEach((stop) => stop());
  }

  /**
   * The run, branch and event for which to request metrics. Null if the run or branch on screen is no longer open: such
   * a request would throw in the worker, which is then treated as dead.
   */
  private place(): MeasuresRequest | null {
    const chunk = this.session.player.chunk();
    const { info, branches, stoppedAt, index } = this.session.store.getState();
    const isOpen = chunk?.run === info.run && branches.some(({ branch }) => branch === chunk.branch);
    if (!isOpen || stoppedAt !== null) return null;
    const parts = [...this.listeners.values()].filter((part) => part !== undefined);
    const time = this.where === 'playhead' ? this.session.player.playhead.time : undefined;
    const outages = JSON.stringify(index?.periods?.filter(({ from }) => from <= (time ?? 0)) ?? []);
    return { run: chunk.run, branch: chunk.branch, event: this.eventNow(), time, outages, parts };
  }

  private update(): void {
    const place = this.cancelPause === undefined ? this.place() : null;
    if (!place || (this.asked && covers(this.asked, place))) return;
    const { playing } = this.session.store.getState();
    // A new request cancels the pending one. While playing, let the pending one finish, or none might ever complete.
    if (playing && this.pendingRequests > 0) return;
    const wait = this.askedAt + (playing ? INTERVAL_PLAYING : INTERVAL_STEPPING) - performance.now();
    if (wait <= 0) void this.ask(place);
    else this.cancelPause = delayWork(() => this.updateAfterPause(), wait);
  }

  private updateAfterPause(): void {
    this.cancelPause = undefined;
    if (this.listeners.size > 0) this.update();
  }

  private async ask(place: MeasuresRequest): Promise<void> {
    this.asked = place;
    this.askedAt = performance.now();
    this.pendingRequests++;
    // If the worker has died, the session tells the user, so the error is ignored here.
    const answer = await this.session.simulator
      .measure(place.run, place.branch, place.event, this.where, place.parts, place.time)
      .catch(() => null);
    this.pendingRequests--;
    if (answer && this.asked === place) {
      this.measures = answer;
      this.parts = place.parts;
      for (const changed of this.listeners.keys()) changed();
    }
    if (this.listeners.size > 0) this.update();
  }
}

/** Whether an earlier request already asks for all that a new one does. */
function covers(asked: MeasuresRequest, { run, branch, event, time, outages, parts }: MeasuresRequest): boolean {
  const isSame = asked.run === run && asked.branch === branch && asked.event === event && asked.time === time;
  return isSame && asked.outages === outages && parts.every((part) => asked.parts.includes(part));
}

const stores = new WeakMap<Measurable, MeasuresStore>();

/** The store of the run's measurements at its playhead. All subscribers share one request. */
export function measuresOf(session: Measurable): MeasuresStore {
  const eventNow = (): number => session.player.playhead.event;
  return getOrInsert(stores, session, () => new MeasuresStore(session, 'playhead', eventNow));
}

/** A hook that returns the run's metrics at the playhead; null until they have arrived. */
export function useMeasures(session: Session, part?: LargePart): Measures | null {
  return useMeasuresIn(measuresOf(session), part);
}

export function useMeasuresIn({ subscribe, current }: MeasuresStore, part?: LargePart): Measures | null {
  const follow = useCallback((changed: () => void) => subscribe(changed, part), [subscribe, part]);
  return useSyncExternalStore(follow, () => current(part));
}

/** With two runs side by side, a re-render waits this long (ms) so that both runs' new metrics appear together. */
const TOGETHER = 40;

/** A hook that returns the metrics at the playhead for each of one or two side-by-side runs. */
export function useMeasuresOf(sessions: readonly Session[], part?: LargePart): readonly (Measures | null)[] {
  const [, redraw] = useReducer((times: number) => times + 1, 0);
  const [first, second] = sessions;
  useEffect(() => {
    let cancel: (() => void) | undefined;
    const draw = (): void => {
      cancel = undefined;
      redraw();
    };
    const changed = second ? (): void => void (cancel ??= delayWork(draw, TOGETHER)) : draw;
    const stops = [first, second].flatMap((session) => (session ? [measuresOf(session).subscribe(changed, part)] : []));
    return () => {
      cancel?.();
      for (const stop of stops) stop();
    };
  }, [first, second, part]);
  return sessions.map((session) => measuresOf(session).current(part));
}
