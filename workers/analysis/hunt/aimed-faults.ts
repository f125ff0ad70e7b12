/**
 * Faults that are aimed by the run. Many bugs need a fault within a millisecond of one kind of step, and often the same
 * fault several times, which random times almost never give. So a run draws a few rules, such as "a node that writes to
 * its disk crashes, and is back at once", and follows them whenever such a step happens.
 *
 * No rule knows a protocol: steps are told apart by their shape, and times are multiples of the run's own timers.
 */
import type { World } from '../../core/kernel/world.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import type { FaultKind } from '../../core/model/fault.ts';
import type { Cut } from '../../core/model/intervention.ts';
import { MICROSECOND, MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { LinkSpec, NodeId } from '../../core/model/topology.ts';
import { Dice, isolation, pause, type FaultAction, type Pair } from './faults.ts';
import { nextTimerOf, roleAfter, type Send, type Shape } from './steps.ts';

/** The classes of steps at which a rule can act, besides the steps of one shape. */
const classes = {
  write: ({ writes }) => writes,
  promise: ({ writes, sends }) => writes && sends > 0,
  answer: ({ writes, sends }) => writes && sends === 1,
  timeout: ({ isTimeout, sends }) => isTimeout && sends > 1,
  send: ({ sends }) => sends > 0,
  role: (_shape, changesRole) => changesRole,
} satisfies { readonly [name: string]: (shape: Shape, changesRole: boolean) => boolean };

/** A rule at the moment at which it acts. */
type Aim = {
  readonly world: World;
  readonly process: string;
  readonly node: NodeId;
  readonly time: Nanoseconds;
  readonly links: readonly LinkSpec[];
  /** The packets that the step has put on those links, and one of them. */
  readonly sends: readonly Send[];
  readonly one: Send | undefined;
  /** How long the fault lasts. */
  readonly length: Nanoseconds;
  /** The longest of the run's timers. */
  readonly longest: Nanoseconds;
  /** A fraction for each of the packets. */
  readonly fraction: (packet: number) => number;
};

const lasting = ([breaks, mends]: Pair, length: Nanoseconds, after = 0): FaultAction[] => [
  { do: breaks, after, mend: { after: length, do: mends } },
];

const crash = (node: NodeId, disk: 'kept' | 'synced' | 'lost'): Pair => [
  { kind: 'crash', node, disk },
  { kind: 'restart', node },
];

function cutting(cuts: readonly Cut[], length: Nanoseconds): FaultAction[] {
  const links = cuts.map(({ link }) => link);
  return cuts.length === 0
    ? []
    : lasting(
        [
          { kind: 'partition', cuts },
          { kind: 'heal', links },
        ],
        length,
      );
}

/** One direction of each of the node's links. */
function oneWay({ node, links, length }: Aim, isOutward: boolean): FaultAction[] {
  const own = links.filter(({ ends }) => ends.includes(node));
  return cutting(
    own.map(({ id, ends }) => ({ link: id, from: ends.find((end) => (end === node) === isOutward)! })),
    length,
  );
}

/** The time until the step's packets have left the node, or have arrived. */
function until(moment: 'transmitEnd' | 'arrive', { sends, time }: Aim): Nanoseconds {
  return 1 + Math.max(0, ...sends.map(({ flight }) => flight![moment] - time));
}

const delayed = ({ packet }: Send, by: Nanoseconds): FaultAction => ({ do: { kind: 'delay', packet, by } });
const lost = ({ packet }: Send): FaultAction => ({ do: { kind: 'drop', packet } });
const copied = ({ packet }: Send): FaultAction => ({ do: { kind: 'duplicate', packet } });

/** The step's packets arrive when the first of their receivers has just timed out, so two nodes act at once. */
function race({ world, process, time, sends, fraction }: Aim): FaultAction[] {
  const due = Math.min(...sends.map(({ to }) => nextTimerOf(world, to, process)));
  if (due === Infinity) return [];
  return sends.map((send, at) =>
    delayed(send, 1 + due - time + Math.floor(fraction(at) * (send.flight!.arrive - time))),
  );
}

/** An old message is the last that its receiver hears of the node, so no newer one mends what the old one breaks. */
function lastWord({ node, links, time, one, length, longest }: Aim): FaultAction[] {
  if (!one) return [];
  return [
    delayed(one, length),
    ...lasting(isolation(node, links), 4 * longest, 1 + one.flight!.arrive + length - time),
  ];
}

/** Half of the packets are lost, so a majority is a bare one, and each time another. The rest is somewhat late. */
function halve({ sends, length, fraction }: Aim): FaultAction[] {
  const ranked = sends.map((send, at) => ({ send, rank: fraction(at) })).sort((a, b) => a.rank - b.rank);
  return ranked.map(({ send, rank }, at) =>
    at < sends.length >> 1 ? lost(send) : delayed(send, Math.ceil((length * (1 - rank)) / 4)),
  );
}

type Action = {
  readonly kinds: readonly FaultKind[];
  readonly weight: number;
  readonly act: (aim: Aim) => readonly FaultAction[];
};

/** What a rule may do, each with the kinds of fault that must be on for it. */
const actions = {
  // The node has said what it had to say, and is back before anybody misses it.
  bounce: {
    kinds: ['crash'],
    weight: 2,
    act: (aim) => lasting(crash(aim.node, 'synced'), 100 * MICROSECOND, until('transmitEnd', aim)),
  },
  crashBeforeSending: { kinds: ['crash'], weight: 3, act: ({ node, length }) => lasting(crash(node, 'kept'), length) },
  crashAfterSending: {
    kinds: ['crash'],
    weight: 1,
    act: (aim) => lasting(crash(aim.node, 'kept'), aim.length, until('transmitEnd', aim)),
  },
  loseDisk: {
    kinds: ['disk-lost'],
    weight: 2,
    act: (aim) => lasting(crash(aim.node, 'lost'), MILLISECOND, until('transmitEnd', aim)),
  },
  pause: { kinds: ['pause'], weight: 2, act: ({ node, length }) => lasting(pause(node), length) },
  isolate: {
    kinds: ['partition'],
    weight: 3,
    act: ({ node, links, length }) => lasting(isolation(node, links), length),
  },
  isolateAfterArrival: {
    kinds: ['partition'],
    weight: 1,
    act: (aim) => lasting(isolation(aim.node, aim.links), aim.length, until('arrive', aim)),
  },
  // The node loses its peers, and keeps whoever has just spoken to it, such as a client.
  cutReceivers: {
    kinds: ['partition'],
    weight: 2,
    act: ({ sends, length }) =>
      cutting(
        [...new Set(sends.map(({ flight }) => flight!.link))].map((link) => ({ link })),
        length,
      ),
  },
  cutOne: {
    kinds: ['cut'],
    weight: 3,
    act: ({ one, length }) => cutting(one ? [{ link: one.flight!.link }] : [], length),
  },
  mute: { kinds: ['one-way'], weight: 1, act: (aim) => oneWay(aim, true) },
  deafen: { kinds: ['one-way'], weight: 1, act: (aim) => oneWay(aim, false) },
  lose: { kinds: ['loss'], weight: 2, act: ({ one }) => (one ? [lost(one)] : []) },
  halve: { kinds: ['loss', 'delay'], weight: 1, act: halve },
  // As a change of priority in PCT (Burckhardt and others, ASPLOS 2010): all else overtakes what this step has sent.
  delayAll: { kinds: ['delay'], weight: 2, act: ({ sends, length }) => sends.map((send) => delayed(send, length)) },
  scatter: {
    kinds: ['delay'],
    weight: 1,
    act: ({ sends, length, fraction }) =>
      sends.flatMap((send, at) =>
        fraction(at) < 0.5 ? [] : delayed(send, Math.ceil(length * (2 * fraction(at) - 1))),
      ),
  },
  race: { kinds: ['delay'], weight: 2, act: race },
  delayOne: { kinds: ['delay'], weight: 2, act: ({ one, length }) => (one ? [delayed(one, length)] : []) },
  delayLong: { kinds: ['stale'], weight: 1, act: ({ one, length }) => (one ? [delayed(one, 4 * length)] : []) },
  lastWord: { kinds: ['stale', 'partition'], weight: 2, act: lastWord },
  copy: { kinds: ['duplicate'], weight: 1, act: ({ one }) => (one ? [copied(one)] : []) },
  copyLate: {
    kinds: ['duplicate'],
    weight: 3,
    act: ({ one, length }) => (one ? [copied(one), delayed(one, length)] : []),
  },
} satisfies { readonly [name: string]: Action };

type ActionName = keyof typeof actions;

export type Rule = {
  /** Keys the rule's draws. */
  readonly number: number;
  /** A class of steps, or one shape. */
  readonly trigger: keyof typeof classes | Shape;
  readonly action: ActionName;
  readonly chance: number;
  /** A fault's length, and the rest before the rule acts again, as multiples of a timer. */
  readonly length: number;
  readonly rest: number;
  /** Each fault lasts until the rule's next one, so one node is missing all the time and the others can go on. */
  readonly moves: boolean;
  /** How often the rule acts at most on steps of one shape, so frequent steps do not use it up before a rare one comes. */
  readonly most: number;
};

/** `from` is the share of the time for faults that passes before the rules apply; `luck` keys what they leave to chance. */
export type Plan = { readonly rules: readonly Rule[]; readonly from: number; readonly luck: number };

/** The numbers of rules lie beyond those of random faults. */
const FIRST_RULE = 1000;
const NUMBERS_A_RUN = 16;

const repeated = <Item>(item: Item, times: number): Item[] => Array.from({ length: times }, () => item);

/** A step that writes and sends makes a promise, and one that sends to several leads the others. */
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
    rest: dice.pick(5, [0, 0, 0, 1]),
    moves: dice.fraction(6) < 0.5,
    most: dice.pick(7, [4, 16, 64]),
  };
}

/**
 * The rules of one of a seed's aimed runs. They are few, so each run has only some kinds of fault (swarm testing).
 * @param shapes those that the seed's earlier runs have had
 * @returns null where there is nothing to aim
 */
export function drawPlan(
  seed: number,
  run: number,
  allowed: readonly FaultKind[],
  shapes: readonly Shape[],
): Plan | null {
  const names = (Object.keys(actions) as ActionName[]).flatMap((name) =>
    repeated(name, actions[name].kinds.every((kind) => allowed.includes(kind)) ? actions[name].weight : 0),
  );
  if (names.length === 0 || shapes.length === 0) return null;
  const first = FIRST_RULE + run * NUMBERS_A_RUN;
  const whole = new Dice(seed, first);
  const count = whole.pick(0, [1, 1, 2, 2, 3]);
  const rules = Array.from({ length: count }, (_rule, at) => drawRule(seed, first + 1 + at, shapes, names));
  for (const [at, { action, share, triggers }] of companions.entries()) {
    if (!names.includes(action) || whole.fraction(10 + at) >= share) continue;
    const rule = drawRule(seed, first + NUMBERS_A_RUN - 1 - at, shapes, [action]);
    rules.push({
      ...rule,
      trigger: whole.pick(20 + at, triggers),
      chance: whole.pick(30 + at, [1, 1, 0.5]),
      rest: 0,
      most: 32,
    });
  }
  // A rule that cuts or crashes may hide what the companions would show by themselves.
  const kept = rules.length > count && whole.fraction(3) < 0.2 ? rules.slice(count) : rules;
  return { rules: kept, from: whole.fraction(1) < 0.7 ? 0 : whole.fraction(2) / 2, luck: 0 };
}

/** The interventions of one fault. It ends the last fault of the rule `moves`, if there is such a rule. */
export type AimedFault = { readonly actions: readonly FaultAction[]; readonly moves: Rule | null };

/** A fault that moves is repaired after so many of the longest timer, if it has not moved by then. */
const MOVING_LENGTH = 8;
/** The draws of one occasion of a rule; the first ones of a rule are its own. */
const DRAWS = 16;
const OCCASIONS_A_LUCK = 100_000;

type Progress = {
  readonly rule: Rule;
  readonly dice: Dice;
  readonly acted: Map<Shape, number>;
  occasions: number;
  restsUntil: Nanoseconds;
};

/** Follows a plan through one run. */
export class Aimer {
  readonly #luck: number;
  readonly #links: readonly LinkSpec[];
  readonly #exposed: ReadonlySet<string>;
  readonly #calm: Nanoseconds;
  readonly #progress: readonly Progress[];
  readonly #watchesRoles: boolean;
  readonly #roles = new Map<string, string>();
  /** The length of each timer when it was last set; and a few round trips, for a run without timers. */
  readonly #timers = new Map<string, Nanoseconds>();

  /** @param calm when all faults are over */
  constructor(seed: number, { rules, from, luck }: Plan, links: readonly LinkSpec[], calm: Nanoseconds) {
    this.#luck = luck;
    this.#links = links;
    this.#exposed = new Set(links.map(({ id }) => id));
    this.#calm = calm;
    this.#progress = rules.map((rule) => ({
      rule,
      dice: new Dice(seed, rule.number),
      occasions: 0,
      acted: new Map(),
      restsUntil: from * calm,
    }));
    this.#watchesRoles = rules.some(({ trigger }) => trigger === 'role');
    this.#timers.set(
      '',
      4 * links.reduce((most, { directions }) => Math.max(most, directions[0].latency), MILLISECOND),
    );
  }

  /** The faults that follow a step of a process. */
  aim(world: World, event: TapeEvent, shape: Shape): readonly AimedFault[] {
    this.#noteTimers(event);
    const changesRole = this.#watchesRoles && this.#changesRole(world, event);
    const faults: AimedFault[] = [];
    for (const progress of this.#progress) {
      const { trigger, most } = progress.rule;
      const acted = progress.acted.get(shape) ?? 0;
      if (acted >= most || event.time < progress.restsUntil) continue;
      const applies = typeof trigger === 'string' ? classes[trigger](shape, changesRole) : trigger.name === shape.name;
      const fault = applies && this.#act(progress, world, event);
      if (!fault) continue;
      progress.acted.set(shape, acted + 1);
      faults.push(fault);
    }
    return faults;
  }

  #act(progress: Progress, world: World, { node, process, time, effects }: TapeEvent): AimedFault | null {
    const { rule, dice } = progress;
    const slot = DRAWS * (1 + this.#luck * OCCASIONS_A_LUCK + progress.occasions++);
    if (dice.fraction(slot) >= rule.chance) return null;
    const sends = effects.filter(
      (effect): effect is Send => effect.kind === 'send' && this.#exposed.has(effect.flight?.link ?? ''),
    );
    // One of the run's timers, mostly a long one.
    const timers = [...this.#timers.values()].sort((a, b) => a - b);
    const [timer, longest] = [timers[Math.floor(Math.sqrt(dice.fraction(slot + 1)) * timers.length)]!, timers.at(-1)!];
    const length = Math.ceil(timer * rule.length * (0.5 + dice.fraction(slot + 2)));
    const one = sends.length > 0 ? dice.pick(slot + 3, sends) : undefined;
    const aim: Aim = {
      world,
      process: process!,
      node: node!,
      time,
      links: this.#links,
      sends,
      one,
      length,
      longest,
      fraction: (at) => dice.fraction(slot + 4 + (at % (DRAWS - 4))),
    };
    const made: readonly FaultAction[] = actions[rule.action].act(aim);
    const [first] = made;
    if (!first) return null;
    progress.restsUntil = time + rule.rest * timer;
    if (!rule.moves || first.mend?.after !== length) return { actions: made, moves: null };
    return { actions: [{ ...first, mend: { ...first.mend, after: MOVING_LENGTH * longest } }], moves: rule };
  }

  #noteTimers({ effects, time, process }: TapeEvent): void {
    for (const effect of effects) {
      if (effect.kind !== 'timer' || effect.at === null || effect.at <= time || effect.at - time >= this.#calm) {
        continue;
      }
      // Timers whose names differ only by a number, such as one for each request, count as one.
      this.#timers.set(`${process} ${effect.timer.replace(/\d+/g, '')}`, effect.at - time);
    }
  }

  #changesRole(world: World, event: TapeEvent): boolean {
    const key = `${event.node} ${event.process}`;
    const [before, role] = [this.#roles.get(key), roleAfter(world, event)];
    this.#roles.set(key, role);
    return before !== undefined && role !== before;
  }
}
