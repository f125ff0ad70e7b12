/** Applies a scenario's suggested change. */
import type { BranchEdit, PlannedSuggestion } from '../../core/contract/types.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import { inOrder, type Address, type AddressedIntervention } from '../../core/model/intervention.ts';
import { beginsAgain, type Suggestion } from '../../core/model/presentation/suggestion.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { Pausable } from '../../core/tape/tape.ts';
import { checkInterventions, namesOf } from '../../io/scenarios/scenario.ts';
import { applySettings } from '../../io/scenarios/settings.ts';
import { InputError, shown } from '../../io/text/input-error.ts';
import { resolveAction } from '../runs/facts.ts';
import { runToMoment } from '../runs/moments.ts';
import { BEGINNING, kernelOf, runTo, runUntil, type Runnable } from '../runs/run.ts';
import { answerChange, type Answered } from './answer.ts';

/** A run with the suggestion: `added` are its actions, and `interventions` all that happen. */
type SuggestedRun = Runnable & {
  readonly at: Address;
  readonly added: readonly AddressedIntervention[];
  readonly interventions: readonly AddressedIntervention[];
};

/** What a suggestion does in run A (0) or B (1) of a pair: nothing, if it is meant for the other run. */
export function suggestionIn(run: number, suggestion: Suggestion): Suggestion {
  return suggestion.in === (run === 0 ? 'B' : 'A') ? {} : suggestion;
}

function checkKnown(names: readonly string[], known: readonly { readonly id: string }[], key: string): void {
  const unknown = names.find((name) => !known.some(({ id }) => id === name));
  if (unknown === undefined) return;
  throw new InputError('scenario.reference', { path: `suggestion.${key}`, found: shown(unknown) });
}

/** @throws InputError where the suggestion does not fit the scenario */
export function* suggestedRun(run: Runnable, suggestion: Suggestion, now: Nanoseconds): Pausable<SuggestedRun> {
  const { registry } = run;
  const scenario = applySettings(run.scenario, suggestion, registry);
  const { without = [], do: actions = [], later = [], select } = suggestion;
  checkKnown(without, scenario.interventions, 'without');
  checkKnown(select === undefined ? [] : [select], scenario.topology.nodes, 'select');
  const kept = scenario.interventions.filter(({ id }) => !without.includes(id));
  const kernel = kernelOf({ scenario, registry }, kept);
  const startsOver = beginsAgain(suggestion) || without.length > 0;
  const { at: moment = Math.max(scenario.opening.time, startsOver ? 0 : now) } = suggestion;
  const at = typeof moment === 'number' ? addressAfter(kept, moment) : (yield* runToMoment(kernel, moment))?.at;
  if (!at) throw new InputError('suggestion.never');
  if (actions.some(({ kind }) => kind === 'drop-message')) yield* runTo(kernel, at);
  const added = actions.map((action, index) => ({
    id: `try${index + 1}`,
    at: { ...at, order: at.order + index },
    do: resolveAction(action, kernel),
  }));
  for (const { after, do: action } of later) {
    added.push({ id: `try${added.length + 1}`, at: addressAfter([...kept, ...added], at.time + after), do: action });
  }
  const interventions = [...kept, ...added];
  checkInterventions(added, namesOf(scenario, interventions, registry), 'suggestion.do');
  return { scenario, registry, at, added, interventions };
}

/** The beginning of an instant, after the interventions that are there already. */
export function addressAfter(interventions: readonly AddressedIntervention[], time: Nanoseconds): Address {
  const orders = interventions.flatMap(({ at }) => (at.time === time && at.done === 0 ? [at.order + 1] : []));
  return { time, done: 0, order: Math.max(0, ...orders) };
}

/** The number of instants that are played before a violation. */
const STEPS_BEFORE = 3;

/** Where the playhead starts. Step by step, a run would take minutes to reach a promised violation, so it skips ahead. */
function* findStart(run: SuggestedRun, { expect = [] }: Suggestion): Pausable<Nanoseconds> {
  const isPromised = expect.some((each) => typeof each !== 'string' && each.kind === 'check' && each.violated);
  if (!isPromised || run.scenario.opening.speed !== 'even') return run.at.time;
  const kernel = kernelOf(run, run.interventions);
  const times: Nanoseconds[] = [];
  const isViolated = yield* runUntil(kernel, run.scenario.horizon, ({ time }) => {
    if (time !== times.at(-1)) times.push(time);
    return kernel.world.violations.length > 0;
  });
  return Math.max(run.at.time, (isViolated && times.at(-1 - STEPS_BEFORE)) || 0);
}

/** @param now the time of the playhead @throws InputError where the suggestion does not fit the scenario */
export function* planSuggestion(run: Runnable, suggestion: Suggestion, now: Nanoseconds): Pausable<PlannedSuggestion> {
  const suggested = yield* suggestedRun(run, suggestion, now);
  const { at, added } = suggested;
  const time = added.length > 0 ? at.time : yield* findStart(suggested, suggestion);
  return { edits: listEdits(suggested, suggestion), time };
}

/** The edits that make the suggested run of the scenario's own. */
export function listEdits({ at, added }: SuggestedRun, suggestion: Suggestion): BranchEdit[] {
  const { set = {}, bugs, seed, without = [] } = suggestion;
  const settings = { kind: 'settings', set, ...(bugs && { bugs }), ...(seed !== undefined && { seed }) } as const;
  // The playhead goes to the last edit, so a fault is added after its end.
  const endsFirst = added.toSorted((a, b) => Number(a.at.time === at.time) - Number(b.at.time === at.time));
  return [
    ...(beginsAgain(suggestion) ? [{ kind: 'draw', do: settings } as const] : []),
    ...without.map((id) => ({ kind: 'remove', id }) as const),
    ...endsFirst.map((each) => ({ kind: 'add', at: each.at, do: each.do }) as const),
  ];
}

/**
 * The scenario's run, or its runs A and B: as `opened`, and as `changed` by a suggestion. Both get the same actions at
 * the same moment `at`, unless the suggestion is for one run only.
 * @throws InputError where the suggestion does not fit the scenario
 */
export function* applySuggestion({ scenario: a, registry }: Runnable, suggestion: Suggestion, now: Nanoseconds) {
  const beside = a.opening.beside ?? (suggestion.compares ? {} : undefined);
  const scenarios = beside ? [a, applySettings(a, { set: beside }, registry)] : [a];
  const opened = { scenario: scenarios.at(suggestion.in === 'B' ? -1 : 0)!, registry };
  const { at, added } = yield* suggestedRun(opened, suggestion, now);
  const changed = scenarios.map((own, run) => {
    const isForOtherRun = beside && suggestion.in === (run === 0 ? 'B' : 'A');
    if (isForOtherRun) return { scenario: own, registry, interventions: inOrder(own.interventions) };
    const scenario = applySettings(own, suggestion, registry);
    const kept = scenario.interventions.filter(({ id }) => !suggestion.without?.includes(id));
    return { scenario, registry, interventions: inOrder([...kept, ...added]) };
  });
  return { opened, changed, at };
}

/**
 * Runs a scenario without its suggestion and with it, or else its runs A and B, and answers its question.
 * @param now the time at which the button is pressed
 * @throws InputError where the scenario has no suggestion, or one that does not fit
 */
export function* answerSuggestion(run: Runnable, now = 0): Pausable<Answered> {
  const { suggestion } = run.scenario;
  if (!suggestion) throw new InputError('suggestion.none');
  const { opened, changed, at } = yield* applySuggestion(run, suggestion, now);
  const start = (index: number): Kernel => kernelOf(changed.at(index)!, changed.at(index)!.interventions);
  const without = suggestion.compares ? start(0) : kernelOf(opened);
  const kernels = [without, start(suggestion.compares || suggestion.in === 'B' ? -1 : 0)] as const;
  return yield* answerChange(kernels, countsFromAction(suggestion) ? at : BEGINNING, suggestion);
}

/**
 * A run that begins again, or lacks one of its events, may differ from its beginning on. A question about two runs side
 * by side needs no action: its time `at` then replaces the action's.
 */
export function countsFromAction(suggestion: Suggestion): boolean {
  const hasMoment = suggestion.do !== undefined || typeof suggestion.at === 'number';
  return hasMoment && !beginsAgain(suggestion) && !suggestion.without;
}
