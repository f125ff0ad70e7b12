/**
 * Faults triggered by steps of the run. Many bugs need a fault within a millisecond of one kind of step, which random
 * times almost never give. So a run draws a few rules, such as "a node that writes to its disk crashes, and is back at
 * once", and follows them when such a step happens.
 *
 * No rule knows a protocol: steps are told apart by their shape, and times are multiples of the run's own timers.
 */
import type { World } from '../../core/kernel/world.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import type { FaultKind } from '../../core/model/fault.ts';
import type { Send } from '../../core/model/presentation/tracer.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { LinkSpec } from '../../core/model/topology.ts';
import { actions, type ActionName } from './aimed-actions.ts';
import { Dice, type FaultAction } from './faults.ts';
import type { Hunt } from './faulty-run.ts';
import { roleAfter, type Shape } from './steps.ts';

/** The classes of steps at which a rule can act, besides the steps of one shape. */
const classes = {
  write: ({ writes }) => writes,
  promise: ({ writes, sends }) => writes && sends > 0,
  answer: ({ writes, sends }) => writes && sends === 1,
  timeout: ({ isTimeout, sends }) => isTimeout && sends > 1,
  send: ({ sends }) => sends > 0,
  role: (_shape, changesRole) => changesRole,
} satisfies { readonly [name: string]: (shape: Shape, changesRole: boolean) => boolean };

export type Rule = {
  /** The key of the rule's random draws. */
  readonly number: number;
  /** A class of steps, or one shape. */
  readonly trigger: keyof typeof classes | Shape;
  readonly action: ActionName;
  readonly chance: number;
  /** A fault's length, as a multiple of a timer. */
  readonly length: number;
  /** How often the rule acts at most on steps of one shape, so frequent steps do not use up a run's faults. */
  readonly most: number;
};

const repeated = <Item>(item: Item, times: number): Item[] => Array.from({ length: times }, () => item);

/** A step that writes and sends usually makes a promise, and one that sends to several peers is a leader's. */
function weightOf({ writes, sends, isOfWorkload }: Shape): number {
  if (sends === 0 || isOfWorkload) return writes || sends > 0 ? 1 : 0;
  return (writes ? 4 : 2) * (sends > 1 ? 2 : 1);
}

/**
 * Faults that hinder no other, and mostly show a bug only together with one: a forgotten write, a message that counts
 * twice, two nodes that act at once, majorities that hardly overlap. Each is added to a share of the runs.
 */
const companions: readonly {
  readonly action: ActionName;
  readonly share: number;
  readonly triggers: readonly (keyof typeof classes)[];
}[] = [
  { action: 'bounce', share: 0.35, triggers: ['answer', 'answer', 'promise', 'send'] },
  { action: 'copy', share: 0.3, triggers: ['answer', 'answer', 'send'] },
  { action: 'race', share: 0.45, triggers: ['timeout', 'timeout', 'send'] },
  { action: 'scatter', share: 0.25, triggers: ['promise', 'send'] },
  { action: 'halve', share: 0.3, triggers: ['send'] },
];

function drawRule(seed: number, number: number, shapes: readonly Shape[], names: readonly ActionName[]): Rule {
  const dice = new Dice(seed, number);
  const general = Object.keys(classes) as (keyof typeof classes)[];
  const possible = general.filter((name) => shapes.some((shape) => classes[name](shape, true)));
  const weighted = shapes.flatMap((shape) => repeated(shape, weightOf(shape)));
  return {
    number,
    trigger: weighted.length > 0 && dice.fraction(0) < 0.7 ? dice.pick(1, weighted) : dice.pick(1, possible),
    action: dice.pick(2, names),
    chance: dice.pick(3, [1, 1, 0.5, 0.5, 0.2]),
    length: dice.pick(4, [0.25, 0.5, 1, 1, 2, 2, 4]),
    most: dice.pick(5, [1, 1, 2, 4]),
  };
}

/** The actions that these kinds of fault allow, each as often as its weight says. */
function allowedActions(allowed: readonly FaultKind[]): readonly ActionName[] {
  return (Object.keys(actions) as ActionName[]).flatMap((name) =>
    repeated(name, actions[name].kinds.every((kind) => allowed.includes(kind)) ? actions[name].weight : 0),
  );
}

/** The events that a hunt may spend on aimed faults in each seed; none where no kind of its faults can be aimed. */
export function aimedEvents({ effort = 0, faults }: Pick<Hunt, 'effort' | 'faults'>): number {
  return allowedActions(faults).length > 0 ? 1000 * effort : 0;
}

/** A run's draws are keyed by this many numbers: one for the run, and one for each rule. */
export const NUMBERS_A_RUN = 16;

/** The inputs from which a run's rules are drawn. */
export type Material = {
  readonly allowed: readonly FaultKind[];
  /** The shapes that the seed's runs have had. */
  readonly shapes: readonly Shape[];
  /** The shape at which the first rule acts for certain. */
  readonly first: Shape | undefined;
  /** Up to six rules that have led to a failure before. */
  readonly known: readonly Rule[];
};

/** @param first the key of the run's random draws; the rules take the next numbers */
export function drawRules(seed: number, first: number, material: Material): readonly Rule[] {
  const dice = new Dice(seed, first);
  const rules = drawNewRules(seed, first, material).map((rule, at) =>
    at === 0 && material.first ? { ...rule, trigger: material.first, chance: 1 } : rule,
  );
  if (material.known.length === 0 || dice.fraction(4) >= 0.6) return rules;
  const known = material.known
    .filter((_rule, at) => dice.fraction(40 + at) < 0.6)
    .map((rule, at) => ({ ...rule, number: first + NUMBERS_A_RUN - 1 - at, chance: dice.pick(50 + at, [1, 1, 0.5]) }));
  return [...rules.slice(0, dice.below(5, 3)), ...known];
}

/** Faults that decide which node takes over. Each takes a few timeouts, and further faults would mostly undo it. */
const TAKEOVERS: readonly ActionName[] = ['timeOutFirst', 'isolateAlike'];

/** The only rule of a run in which the node of a step takes over, or loses to others; undefined if such faults are off. */
export function drawTakeover(
  seed: number,
  first: number,
  allowed: readonly FaultKind[],
  shape: Shape,
): Rule | undefined {
  const action = new Dice(seed, first).pick(6, TAKEOVERS);
  if (!allowedActions(allowed).includes(action)) return undefined;
  return { number: first + 1, trigger: shape, action, chance: 1, length: 4, most: 1 };
}

/** The rules are few, so each run has only some kinds of fault (swarm testing). */
function drawNewRules(seed: number, first: number, { allowed, shapes }: Material): readonly Rule[] {
  const names = allowedActions(allowed);
  const whole = new Dice(seed, first);
  const count = whole.pick(0, [1, 1, 2, 2, 3]);
  const rules = Array.from({ length: count }, (_rule, at) => drawRule(seed, first + 1 + at, shapes, names));
  for (const [at, { action, share, triggers }] of companions.entries()) {
    if (!names.includes(action) || whole.fraction(10 + at) >= share) continue;
    const rule = drawRule(seed, first + 1 + count + at, shapes, [action]);
    rules.push({
      ...rule,
      trigger: whole.pick(20 + at, triggers),
      chance: whole.pick(30 + at, [1, 1, 0.5]),
    });
  }
  // A rule that cuts or crashes may hide what the companions would show by themselves.
  return rules.length > count && whole.fraction(3) < 0.2 ? rules.slice(count) : rules;
}

/** The interventions of one fault, and a rule that would cause it again. */
export type AimedFault = { readonly actions: readonly FaultAction[]; readonly rule: Rule };

/** Random draws per firing of a rule; the first block belongs to the rule itself. */
const DRAWS = 16;

/** Applies rules during one run. */
export class Aimer {
  readonly #rules: readonly { readonly rule: Rule; readonly dice: Dice; readonly acted: Map<Shape, number> }[];
  readonly #links: readonly LinkSpec[];
  readonly #exposed: ReadonlySet<string>;
  readonly #timers: readonly Nanoseconds[];
  readonly #roles = new Map<string, string>();
  #occasions = 0;

  /** @param timers their lengths, in ascending order */
  constructor(seed: number, rules: readonly Rule[], links: readonly LinkSpec[], timers: readonly Nanoseconds[]) {
    this.#rules = rules.map((rule) => ({ rule, dice: new Dice(seed, rule.number), acted: new Map() }));
    this.#links = links;
    this.#exposed = new Set(links.map(({ id }) => id));
    this.#timers = timers;
  }

  /** The faults that follow a step of a process, each as its interventions. */
  aim(world: World, event: TapeEvent, shape: Shape): readonly AimedFault[] {
    const changesRole = this.#rules.some(({ rule }) => rule.trigger === 'role') && this.#changesRole(world, event);
    return this.#rules.flatMap(({ rule, dice, acted }) => {
      const { trigger, most } = rule;
      const applies = typeof trigger === 'string' ? classes[trigger](shape, changesRole) : trigger.name === shape.name;
      const count = acted.get(shape) ?? 0;
      const fault = applies && count < most ? this.#act(rule, dice, world, event) : [];
      if (fault.length === 0) return [];
      acted.set(shape, count + 1);
      return { actions: fault, rule: { ...rule, trigger: shape, most: 1 } };
    });
  }

  #act(rule: Rule, dice: Dice, world: World, { node, process, time, effects }: TapeEvent): readonly FaultAction[] {
    const slot = DRAWS * ++this.#occasions;
    if (dice.fraction(slot) >= rule.chance) return [];
    const sends = effects.filter(
      (effect): effect is Send => effect.kind === 'send' && this.#exposed.has(effect.flight?.link ?? ''),
    );
    // One of the run's timers, mostly a long one.
    const timer = this.#timers[Math.floor(Math.sqrt(dice.fraction(slot + 1)) * this.#timers.length)]!;
    return actions[rule.action].act({
      world,
      process: process!,
      node: node!,
      time,
      links: this.#links,
      sends,
      one: sends.length > 0 ? dice.pick(slot + 3, sends) : undefined,
      length: Math.ceil(timer * rule.length * (0.5 + dice.fraction(slot + 2))),
      longest: this.#timers.at(-1)!,
      fraction: (at) => dice.fraction(slot + 4 + (at % (DRAWS - 4))),
    });
  }

  #changesRole(world: World, event: TapeEvent): boolean {
    const key = `${event.node} ${event.process}`;
    const [before, role] = [this.#roles.get(key), roleAfter(world, event)];
    this.#roles.set(key, role);
    return before !== undefined && role !== before;
  }
}
