/** Records when each of a protocol's conditions begins and ends. */
import {
  identifyCondition,
  LASTING,
  LOOK_INTERVAL,
  type Condition,
  type ConditionFinder,
  type ConditionPeriod,
} from '../model/condition.ts';
import type { TapeEvent } from '../model/event.ts';
import type { Fold, Trigger, WorldView } from '../model/invariant.ts';
import { originalOf } from '../model/members.ts';
import type { InEachLanguage } from '../model/presentation/language.ts';
import { fillTemplate, pluralText } from '../model/presentation/template.ts';
import type { Scenario } from '../model/scenario.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { NodeId } from '../model/topology.ts';
import { objectIn, sortedEntries } from '../util/json.ts';
import { maxBy } from '../util/list.ts';

type Period = Condition & Pick<ConditionPeriod, 'from' | 'event' | 'to'> & { readonly id: string };

/** `lookedAt` is null before the first look. */
type Periods = {
  readonly ended: readonly Period[];
  readonly open: readonly Period[];
  readonly lookedAt: Nanoseconds | null;
};

/** Earlier periods are forgotten, so that a long run's keyframes stay small. */
const ENDED_MAX = 500;

const hasLasted = ({ kind, from }: Period, until: Nanoseconds): boolean => !kind.mustLast || until - from >= LASTING;

/** A restart takes several events of one instant. What ends and begins again within an instant goes on. */
function update({ ended, open }: Periods, found: readonly Condition[], { time, event }: TapeEvent): Periods {
  if (found.length + open.length === 0) return { ended, open, lookedAt: time };
  const candidates = [...open, ...ended.filter(({ to }) => to === time)];
  const now = found.map((condition): Period => {
    const id = identifyCondition({ ...condition, kind: condition.kind.name });
    const { from = time, event: first = event, peak = 0 } = candidates.find((each) => each.id === id) ?? {};
    return { ...condition, id, from, event: first, to: null, peak: Math.max(peak, condition.peak ?? 0) };
  });
  const over = candidates
    .filter((period) => period.from < time && hasLasted(period, time) && now.every(({ id }) => id !== period.id))
    .map((period) => ({ ...period, to: time }));
  const isAsBefore = over.length === 0 && candidates.length === open.length;
  const all = isAsBefore ? ended : [...ended.filter(({ to }) => to !== time), ...over].slice(-ENDED_MAX);
  return { ended: all, open: now, lookedAt: time };
}

/** The nodes of a system's part have its name, or begin with it and a hyphen. */
function findPart(node: NodeId, { source, interventions }: Scenario): string | undefined {
  const original = originalOf(node, interventions);
  const names = sortedEntries(objectIn(source?.document['parts'])).map(([name]) => name);
  const fitting = names.filter((name) => original === name || original.startsWith(`${name}-`));
  return maxBy(fitting, ({ length }) => length);
}

export class ConditionFold implements Fold<Periods> {
  readonly on: readonly Trigger[];
  readonly initial: Periods = { ended: [], open: [], lookedAt: null };
  readonly #finder: ConditionFinder;
  readonly #owner: string;
  readonly #scenario: Scenario;
  readonly #worldView: () => WorldView;

  /** @param owner the protocol's name, which stands for the part outside a system */
  constructor(finder: ConditionFinder, owner: string, scenario: Scenario, worldView: () => WorldView) {
    this.on = [...new Set<Trigger>(['intervention', 'start', 'timer', ...finder.on])];
    this.#finder = finder;
    this.#owner = owner;
    this.#scenario = scenario;
    this.#worldView = worldView;
  }

  step(periods: Periods, event: TapeEvent): Periods {
    return this.#isDue(periods, event) ? update(periods, this.#finder.find(this.#worldView()), event) : periods;
  }

  #isDue({ lookedAt }: Periods, { time, input, effects }: TapeEvent): boolean {
    // At time 0 the processes start one by one.
    if (time === 0) return false;
    if (input.kind !== 'timer' || lookedAt === null) return true;
    const { on, isSampled } = this.#finder;
    if (isSampled && time >= lookedAt + LOOK_INTERVAL) return true;
    return effects.some((effect) =>
      (on as readonly string[]).includes(effect.kind === 'note' ? effect.key : effect.kind),
    );
  }

  read({ ended, open }: Periods, time: Nanoseconds): ConditionPeriod[] {
    return [...ended, ...open.filter((period) => hasLasted(period, time))].map((period) => {
      const { kind, nodes, args, from, event, to } = period;
      const part = findPart(nodes[0]!, this.#scenario) ?? (nodes.length === 1 ? this.#nameOf(nodes[0]!) : this.#owner);
      const [text, label] = [this.#fill(kind.text, period), this.#fill(kind.label, period)];
      return { kind: kind.name, part, nodes, args, text, label, settings: kind.settings, from, event, to };
    });
  }

  #nameOf(node: NodeId): string {
    // In a system, a node's name repeats its id with its region.
    if (findPart(node, this.#scenario) !== undefined) return node;
    const spec = this.#scenario.topology.nodes.find(({ id }) => id === node);
    return spec?.name ?? spec?.label ?? node;
  }

  #fill({ en, zh }: InEachLanguage, { args, peak = 0 }: Period): InEachLanguage {
    const slots: Condition['args'] = { ...args, peak };
    const fill = (template: string, comma: string): string =>
      fillTemplate(template, (slot, isNode) => {
        if (slot.kind === 'plural') return pluralText(slot, slots);
        const values = [slots[slot.slot]].flat().map(String);
        return values.map((value) => (isNode ? this.#nameOf(value) : value)).join(comma);
      });
    return { en: fill(en, ', '), zh: fill(zh, '、') };
  }
}
