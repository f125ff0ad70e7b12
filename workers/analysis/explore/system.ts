/** The explored system: its processes, their possible inputs, and the outcomes. */
import { protocolsOf } from '../../core/kernel/protocols.ts';
import type { WorldView } from '../../core/model/invariant.ts';
import type { Json } from '../../core/util/json.ts';
import type { AnyProtocol, Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { defaultsOf } from '../../core/model/setting.ts';
import { emptyTable } from '../../core/util/table.ts';
import type { LinkSpec, NodeId } from '../../core/model/topology.ts';
import { Catalogue, type Figure, type Pending } from './catalogue.ts';
import type { Step } from './explore.ts';
import { ExploringSelf, type Fixed } from './self.ts';

/** A handler's new state and sent messages, as catalogue numbers, and the keys of its notes. */
export type Outcome = {
  readonly figure: number;
  readonly sent: readonly number[];
  readonly notes: readonly string[];
  /** The random values that lead to this outcome, where others lead to another. */
  readonly draws?: readonly number[];
};

/** Combinations of random values that one handler is tried with. */
export const COMBINATIONS_MAX = 1024;

export type Member = {
  readonly node: NodeId;
  readonly name: string;
  readonly protocol: AnyProtocol;
  readonly config: Json;
  readonly self: ExploringSelf;
};

export class System {
  readonly members: readonly Member[];
  readonly figures = new Catalogue<Figure>();
  readonly pending = new Catalogue<Pending>();
  /** Cached outcomes, by process state and input. */
  readonly #known: Map<number | string, readonly Outcome[]>[] = [];
  readonly #processesOn = new Map<NodeId, readonly number[]>();
  readonly nodes: readonly NodeId[];
  readonly links: readonly LinkSpec[];

  constructor(scenario: Scenario, registry: Registry) {
    const bugs = new Set(scenario.bugs);
    const nodes = scenario.topology.nodes.map(({ id }) => id);
    this.nodes = nodes;
    this.links = scenario.topology.links;
    const entries = new Map(protocolsOf(scenario, registry).map((entry) => [entry.protocol.name, entry]));
    const runs = scenario.processes.flatMap((spec) =>
      nodes.filter((node) => spec.nodes === 'all' || spec.nodes.includes(node)).map((node) => ({ spec, node })),
    );
    this.members = runs.map(({ spec, node }) => {
      const { protocol, settings } = entries.get(spec.protocol)!;
      const config: Json = { ...defaultsOf(settings, spec.config), ...spec.config };
      const peers = runs.filter((other) => other.spec.protocol === spec.protocol).map((other) => other.node);
      return {
        node,
        name: spec.protocol,
        protocol,
        config,
        self: new ExploringSelf(node, config, peers, scenario.topology, bugs),
      };
    });
    for (const [process, { node }] of this.members.entries()) {
      this.#processesOn.set(node, [...(this.#processesOn.get(node) ?? []), process]);
    }
  }

  processOf(node: NodeId, name: string): number {
    for (const process of this.#processesOn.get(node) ?? []) if (this.members[process]!.name === name) return process;
    return -1;
  }

  /** The inputs used by handlers so far that exploration cannot enumerate in full. */
  get fixed(): readonly Fixed[] {
    return [...new Set(this.members.flatMap(({ self }) => [...self.fixed]))].sort();
  }

  /** Starts a process, for the first time or from its disk. */
  start(process: number, disk: Json | undefined, reason: 'boot' | 'restart'): readonly Outcome[] {
    const { protocol, config, self } = this.members[process]!;
    return this.#withEveryDraw(process, [], disk, () => protocol.start(self, config, disk, reason));
  }

  /**
   * Delivers a pending message, or fires a timer. Handlers are pure, so each pair of state and input is run once.
   * @param input the number of the pending message, or the name of a timer
   * @returns no outcome if nothing changes, since the message might as well still be pending
   */
  happen(figure: number, input: number | string): readonly Outcome[] {
    const known = (this.#known[figure] ??= new Map());
    let outcomes = known.get(input);
    if (outcomes === undefined) known.set(input, (outcomes = this.#outcomesOf(figure, input)));
    return outcomes;
  }

  #outcomesOf(figure: number, input: number | string): readonly Outcome[] {
    const { process, state, disk, timers } = this.figures.at(figure);
    if (state === null) return [];
    const member = this.members[process]!;
    const outcomes = this.#withEveryDraw(process, timers, disk, () => this.#handle(member, state, input) ?? state);
    // If another random draw has an effect, a draw without one still consumes the input.
    const isIdle = outcomes.length === 1 && outcomes[0]!.figure === figure && outcomes[0]!.sent.length === 0;
    return isIdle ? [] : outcomes;
  }

  /** The different outcomes of a handler, over the combinations of its random values. */
  #withEveryDraw(process: number, timers: readonly string[], disk: Json | undefined, handle: () => Json): Outcome[] {
    const { self } = this.members[process]!;
    const outcomes = new Map<string, Outcome>();
    for (let [given, tried]: [number[], number] = [[], 1]; ; tried++) {
      self.begin(timers, disk, given);
      const outcome = this.#collect(process, handle());
      if (self.draws.length === 0) return [outcome];
      const [key, draws] = [[outcome.figure, ...outcome.sent].join(), self.draws.map(({ value }) => value)];
      if (!outcomes.has(key)) outcomes.set(key, { ...outcome, draws });
      const open = self.draws.findLastIndex(({ next }) => next !== null);
      if (open >= 0 && tried === COMBINATIONS_MAX) self.fixed.add('random');
      if (open < 0 || tried === COMBINATIONS_MAX) break;
      given = [...draws.slice(0, open), self.draws[open]!.next!];
    }
    const found = [...outcomes.values()];
    return found.length > 1 ? found : found.map(({ figure, sent, notes }) => ({ figure, sent, notes }));
  }

  #handle({ protocol, self }: Member, state: Json, input: number | string): Json | undefined {
    if (typeof input === 'string') {
      self.clearTimer(input);
      return protocol.expire?.(self, state, input);
    }
    const pending = this.pending.at(input);
    return pending.kind === 'request'
      ? protocol.request?.(self, state, pending.request)
      : protocol.receive(self, state, pending.from, pending.message, null);
  }

  /** The process's new state and sent messages. */
  #collect(process: number, whole: Json): Outcome {
    const { protocol, self, name } = this.members[process]!;
    const state = protocol.withoutDrawing?.(whole) ?? whole;
    const figure = this.figures.numberOf({ process, state, disk: self.disk, timers: [...self.timers].sort() });
    const sent = self.sent.flatMap(({ to, message }) => {
      const receiver = this.processOf(to, name);
      return receiver < 0
        ? []
        : [this.pending.numberOf({ kind: 'receive', process: receiver, from: self.id, message })];
    });
    return { figure, sent, notes: self.notes };
  }

  /** The step that receives, loses or duplicates a pending message. */
  stepOf(pending: number, kind: 'receive' | 'lose' | 'duplicate'): Step {
    const input = this.pending.at(pending);
    const { node, name } = this.members[input.process]!;
    if (input.kind === 'request') return { kind: 'request', process: name, node, request: input.request };
    return { kind, process: name, from: input.from, to: node, message: input.message };
  }

  /** The world as a check may see it. One view serves all states: `figureOf` reads the current one. */
  worldView(figureOf: (process: number) => number): WorldView {
    const { members } = this;
    const processOf = (node: NodeId, name: string): number => this.processOf(node, name);
    const stateOf = (process: number): Json | undefined =>
      process < 0 ? undefined : (this.figures.at(figureOf(process)).state ?? undefined);
    return {
      time: 0,
      nodes: this.nodes,
      links: this.links,
      traffic: [],
      isUp: (node) => members.some((member, process) => member.node === node && stateOf(process) !== undefined),
      isPaused: () => false,
      ownTime: (_node, time) => time,
      isLinkUsable: () => true,
      event: 0,
      disk: () => undefined,
      messages: () => [],
      state: (node, name) => stateOf(processOf(node, name)),
      config: (node, name) => members[processOf(node, name)]?.config,
      routes: () => emptyTable(),
    };
  }
}
