/** Decides whether a scenario's written answer applies to a pair of runs. */
import type { Setup } from '../../core/kernel/world.ts';
import type { Address, AddressedIntervention } from '../../core/model/intervention.ts';
import type { Suggestion } from '../../core/model/presentation/suggestion.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { kernelBefore } from '../../core/tape/replay.ts';
import type { Pausable, Tape } from '../../core/tape/tape.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { applySettings } from '../../io/scenarios/settings.ts';
import { unlessInvalid } from '../../io/text/input-error.ts';
import { underway } from '../runs/facts.ts';
import { BEGINNING, runTo } from '../runs/run.ts';
import { isSameRun } from './parting.ts';
import { addressAfter, countsFromAction, suggestionIn } from './suggestion.ts';

/** Null where the settings do not fit the scenario. */
export function withSettings(scenario: Scenario, settings: Suggestion, { registry }: Setup): Scenario | null {
  return unlessInvalid(() => applySettings(scenario, settings, registry));
}

/**
 * Whether a run is the original with the suggestion applied, at any time.
 * @returns the moment from which the answer counts; null if the run is not the suggested one
 */
export function findSuggested(original: Scenario | null, run: Setup, suggestion: Suggestion): Address | null {
  const scenario = original && withSettings(original, suggestion, run);
  if (!scenario || !isSameRun(scenario, run.scenario)) return null;
  const { without = [], do: first = [] } = suggestion;
  const later = (suggestion.later ?? []).toSorted((a, b) => a.after - b.after);
  const actions = [...first, ...later.map((each) => each.do)];
  const kept = scenario.interventions.filter(({ id }) => !without.includes(id));
  const added = run.interventions.filter((each) => !kept.some((other) => isSameJson(each, other)));
  // A manual cut also has a position on the link, which is ignored.
  const isSuggested = ({ do: done }: AddressedIntervention, at: number): boolean =>
    actions[at]?.kind === 'drop-message'
      ? done.kind === 'drop'
      : isSameJson({ ...done, position: 0 }, { ...actions[at], position: 0 });
  const isComplete = added.length === actions.length && run.interventions.length === kept.length + added.length;
  if (!isComplete || !added.every(isSuggested)) return null;
  const delays = added.slice(first.length).map(({ at }) => at.time - added[0]!.at.time);
  if (later.some(({ after }, at) => after !== delays[at])) return null;
  if (!countsFromAction(suggestion)) return BEGINNING;
  return added[0]?.at ?? (typeof suggestion.at === 'number' ? addressAfter(kept, suggestion.at) : BEGINNING);
}

/**
 * Whether the question of the `original` scenario is about these two runs.
 * @returns the moment from which its answer counts, or null
 */
export function findAnswerStart(original: Scenario, unchanged: Setup, changed: Setup): Address | null {
  const { suggestion, opening } = original;
  if (!suggestion) return null;
  const beside = opening.beside ? withSettings(original, { set: opening.beside }, changed) : null;
  if (!suggestion.compares) {
    const base = suggestion.in === 'B' ? beside : original;
    return findSuggested(base, unchanged, {}) && findSuggested(base, changed, suggestion);
  }
  const a = findSuggested(original, unchanged, suggestionIn(0, suggestion));
  const b = findSuggested(beside, changed, suggestionIn(1, suggestion));
  return a && b && (suggestion.in === 'A' ? a : b);
}

/** Whether the packets that the user has dropped are of the kinds that the suggestion names. */
export function* dropsSuggested(tape: Tape, { do: actions = [] }: Suggestion, at: Address): Pausable<boolean> {
  const kinds = actions.flatMap((action) => (action.kind === 'drop-message' ? action.message : []));
  if (kinds.length === 0) return true;
  const kernel = yield* kernelBefore(tape, at.time);
  yield* runTo(kernel, at);
  const dropped = tape.setup.interventions.flatMap(({ do: done }) => (done.kind === 'drop' ? done.packet : []));
  return kinds.every((kind) => underway(kernel.world, kind).some(({ packet }) => dropped.includes(packet)));
}
