/**
 * A test with real processes. The kernel is the network and the clients, as in any test, and follows the wall clock. A
 * process's output becomes a `write` request. As the scenario's workload, these repeat the run without any program.
 */
import { setImmediate } from 'node:timers/promises';
import { endOfTest } from './test.ts';
import { slices, type Visit } from '../../analysis/run-to-end.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import { scheduleRequest } from '../../core/kernel/world.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { isClient, lineOf, type Message } from '../../protocols/maelstrom/maelstrom/message.ts';
import { LOG_LINES_KEPT } from '../../protocols/maelstrom/maelstrom/nodes.ts';
import { LATENCY_MIN } from '../../protocols/maelstrom/maelstrom/protocol.ts';
import { configIn, INIT_TIMEOUT, MAELSTROM } from '../../protocols/maelstrom/maelstrom/settings.ts';
import { programNetwork } from '../../protocols/maelstrom/maelstrom/state.ts';
import type { NodeOutput } from '../../protocols/maelstrom/node.ts';
import type { Terminal } from '../system/terminal.ts';
import { NodeProcess, type Command } from './process.ts';

/** A log line waits this long for a message with which it can share an event. */
const LOG_DELAY = 100 * MILLISECOND;
/** The longest interval between checks of signals and progress. */
const SLEEP_MAX = 50 * MILLISECOND;
/** A message that is handed over later than this after its time is late. */
export const LATE = 50 * MILLISECOND;
const LOG_LINE_MAX = 500;

type Printed = Omit<NodeOutput, 'timer'> & { readonly node: NodeId; readonly at: Nanoseconds };

export type RealRun = {
  /** The processes' output. */
  readonly workload: Scenario['workload'];
  /** The share of messages that came late to their process, because the machine was too slow. */
  readonly late: number;
};

export type Watching = {
  readonly terminal: Terminal;
  readonly signal: AbortSignal | undefined;
  readonly visit: Visit;
  /** Sees the whole log. The tape keeps of each write only the lines that the inspector shows. */
  readonly log: (node: NodeId, time: Nanoseconds, lines: readonly string[]) => void;
};

const wallClock = (): Nanoseconds => Math.round(performance.now() * MILLISECOND);

class RealTime {
  readonly workload: Scenario['workload'][number][] = [];
  readonly deliveries = { all: 0, late: 0 };
  readonly #kernel: Kernel;
  readonly #command: Command;
  readonly #watching: Watching;
  readonly #nodes: readonly NodeId[];
  readonly #running = new Map<NodeId, NodeProcess>();
  readonly #everStarted: NodeProcess[] = [];
  /** By node, its `init` and `topology`, which it gets again after a crash. */
  readonly #setup = new Map<NodeId, Map<unknown, string>>();
  readonly #logs = new Map<NodeId, Printed>();
  #printed: Printed[] = [];
  #wake = (): void => {};
  /** The wall clock at time zero. */
  #origin = wallClock();
  /** While the processes start, the test's clock is almost frozen: its faults and its limit count from zero. */
  #isStarting = true;
  /** During the start: the requests that clients wait for, and those that nodes have got and not answered. */
  #openSetups = 0;
  #unanswered = 0;
  #startError: unknown;

  constructor(kernel: Kernel, command: Command, watching: Watching) {
    const { scenario } = kernel.setup;
    this.#kernel = kernel;
    this.#command = command;
    this.#watching = watching;
    this.#nodes = programNetwork(scenario.topology, configIn(scenario)).nodes.map(({ id }) => id);
  }

  async run(): Promise<void> {
    const { terminal, signal } = this.#watching;
    while (!this.#isOver) {
      if (signal?.aborted) return;
      if (this.#startError) throw this.#startError;
      const now = wallClock();
      // After this time the clients give up on `init`, which they notice as soon as the clock runs.
      if (now - this.#origin > INIT_TIMEOUT) this.#isStarting = false;
      for (const printed of this.#takePrinted(now)) this.#write(printed);
      this.#advance(now);
      terminal.progress?.(`${(this.#kernel.world.time / SECOND).toFixed(0)} s of real time`);
      await this.#sleep();
    }
    if (this.#kernel.halt) return;
    // Messages still in flight when the clients finish belong to the run, and so does the verdict at quiescence.
    Array.from(slices(this.#kernel, endOfTest(this.#kernel), this.#watching.visit));
  }

  readonly killAll = (): void => {
    for (const node of this.#everStarted) node.kill();
  };

  async ended(): Promise<void> {
    await Promise.all(this.#everStarted.map(({ ended }) => ended));
  }

  /** Once the clients are done, nothing but background work is left. */
  get #isOver(): boolean {
    const { world, halt } = this.#kernel;
    return halt !== null || (world.event > 0 && world.foreground === 0) || endOfTest(this.#kernel).isReached!();
  }

  /** The test's time for a reading of the wall clock. */
  #timeAt(wall: Nanoseconds): Nanoseconds {
    return this.#isStarting ? this.#kernel.world.time : wall - this.#origin;
  }

  #advance(wall: Nanoseconds): void {
    // During the start, messages of clients travel only when all nodes have answered the last ones.
    const ahead = (): Nanoseconds => (this.#isStarting && this.#unanswered <= 0 ? LATENCY_MIN : 0);
    while (this.#step(this.#timeAt(wall) + ahead()));
  }

  /** @returns whether an event was due */
  #step(until: Nanoseconds): boolean {
    const event = this.#isOver ? null : this.#kernel.step(until);
    if (!event) return false;
    this.#watching.visit(event);
    this.#follow(event);
    return true;
  }

  async #sleep(): Promise<void> {
    const next = this.#isStarting ? Infinity : (this.#kernel.nextTime ?? Infinity);
    const wait = Math.min(SLEEP_MAX, next - (wallClock() - this.#origin));
    // Node's timers know only whole milliseconds.
    if (wait < MILLISECOND) return setImmediate();
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, wait / MILLISECOND);
      this.#wake = () => (clearTimeout(timer), resolve());
    });
  }

  #takePrinted(now: Nanoseconds): readonly Printed[] {
    const logs = [...this.#logs.values()].filter(({ at }) => now - at >= LOG_DELAY);
    for (const { node } of logs) this.#logs.delete(node);
    const taken = [...this.#printed, ...logs.map((log) => ({ ...log, at: now }))];
    this.#printed = [];
    return taken;
  }

  #print(node: NodeId, output: NodeOutput): void {
    const at = wallClock();
    this.#watching.log(node, this.#timeAt(at), output.log);
    const earlier = this.#logs.get(node);
    const log = [...(earlier?.log ?? []), ...output.log].slice(-LOG_LINES_KEPT);
    if (output.lines.length === 0 && !output.failure) {
      this.#logs.set(node, { node, at: earlier?.at ?? at, lines: [], log });
      return;
    }
    this.#logs.delete(node);
    this.#printed.push({ ...output, node, at, log });
    this.#wake();
  }

  /** A write gets an instant of its own, so it has the same place among the events when the run is repeated. */
  #write({ node, at, lines, log, failure }: Printed): void {
    const kernel = this.#kernel;
    this.#advance(at);
    let time = Math.max(this.#timeAt(at), kernel.world.time + 1);
    while (this.#step(time)) time = Math.max(time, kernel.world.time + 1);
    if (this.#isOver) return;
    const cut = log.map((line) => line.slice(0, LOG_LINE_MAX));
    const request = { kind: 'write', lines, log: cut, ...(failure && { failure }) };
    const process = kernel.world.processes.findIndex((record) => kernel.world.nodes[record.node]!.spec.id === node);
    scheduleRequest(kernel.world, time, process, request, null, null);
    this.workload.push({ time, node, process: MAELSTROM, request });
    while (this.#step(time));
  }

  /** Applies an event's effects on nodes to their processes. */
  #follow(event: TapeEvent): void {
    const { input, node } = event;
    if (this.#isStarting) this.#followSetup(event);
    if (input.kind === 'intervention' && input.intervention.do.kind === 'crash') {
      this.#running.get(input.intervention.do.node)?.kill();
    }
    if (node === null || !this.#nodes.includes(node)) return;
    if (input.kind === 'start') this.#start(node);
    if (input.kind === 'receive') this.#deliver(node, input.message as Message, event);
    for (const effect of event.effects) {
      if (effect.kind !== 'note') continue;
      if (effect.key === 'maelstrom.pause') this.#running.get(node)?.signal('SIGSTOP');
      if (effect.key === 'maelstrom.resume') this.#running.get(node)?.signal('SIGCONT');
    }
  }

  /** Time begins when the setup is done, or when a node needs the network for its setup. */
  #followSetup({ effects }: TapeEvent): void {
    let begins = false;
    for (const effect of effects) {
      if (effect.kind === 'send') {
        const { src, dest } = effect.message as Message;
        if (isClient(dest)) this.#unanswered--;
        else begins ||= !isClient(src);
      } else if (effect.kind === 'note' && effect.key === 'maelstrom.invoke') this.#openSetups++;
      else if (effect.kind === 'note' && effect.key === 'maelstrom.complete') this.#openSetups--;
    }
    const isDone = this.#openSetups === 0 && this.workload.length > 0;
    if (!begins && !isDone) return;
    this.#isStarting = false;
    this.#origin = wallClock() - this.#kernel.world.time;
  }

  #start(node: NodeId): void {
    const started = new NodeProcess(this.#command, (output) => this.#print(node, output));
    started.started.catch((error: unknown) => (this.#startError = error));
    this.#running.set(node, started);
    this.#everStarted.push(started);
    for (const line of this.#setup.get(node)?.values() ?? []) started.write(line);
  }

  #deliver(node: NodeId, message: Message, { event, time }: TapeEvent): void {
    const line = lineOf(message, event);
    const { type } = message.body;
    if (isClient(message.src) && (type === 'init' || type === 'topology')) {
      this.#setup.set(node, (this.#setup.get(node) ?? new Map<unknown, string>()).set(type, line));
    }
    this.#running.get(node)?.write(line);
    this.#unanswered++;
    this.deliveries.all++;
    if (this.#timeAt(wallClock()) - time > LATE) this.deliveries.late++;
  }
}

/**
 * Runs a test to its end, or until the signal is aborted. No process is left, however that happens.
 * @throws CommandError if the program cannot be started
 */
export async function runInRealTime(kernel: Kernel, command: Command, watching: Watching): Promise<RealRun> {
  const test = new RealTime(kernel, command, watching);
  process.once('exit', test.killAll);
  try {
    await test.run();
  } finally {
    test.killAll();
    process.off('exit', test.killAll);
    await test.ended();
  }
  return { workload: test.workload, late: test.deliveries.late / Math.max(1, test.deliveries.all) };
}
