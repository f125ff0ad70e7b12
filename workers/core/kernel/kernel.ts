/**
 * The discrete-event simulator. Each call of `Kernel.step` handles one queue entry or one intervention, and returns the
 * record of that event.
 */
import type { Effect, TapeEvent } from '../model/event.ts';
import { withoutTarget, type AddressedIntervention } from '../model/intervention.ts';
import type { Undecided } from '../model/invariant.ts';
import { STORY_WEIGHT } from '../model/presentation/appearance.ts';
import { EVERY_LAYER, type StepLayer } from '../model/presentation/layers.ts';
import { TIME_MAX, type Nanoseconds } from '../model/time.ts';
import { Breakpoints } from './breakpoints.ts';
import { createWorld } from './create.ts';
import { seedKey } from './draws.ts';
import { Folds } from './folds.ts';
import { KernelWorldView } from './world-view.ts';
import { Handlers, type Handled } from './handlers.ts';
import { InterventionRunner, tellProcesses } from './interventions.ts';
import { isDirectionUsable, isUp } from './network.ts';
import { isAnyAwaitingRelease } from './packet-interventions.ts';
import { endPause, findPausedNode, postponeUntilResume } from './pause.ts';
import { stepLayerOf } from './step-layer.ts';
import { passAlarm, sweepTimers } from './timers.ts';
import { processView } from './process-view.ts';
import { isRunning, type ProcessRecord, type QueueEntry, type Halt, type Setup, type World } from './world.ts';
import { stopLeavers } from './shutdown.ts';

/** The run halts after this many events at one virtual instant, because a protocol must be looping without a delay. */
export const EVENTS_AT_ONE_INSTANT_MAX = 10_000_000;

/**
 * A lower limit on the events at one virtual instant for a user's own algorithm, whose events take far longer to
 * compute. The run halts only if these events also form a long causal chain, which indicates a loop.
 */
export const CODE_EVENTS_AT_ONE_INSTANT_MAX = 20_000;
const CODE_CHAIN_MAX = 100;

/**
 * The maximum size of the event queue. A larger queue means runaway traffic, such as a broadcast storm: even the
 * largest network that can be opened needs fewer entries.
 */
export const EVENT_QUEUE_MAX = 300_000;

/** Which optional fields the kernel adds to each event: the process's display data (`view`), and its whole state. */
export type Detail = { readonly views: boolean; readonly states: boolean };

const plain: Detail = { views: false, states: false };

/** Sees each step of a kernel that somebody else drives. */
export type StepObserver = { before(until: Nanoseconds): void; after(event: TapeEvent | null): void };

/** Runs one scenario with one seed and a list of interventions, event by event. */
export class Kernel {
  readonly setup: Setup;
  readonly world: World;
  readonly folds: Folds;
  readonly worldView: KernelWorldView;
  detail: Detail = plain;
  observer: StepObserver | null = null;
  /**
   * The event and time at which the run first became quiescent after the last intervention or request; null if this
   * kernel has not simulated that point.
   */
  rest: { readonly event: number; readonly time: Nanoseconds } | null = null;
  /** The protocol layer that the last computed event belongs to, so that the page can skip events of hidden layers. */
  layer: StepLayer = null;
  readonly #handlers: Handlers;
  readonly #breakpoints = new Breakpoints();

  /** @param world The state to continue from, which the kernel mutates. Default: the state before the first event. */
  constructor(setup: Setup, world?: World) {
    this.setup = setup;
    this.folds = new Folds(setup);
    this.world = world ?? createWorld(setup, this.folds.initial);
    this.worldView = new KernelWorldView(this.world);
    this.#handlers = new Handlers(setup, seedKey(setup.seed), this.world);
  }

  /** The reason why the run has halted; null while the run can continue. */
  get halt(): Halt | null {
    return this.world.halt;
  }

  get settling(): Nanoseconds {
    return this.world.settling;
  }

  /** Time of the next event or intervention; null when nothing more will ever happen. */
  get nextTime(): Nanoseconds | null {
    const entry = this.#nextEntry();
    const intervention = this.#nextIntervention();
    if (!entry && !intervention) return null;
    return Math.min(entry?.time ?? Infinity, intervention ? Math.max(intervention.at.time, this.world.time) : Infinity);
  }

  /**
   * The time at which to evaluate the live metrics: the playhead's time, clamped between the last event and the next.
   * If no event is left, pending requests will never be answered, so it is at least the scenario's end.
   */
  readingTime(playhead = this.world.time): Nanoseconds {
    const { world, nextTime, folds, setup, halt } = this;
    if (halt) return world.time;
    const last = folds.isWaiting(world) ? Math.max(playhead, setup.scenario.horizon) : 0;
    return Math.max(world.time, nextTime === null ? last : Math.min(playhead, nextTime));
  }

  /**
   * Whether the run is quiescent: nothing but background work, such as heartbeats, has been scheduled for the duration
   * `World.settling`.
   */
  get settled(): boolean {
    return this.world.settledAt !== null;
  }

  /** The checks that have no verdict so far. */
  get undecided(): readonly Undecided[] {
    return this.folds.checks.undecided(this.world, this.nextTime ?? Infinity);
  }

  /**
   * Whether a liveness property is still false although all faults are repaired and its deadline has not passed. Such a
   * run must continue even when it is quiescent.
   */
  get awaitsLiveness(): boolean {
    const { world } = this;
    return this.folds.checks.liveness.some(
      (property) => property.since(world) === null && property.undecided(world, world.time) === 'early',
    );
  }

  /**
   * Computes the next event.
   * @param until the latest time that the event may have
   * @returns null when no event is due by that time, or the run has halted
   */
  step(until: Nanoseconds = Infinity): TapeEvent | null {
    this.observer?.before(until);
    const event = this.world.halt ? null : this.#computeNext(until);
    // Without an event, the checks have judged all the time up to the next one.
    if (!event) this.world.passedUntil = TIME_MAX;
    this.observer?.after(event);
    return event;
  }

  #computeNext(until: Nanoseconds): TapeEvent | null {
    const entry = this.#nextEntry(until);
    const intervention = this.#nextIntervention();
    this.#judge(entry, intervention);
    if (intervention && this.#isDue(intervention, entry)) {
      return intervention.at.time <= until ? this.#intervene(intervention) : null;
    }
    if (!entry || entry.time > until) return null;
    this.world.eventQueue.pop();
    return (this.world.pausedNodes > 0 && this.#pausedOrResumed(entry)) || this.#perform(entry);
  }

  /**
   * Peeks at the first queue entry that produces an event. Entries before it that produce none, such as stale timers,
   * are processed and removed here, unless an intervention is due first.
   * @param until an input after this time stays, because the caller may still add an intervention before it
   */
  #nextEntry(until = Infinity): QueueEntry | undefined {
    const { eventQueue } = this.world;
    for (;;) {
      const entry = eventQueue.peek();
      if (entry === undefined || entry.time > TIME_MAX) return undefined;
      if (!this.#isSilent(entry) || (entry.time > until && entry.work.kind !== 'timer')) return entry;
      const intervention = this.#nextIntervention();
      if (intervention && this.#isDue(intervention, entry)) return entry;
      eventQueue.pop();
      this.#passSilently(entry);
    }
  }

  /**
   * Whether this entry makes no event: a stale timer, a link up/down check, or an input for a process that is not
   * running.
   */
  #isSilent(entry: QueueEntry): boolean {
    const { processes } = this.world;
    const { work } = entry;
    switch (work.kind) {
      case 'transit':
      case 'local':
      case 'carried':
      case 'drop':
      case 'exit':
      case 'supervise':
      case 'resume':
        return false;
      case 'timer':
        return processes[work.process]!.timers.get(work.timer) !== entry;
      case 'carrier':
        return true;
      case 'start':
        return processes[work.process]!.state !== undefined || !isUp(this.world, processes[work.process]!.node);
      case 'request':
      case 'stop':
      case 'told':
      case 'link':
        return !isRunning(processes[work.process]!);
    }
  }

  #passSilently(entry: QueueEntry): void {
    const { work } = entry;
    // Do not decrement the count of pending foreground work for a stale timer: that was done when the timer was cleared
    // or moved.
    if (work.kind === 'timer') return passAlarm(this.world, entry);
    this.world.passedUntil = Math.max(this.world.passedUntil, entry.time);
    if (!entry.background) this.world.foreground--;
    if (work.kind === 'request') this.world.requests--;
    if (work.kind === 'carrier') this.#checkCarrier(entry, work.link, work.end);
  }

  /** Tells the processes at this end of a link if the link has gone up or down since they were last told. */
  #checkCarrier(entry: QueueEntry, index: number, end: 0 | 1): void {
    const { world } = this;
    const link = world.links[index]!;
    const carrier = isDirectionUsable(world, link, end === 0 ? 1 : 0);
    if (link.removed || link.told[end] === carrier) return;
    link.told[end] = carrier;
    world.nodes[link.ends[end]]!.interfaces = null;
    tellProcesses(world, index, end, entry.time, entry.cause, entry.by);
  }

  #nextIntervention(): AddressedIntervention | undefined {
    return this.setup.interventions[this.world.intervention];
  }

  #isDue(intervention: AddressedIntervention, entry: QueueEntry | undefined): boolean {
    const { time, done } = intervention.at;
    if (!entry || time < entry.time) return true;
    return time === entry.time && (this.world.time === time ? this.world.done : 0) >= done;
  }

  /** Checks for quiescence and for missed deadlines, before time advances to the next entry or intervention. */
  #judge(entry: QueueEntry | undefined, intervention: AddressedIntervention | undefined): void {
    const { world } = this;
    const nextTime = Math.min(entry?.time ?? Infinity, intervention?.at.time ?? Infinity);
    if (this.folds.checks.liveness.length > 0) this.folds.checks.judgeLiveness(world, this.worldView, nextTime);
    if (world.settledAt !== null) return;
    if (world.foreground === 0 && nextTime - world.lastForeground >= world.settling) {
      const time = world.lastForeground + world.settling;
      world.settledAt = world.event;
      if (!world.rested) this.rest = { event: world.event - 1, time };
      world.rested = true;
      this.folds.checks.settled(world, this.worldView, time);
    } else if (!world.rested && world.foreground > world.requests) {
      while (world.time > world.lastDisturbance + this.folds.checks.deadlineAfter(world.overdue)) {
        // While the user holds a packet or a node is paused, the run cannot become quiescent, so the deadlines for
        // quiescence restart instead of being missed.
        if (world.pausedNodes > 0 || isAnyAwaitingRelease(world)) world.lastDisturbance = world.time;
        else if (!this.folds.checks.overdue(world, this.worldView, busyProtocol(world, entry))) break;
      }
    }
  }

  #moveTo(time: Nanoseconds): void {
    const { world } = this;
    if (time > world.time) {
      world.time = time;
      world.done = 0;
      world.chain = 0;
    }
  }

  #intervene(intervention: AddressedIntervention): TapeEvent {
    const { world } = this;
    this.#moveTo(intervention.at.time);
    const interventionRunner = new InterventionRunner(world, this.setup, intervention.id, this.#handlers);
    interventionRunner.do(intervention.do);
    world.intervention++;
    const applied = interventionRunner.effects.length > 0;
    if (applied) this.#disturbed();
    this.#countStep(EVERY_LAYER);
    return this.#record(null, intervention.id, {
      node: null,
      process: null,
      input: { kind: 'intervention', intervention: withoutTarget(intervention), applied },
      effects: interventionRunner.effects,
    });
  }

  /**
   * Called after an intervention or a request: the run is no longer quiescent, and the deadlines for quiescence
   * restart.
   */
  #disturbed(): void {
    const { world } = this;
    world.settledAt = null;
    world.rested = false;
    world.overdue = 0;
    world.lastDisturbance = world.time;
    world.lastForeground = world.time;
  }

  #perform(entry: QueueEntry): TapeEvent {
    const { world } = this;
    this.#moveTo(entry.time);
    if (!entry.background) {
      world.foreground--;
      world.lastForeground = world.time;
      world.settledAt = null;
    }
    if (entry.work.kind === 'request') {
      world.requests--;
      this.#disturbed();
    }
    const handled = this.#handle(entry);
    if (world.leaving.length > 0) stopLeavers(world);
    this.#countAtInstant(entry, handled);
    sweepTimers(world);
    if (world.eventQueue.size > EVENT_QUEUE_MAX) {
      world.halt = { key: 'kernel.storm', args: { time: world.time, entries: EVENT_QUEUE_MAX } };
    }
    this.#countStep(stepLayerOf(world, this.setup.registry, entry, handled));
    return this.#record(entry.cause, entry.by, handled);
  }

  /**
   * Handles a queue entry that ends a node's pause, or that has to wait because its node is paused.
   * @returns the resulting event; null for any other entry
   */
  #pausedOrResumed(entry: QueueEntry): TapeEvent | null {
    const { world } = this;
    const { work } = entry;
    const index = work.kind === 'resume' ? work.node : findPausedNode(world, work);
    if (index < 0) return null;
    this.#moveTo(entry.time);
    world.done++;
    const effects: Effect[] = [];
    if (work.kind === 'resume') {
      world.foreground--;
      endPause(world, index, effects);
      this.#disturbed();
    } else effects.push(...postponeUntilResume(world, entry));
    const what = 'packet' in work ? 'message' : work.kind === 'timer' ? 'timer' : 'other';
    const input = work.kind === 'resume' ? ({ kind: 'resume' } as const) : ({ kind: 'wait', what } as const);
    const handled = { node: world.nodes[index]!.spec.id, process: null, input, effects };
    this.#countStep(stepLayerOf(world, this.setup.registry, entry, handled));
    return this.#record(entry.cause, entry.by, handled);
  }

  /** Counts the events at the current virtual instant, and halts the run if they look like a loop without a delay. */
  #countAtInstant({ cause }: QueueEntry, { process }: Handled): void {
    const { world } = this;
    if (cause !== null && cause >= world.chainFrom) {
      world.chain++;
      world.chainFrom = world.event;
    }
    if (++world.done < CODE_EVENTS_AT_ONE_INSTANT_MAX) return;
    const args = { time: world.time, events: world.done };
    if (world.done >= EVENTS_AT_ONE_INSTANT_MAX) world.halt = { key: 'kernel.instant', args };
    else if (world.chain >= CODE_CHAIN_MAX && process !== null && world.processes[process]!.entry.code) {
      world.halt ??= { key: 'code.instant', args };
    }
  }

  #countStep(layer: StepLayer): void {
    const { steps } = this.world;
    this.layer = layer;
    if (layer !== null) steps[layer] = (steps[layer] ?? 0) + 1;
  }

  #handle({ work }: QueueEntry): Handled {
    if (work.kind === 'exit') return this.#exit(work.node);
    if (work.kind !== 'supervise') return this.#withHeld(this.#handlers.handle(work));
    const node = this.world.nodes[work.node]!.spec.id;
    const runner = new InterventionRunner(this.world, this.setup, null, this.#handlers);
    runner.do({ kind: work.action, node });
    this.#disturbed();
    return { node, process: null, input: { kind: work.kind, action: work.action }, effects: runner.effects };
  }

  /** Ends a node's graceful stop. */
  #exit(index: number): Handled {
    const node = this.world.nodes[index]!;
    const killed = node.processes.some((process) => isRunning(this.world.processes[process]!));
    const interventionRunner = new InterventionRunner(this.world, this.setup, node.shutdown!.by, this.#handlers);
    interventionRunner.exit(index, killed);
    this.#disturbed();
    return { node: node.spec.id, process: null, input: { kind: 'exit', killed }, effects: interventionRunner.effects };
  }

  /** Holds the just-sent packets that match a breakpoint, and appends the effects of that to the event. */
  #withHeld(handled: Handled): Handled {
    if (this.world.breakpoints.length === 0) return handled;
    const held = this.#breakpoints.hold(this.world, handled);
    return held.length === 0 ? handled : { ...handled, effects: [...handled.effects, ...held] };
  }

  #record(cause: number | null, by: string | null, handled: Handled): TapeEvent {
    const { world } = this;
    const process = handled.process === null ? null : world.processes[handled.process]!;
    const event: TapeEvent = recordOf(world.event++, world.time, cause, by, process?.name ?? null, handled);
    world.passedUntil = -Infinity;
    const mayExtendStory = process && !this.setup.isUnwatched && world.storyEnd !== world.time;
    if (mayExtendStory && hasNotableNote(process, event)) world.storyEnd = world.time;
    this.folds.step(world, event, this.worldView);
    if (process?.state !== undefined) {
      if (this.detail.views) Object.assign(event, { view: processView(process) });
      if (this.detail.states) Object.assign(event, { state: process.state });
    }
    return event;
  }
}

/**
 * Builds the record of an event. The fields are copied one by one, because this runs for every event and object spread
 * is ten times slower.
 */
function recordOf(
  event: number,
  time: Nanoseconds,
  cause: number | null,
  by: string | null,
  process: string | null,
  handled: Handled,
): TapeEvent {
  const { node, input, effects } = handled;
  return by === null
    ? { event, time, cause, node, process, input, effects }
    : { event, time, cause, node, process, by, input, effects };
}

function hasNotableNote({ entry: { presenter } }: ProcessRecord, { effects }: TapeEvent): boolean {
  for (const effect of effects) {
    if (effect.kind === 'note' && (presenter.notes[effect.key]?.weight ?? 0) >= STORY_WEIGHT) return true;
  }
  return false;
}

/**
 * The protocol that a foreground queue entry belongs to; null for background work such as heartbeats, and for the
 * kernel's own entries.
 */
function busyProtocol(world: World, entry: QueueEntry | undefined): string | null {
  if (!entry || entry.background) return null;
  const { work } = entry;
  if ('packet' in work) return work.packet.process;
  return 'process' in work ? world.processes[work.process]!.name : null;
}
