/**
 * A condition is a protocol's own statement of why it cannot serve, such as "1 of 3 servers is up, and 2 are needed". It
 * is read from the state, and has a start and an end. Analysis lists conditions, and never infers one.
 */
import type { NoteArgs } from './event.ts';
import type { Trigger, WorldView } from './invariant.ts';
import type { InEachLanguage } from './presentation/language.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from './time.ts';
import type { NodeId } from './topology.ts';

/** The texts are templates, whose slots the condition's `args` and its `peak` fill. */
export type ConditionKind = {
  readonly name: string;
  /** A phrase without the name of the part, and without a full stop. */
  readonly text: InEachLanguage;
  /** The same in a few words, to stand at a node. */
  readonly label: InEachLanguage;
  /** The settings of a system's part that can mend it. */
  readonly settings: readonly string[];
  /** It comes and goes with the traffic, and so counts only if every look during `LASTING` has found it. */
  readonly mustLast?: true;
};

/** Other `args` or `nodes` make another condition. A count that moves all the time is the `peak`, of which the largest is kept. */
export type Condition = {
  readonly kind: ConditionKind;
  /** The nodes at which it stands, all of one part. */
  readonly nodes: readonly NodeId[];
  readonly args: NoteArgs;
  readonly peak?: number;
};

export const LOOK_INTERVAL = 100 * MILLISECOND;
export const LASTING = SECOND;

export interface ConditionFinder {
  /** The events after which `find` is called, besides interventions and the start of a process. */
  readonly on: readonly Trigger[];
  /** `find` is also called at the first timer of each `LOOK_INTERVAL`, because no rare event marks a change. */
  readonly isSampled?: true;
  /** The conditions that hold now. */
  find(worldView: WorldView): readonly Condition[];
}

export type ConditionPeriod = Pick<ConditionKind, 'text' | 'label' | 'settings'> & {
  readonly kind: string;
  /** A system's part; otherwise the only node, or the protocol. */
  readonly part: string;
  readonly nodes: readonly NodeId[];
  readonly args: NoteArgs;
  readonly from: Nanoseconds;
  /** The event after which it began. */
  readonly event: number;
  /** Null while it lasts. */
  readonly to: Nanoseconds | null;
};

/** The same for all periods of one condition. */
export const identifyCondition = ({ kind, nodes, args }: Pick<ConditionPeriod, 'kind' | 'nodes' | 'args'>): string =>
  JSON.stringify([kind, nodes, args]);

/** The conditions that the other run lacks: it does not have them at any time of theirs, or has got over those that last. */
export function addedConditions(
  withChange: readonly ConditionPeriod[],
  without: readonly ConditionPeriod[],
): ConditionPeriod[] {
  const covers = (other: ConditionPeriod, own: ConditionPeriod): boolean =>
    other.from < (own.to ?? Infinity) &&
    (other.to === null || (own.to !== null && own.from < other.to)) &&
    identifyCondition(other) === identifyCondition(own);
  return withChange.filter((own) => !without.some((other) => covers(other, own)));
}

export function describeCondition(
  { part, text }: Pick<ConditionPeriod, 'part' | 'text'>,
  language: keyof InEachLanguage,
): string {
  return `${part}${language === 'zh' ? '：' : ': '}${text[language]}`;
}
