/**
 * Random faults. Swarm testing (Groce, Zhang, Eide, Chen, Regehr: "Swarm Testing", ISSTA 2012): each seed also draws
 * which kinds of fault are on and how many there are, because one kind of fault can hide a bug that another would show.
 *
 * Every draw is keyed by (seed, fault, purpose), and no draw of a run has such a key: faults change no other draw.
 */
import { drawFraction, nameWords, seedKey, type DrawWords } from '../../core/kernel/draws.ts';
import type { World } from '../../core/kernel/world.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import { faultKinds, type FaultKind } from '../../core/model/fault.ts';
import type { Cut, Intervention } from '../../core/model/intervention.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { LinkSpec, NodeId } from '../../core/model/topology.ts';
import { staleMessage } from './stale-messages.ts';

/** Kinds of fault that need no link. */
const ofNodes: readonly FaultKind[] = ['crash', 'skew', 'disk-lost', 'pause'];

/** An intervention, made at once or `after` some time, and the repair that follows it. */
export type FaultAction = {
  readonly do: Intervention;
  readonly after?: Nanoseconds;
  readonly mend?: { readonly after: Nanoseconds; readonly do: Intervention };
};

/** The context in which a fault is chosen: the world and the last event; null if only time has passed. */
export type FaultContext = { readonly world: World; readonly event: TapeEvent | null };

/** One scheduled step of a fault. */
export type FaultStep = {
  /** Not before this time. */
  readonly time: Nanoseconds;
  /** Chooses the intervention for the present state; null: not yet, ask again after the next event. */
  readonly choose: (moment: FaultContext) => FaultAction | null;
};

/** The steps of one fault. */
export type Fault = { readonly kind: FaultKind; readonly steps: readonly FaultStep[] };

/** After this fraction of the horizon all faults are repaired, so that liveness can be checked. */
const RESTLESS = 0.6;

/** The last moment of a fault. */
export function calmAfter(horizon: Nanoseconds): Nanoseconds {
  return Math.floor(horizon * RESTLESS);
}

/** The horizon whose faults end at this time at the latest. */
export function horizonWithCalm(calm: Nanoseconds): Nanoseconds {
  return Math.floor(calm / RESTLESS);
}

/** Faults of one seed: 1 to 2^(EXPONENTS). */
const COUNT_EXPONENTS = 5;

/**
 * The shortest fault, as a fraction of the horizon; it may last up to 2^(DOUBLINGS) times as long, and mostly short and
 * long are equally likely.
 */
const SHORTEST = 1 / 4096;
const DOUBLINGS = 10;

/** The shortest fault that has several steps, as a fraction of the horizon. */
const STORY = 1 / 16;

/** Maximum clock error: the offset, and the drift (parts per million; a quartz is within 100). */
const OFFSET_MAX = 500 * MILLISECOND;
const DRIFTS = [-100_000, -1_000, 1_000, 100_000];

/** The most packets that one fault of kind `delay` or `duplicate` affects. */
const PACKETS_MAX = 6;

/** The purposes of random draws; distinct from those in `draws.ts`. */
const Slot = {
  on: 0,
  count: 1,
  kind: 2,
  begin: 3,
  close: 4,
  doublings: 5,
  length: 6,
  target: 7,
  way: 8,
  strength: 9,
  aim: 10,
  passed: 11,
  side: 1_000,
  packet: 2_000,
  hold: 3_000,
} as const;
const PURPOSE = 0x10000;
const WHOSE = nameWords('hunt');

/** The draws of one fault (or, with number −1, of the seed as a whole). */
export class Dice {
  readonly #key: DrawWords;
  readonly #fault: number;

  constructor(seed: number, fault: number) {
    this.#key = seedKey(seed);
    this.#fault = fault;
  }

  fraction(slot: number): number {
    return drawFraction(this.#key, WHOSE, this.#fault, PURPOSE + slot);
  }

  below(slot: number, below: number): number {
    return Math.floor(this.fraction(slot) * below);
  }

  pick<Item>(slot: number, items: readonly Item[]): Item {
    return items[this.below(slot, items.length)]!;
  }
}

/**
 * The faults of one seed, in no defined order of time.
 * @param allowed the kinds that may be on
 */
export function drawFaults(scenario: Scenario, seed: number, allowed: readonly FaultKind[]): Fault[] {
  const whole = new Dice(seed, -1);
  const possible = allowed.filter((kind) => scenario.topology.links.length > 0 || ofNodes.includes(kind));
  const lucky = possible.filter((kind) => whole.fraction(Slot.side + faultKinds.indexOf(kind)) < 0.5);
  const on = lucky.length > 0 || possible.length === 0 ? lucky : [whole.pick(Slot.kind, possible)];
  if (on.length === 0) return [];
  const count = 1 + whole.below(Slot.count, 2 * (1 << whole.below(Slot.on, COUNT_EXPONENTS)));
  const faults: Fault[] = [];
  let last = 0;
  for (let number = 0; number < count; number++) {
    const dice = new Dice(seed, number);
    const span = spanOf(scenario.horizon, dice, last);
    last = span.begin;
    const kind = dice.pick(Slot.kind, on);
    faults.push({ kind, steps: stepsOf(kind, scenario, dice, span) });
  }
  return faults;
}

type Span = { readonly begin: Nanoseconds; readonly end: Nanoseconds };

/** When a fault begins and ends. Half of them begin close after the one before: many bugs need overlapping faults. */
function spanOf(horizon: Nanoseconds, dice: Dice, last: Nanoseconds): Span {
  const calm = calmAfter(horizon);
  const unit = horizon * SHORTEST;
  const begin =
    dice.fraction(Slot.close) < 0.5
      ? Math.min(calm - 1, Math.floor(last + 16 * unit * dice.fraction(Slot.begin)))
      : dice.below(Slot.begin, calm);
  const length = Math.ceil(unit * (1 << dice.below(Slot.doublings, DOUBLINGS)) * (1 + dice.fraction(Slot.length)));
  return { begin, end: Math.min(calm, begin + length) };
}

function stepsOf(kind: FaultKind, scenario: Scenario, dice: Dice, span: Span): readonly FaultStep[] {
  const { links, nodes } = scenario.topology;
  switch (kind) {
    case 'cut': {
      const { id } = dice.pick(Slot.target, links);
      return [during(span, { kind: 'cut', link: id }, { kind: 'restore', link: id })];
    }
    case 'one-way':
      return split(oneWayCuts(links, dice), span);
    case 'partition':
      if (dice.fraction(Slot.aim) < 0.4) return [aimed(dice, span, (node) => isolation(node, links))];
      return split(partitionCuts(scenario.topology, dice), span);
    case 'crash':
    case 'disk-lost': {
      const disk = kind === 'disk-lost' ? 'lost' : dice.pick(Slot.way, ['kept', 'synced'] as const);
      if (dice.fraction(Slot.aim) < 0.6) return [aimed(dice, span, (node) => crash(node, disk))];
      return [during(span, ...crash(dice.pick(Slot.target, nodes).id, disk))];
    }
    case 'pause':
      if (dice.fraction(Slot.aim) < 0.6) return [aimed(dice, span, pause)];
      return [during(span, ...pause(dice.pick(Slot.target, nodes).id))];
    case 'skew': {
      const { id, clock = { offset: 0, drift: 0 } } = dice.pick(Slot.target, nodes);
      const offset = Math.floor(OFFSET_MAX * (2 * dice.fraction(Slot.way) - 1));
      return [
        during(
          span,
          { kind: 'set-clock', node: id, offset, drift: dice.pick(Slot.strength, DRIFTS) },
          { kind: 'set-clock', node: id, ...clock },
        ),
      ];
    }
    case 'loss': {
      const loss = dice.pick(Slot.strength, [0.1, 0.3, 0.6]);
      return changed('loss', () => loss, links, dice, span);
    }
    case 'slow': {
      const times = dice.pick(Slot.strength, [3, 10, 30]);
      return changed('latency', (latency) => latency * times, links, dice, span);
    }
    case 'delay':
      return packets(dice, span, (packet, number) => ({
        kind: 'delay',
        packet,
        by: Math.ceil((span.end - span.begin) * dice.fraction(Slot.hold + number)),
      }));
    case 'duplicate':
      return packets(dice, span, (packet) => ({ kind: 'duplicate', packet }));
    case 'stale':
      return staleMessage(links, span.begin, Math.max(span.end - span.begin, scenario.horizon * STORY), {
        which: dice.fraction(Slot.packet),
        passed: dice.below(Slot.passed, PASSED_MAX),
        late: dice.fraction(Slot.hold),
      });
  }
}

/** A fault and its repair. */
export type Pair = readonly [breaks: Intervention, mends: Intervention];

function during({ begin, end }: Span, ...[breaks, mends]: Pair): FaultStep {
  const action: FaultAction = { do: breaks, mend: { after: end - begin, do: mends } };
  return { time: begin, choose: () => action };
}

/**
 * Targets a node that has just written to its disk or sent to several others at once. That is when a protocol makes its
 * promises, and a fault at a random node and time rarely hits such a moment.
 */
function aimed(dice: Dice, { begin, end }: Span, action: (node: NodeId) => Pair): FaultStep {
  const promises = dice.pick(Slot.target, [hasWritten, hasSentToSeveral]);
  let passed = dice.below(Slot.passed, PASSED_MAX);
  return {
    time: begin,
    choose({ event }) {
      if (!event || event.node === null || !promises(event) || passed-- > 0) return null;
      const [breaks, mends] = action(event.node);
      return { do: breaks, mend: { after: end - begin, do: mends } };
    },
  };
}

/** How many such moments may be skipped, so that later ones are hit too. */
const PASSED_MAX = 6;

function hasWritten({ effects }: TapeEvent): boolean {
  return effects.some((effect) => effect.kind === 'persist');
}

function hasSentToSeveral({ effects }: TapeEvent): boolean {
  return effects.filter((effect) => effect.kind === 'send').length > 1;
}

export const crash = (node: NodeId, disk: 'kept' | 'synced' | 'lost'): Pair => [
  { kind: 'crash', node, disk },
  { kind: 'restart', node },
];

export const partition = (cuts: readonly Cut[]): Pair => [
  { kind: 'partition', cuts },
  { kind: 'heal', links: cuts.map(({ link }) => link) },
];

export function pause(node: NodeId): Pair {
  return [
    { kind: 'pause', node },
    { kind: 'resume', node },
  ];
}

/** Cuts all links of one node. */
export function isolation(node: NodeId, links: readonly LinkSpec[]): Pair {
  return partition(links.filter(({ ends }) => ends.includes(node)).map(({ id }) => ({ link: id })));
}

/** Cuts one link in one direction, or all outgoing directions of one node. */
function oneWayCuts(links: readonly LinkSpec[], dice: Dice): Cut[] {
  const link = dice.pick(Slot.target, links);
  const from = link.ends[dice.below(Slot.way, 2)]!;
  if (dice.fraction(Slot.side) < 0.5) return [{ link: link.id, from }];
  return links.filter(({ ends }) => ends.includes(from)).map(({ id }) => ({ link: id, from }));
}

/** The links across a partition: one node against the rest, or each node on a random side. */
function partitionCuts({ nodes, links }: Scenario['topology'], dice: Dice): Cut[] {
  const alone = dice.pick(Slot.target, nodes);
  const coin = dice.fraction(Slot.way) < 0.3 ? () => false : (at: number) => dice.fraction(Slot.side + at) < 0.5;
  const here = new Set(nodes.filter((node, at) => node === alone || coin(at)).map(({ id }) => id));
  return links.filter(({ ends }) => here.has(ends[0]) !== here.has(ends[1])).map(({ id }) => ({ link: id }));
}

function split(cuts: readonly Cut[], span: Span): readonly FaultStep[] {
  // If all nodes are on one side, nothing is cut.
  if (cuts.length === 0) return [];
  return [during(span, ...partition(cuts))];
}

/** Changes a parameter of one link or of all links, and later restores the scenario's value. */
function changed(
  parameter: 'loss' | 'latency',
  change: (before: number) => number,
  links: readonly LinkSpec[],
  dice: Dice,
  span: Span,
): readonly FaultStep[] {
  const chosen = dice.fraction(Slot.way) < 0.7 ? [dice.pick(Slot.target, links)] : links;
  return chosen.flatMap(({ id, ends, directions }) => {
    const [there, back] = directions.map((direction) => direction[parameter]);
    const ways = there === back ? [{}] : ends.map((from) => ({ from }));
    return ways.map((way, side) => {
      const before = directions[side]![parameter];
      const set = (value: number): Intervention => ({
        kind: 'set-link',
        link: id,
        ...way,
        set: { [parameter]: value },
      });
      return during(span, set(change(before)), set(before));
    });
  });
}

/** A fault on packets in flight, applied as soon as there are any after the span begins. */
function packets(
  dice: Dice,
  { begin }: Span,
  action: (packet: string, number: number) => Intervention,
): readonly FaultStep[] {
  return Array.from({ length: 1 + dice.below(Slot.strength, PACKETS_MAX) }, (_, number) => ({
    time: begin,
    choose({ world }: FaultContext) {
      const flying = packetsOf(world);
      return flying.length === 0 ? null : { do: action(dice.pick(Slot.packet + number, flying), number) };
    },
  }));
}

/** Packets on links, in the order in which they were sent. */
function packetsOf(world: World): string[] {
  const found: { readonly sequence: number; readonly packet: string }[] = [];
  for (const { sequence, work } of world.eventQueue.entries()) {
    if (work.kind === 'transit') found.push({ sequence, packet: work.packet.id });
  }
  return found.sort((a, b) => a.sequence - b.sequence).map(({ packet }) => packet);
}
