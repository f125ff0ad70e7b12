/**
 * The reason of a weak spot. Each statement is a condition that the run without the failure lacks, a counter, or a
 * setting of the design. None claims that it has caused another.
 */
import type { Cause, Failure, Spot, Statement } from '../../core/contract/weak-spots.ts';
import { describeCondition, type ConditionPeriod } from '../../core/model/condition.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { grouped } from '../../core/util/list.ts';
import { findPlaces, findQueue, listCounters, pathTo, type TrialState } from './system/counters.ts';
import { listDesignFacts } from './system/design-facts.ts';
import { inEachLanguage, type PartClause } from './system/words.ts';

type Labelled = Statement & Pick<Cause, 'label'>;

/** For each kind and part, the condition that has lasted longest in a period. The longest is first. */
export function listLongest(conditions: readonly ConditionPeriod[], from: Nanoseconds, until: Nanoseconds) {
  const lengthOf = (each: ConditionPeriod): Nanoseconds => (each.to ?? until) - Math.max(from, each.from);
  const sorted = conditions.filter((each) => lengthOf(each) > 0).sort((a, b) => lengthOf(b) - lengthOf(a));
  return [...grouped(sorted, ({ kind, part }) => `${kind} ${part}`).values()].map(([longest]) => longest!);
}

/** Whether a condition only says that the failed node is not running, or that the cut link is cut. */
export function repeatsFailure({ kind, nodes }: ConditionPeriod, failure: Failure): boolean {
  if (failure.kind === 'link') return kind === 'cut-off';
  const isStopped = failure.fault === 'crash' || failure.fault === 'pause';
  return isStopped && (kind === 'down' || kind === 'no-instance') && nodes.every((node) => node === failure.target);
}

function stateCondition(condition: ConditionPeriod): Labelled {
  const { kind, part, label } = condition;
  return { kind, part, label, text: inEachLanguage((_text, language) => describeCondition(condition, language)) };
}

function stateClause({ kind, part, key, slots, label = 'waits' }: PartClause): Labelled {
  const text = inEachLanguage((write) => write(key, { part, ...slots }));
  return { kind, part, text, label: inEachLanguage((write) => write(`label.${label}`)) };
}

/** The statements about the parts that do harm alone come first, and within each list those about the worst part. */
function putHarmingFirst(lists: readonly Labelled[][], alone: Spot['alone'] = []): Labelled[] {
  const harmOf = ({ part }: Statement): number => alone.find(({ target }) => target === part)?.harmed ?? 0;
  const sorted = lists.flatMap((list) => list.toSorted((a, b) => harmOf(b) - harmOf(a)));
  return sorted.sort((a, b) => Math.sign(harmOf(b)) - Math.sign(harmOf(a)));
}

/**
 * @param conditions those that the failure has added
 * @param system null unless the run is a system
 * @returns null if there is nothing to state
 */
export function describeCause(conditions: readonly ConditionPeriod[], system: TrialState | null): Cause | null {
  const places = system && findPlaces(system, system.during);
  const clauses = places ? listCounters(system, places, listDesignFacts(system)) : [];
  const statements = putHarmingFirst([conditions.map(stateCondition), clauses.map(stateClause)], system?.failure.alone);
  const [first] = statements;
  if (!first) return null;
  const path = places ? pathTo(places.waited ?? places.failed, system, first.part) : [];
  const sentences = (language: 'en' | 'zh', stop: string) => statements.map(({ text }) => text[language] + stop);
  return {
    text: inEachLanguage((text, language) => sentences(language, text('join.stop')).join('').trim()),
    statements: statements.map(({ label: _label, ...statement }) => statement),
    kind: first.kind,
    label: (statements.find(({ part }) => part === path.at(-1)) ?? first).label,
    path,
    overload: places && findQueue(system, places),
    ...(places?.failed && { failedAt: places.failed.failedAt }),
  };
}
