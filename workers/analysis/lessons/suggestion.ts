/** Carries out what a scenario suggests, and judges the result that the suggestion promises. */
import type { BranchEdit, PlannedSuggestion } from '../../core/contract/types.ts';
import { judgeExpectations, type JudgedExpectation } from '../../core/model/expectation.ts';
import type { Address, AddressedIntervention } from '../../core/model/intervention.ts';
import type { Fact } from '../../core/model/presentation/lesson.ts';
import { beginsAgain, changesRun, type Suggestion } from '../../core/model/presentation/suggestion.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { Steps } from '../../core/tape/tape.ts';
import { lookUp } from '../../core/util/names.ts';
import { checkExpectation } from '../../io/scenarios/expectations.ts';
import { checkInterventions, namesOf } from '../../io/scenarios/scenario.ts';
import { applySettings } from '../../io/scenarios/settings.ts';
import { InputError, shown } from '../../io/text/input-error.ts';
import { readFigures, type Figures } from '../figures.ts';
import { FactWatch, resolveAction } from './facts.ts';
import { BEGINNING, deadlineAfter, kernelOf, runTo, runToMoment, runUntil, type LessonRun } from './moments.ts';
import { checkFacts } from './names.ts';

/** A run with the suggestion: `added` are its actions, and `interventions` all that happen. */
type SuggestedRun = LessonRun & {
  readonly at: Address;
  readonly added: readonly AddressedIntervention[];
  readonly interventions: readonly AddressedIntervention[];
};

function checkKnown(names: readonly string[], known: readonly { readonly id: string }[], key: string): void {
  const unknown = names.find((name) => !known.some(({ id }) => id === name));
  if (unknown === undefined) return;
  throw new InputError('scenario.reference', { path: `suggestion.${key}`, found: shown(unknown) });
}

/** @throws InputError where the suggestion does not fit the scenario */
function* suggestedRun(run: LessonRun, suggestion: Suggestion, now: Nanoseconds): Steps<SuggestedRun> {
  const { registry } = run;
  const scenario = applySettings(run.scenario, suggestion, registry);
  const { without = [], do: actions = [], select } = suggestion;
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
  const interventions = [...kept, ...added];
  checkInterventions(added, namesOf(scenario, interventions, registry), 'suggestion.do');
  return { scenario, registry, at, added, interventions };
}

/** The beginning of an instant, after the interventions that are there already. */
function addressAfter(interventions: readonly AddressedIntervention[], time: Nanoseconds): Address {
  const orders = interventions.flatMap(({ at }) => (at.time === time && at.done === 0 ? [at.order + 1] : []));
  return { time, done: 0, order: Math.max(0, ...orders) };
}

/** So many instants before a violation are played. */
const STEPS_BEFORE = 3;

/** A run that is played step by step would take minutes to reach a promised violation, and begins just before it. */
function* findStart(run: SuggestedRun, { expect = [] }: Suggestion): Steps<Nanoseconds> {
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
export function* planSuggestion(run: LessonRun, suggestion: Suggestion, now: Nanoseconds): Steps<PlannedSuggestion> {
  const suggested = yield* suggestedRun(run, suggestion, now);
  const { at, added } = suggested;
  const { set = {}, bugs, seed, without = [] } = suggestion;
  const settings = { kind: 'settings', set, ...(bugs && { bugs }), ...(seed !== undefined && { seed }) } as const;
  const edits: BranchEdit[] = [
    ...(beginsAgain(suggestion) ? [{ kind: 'draw', do: settings } as const] : []),
    ...without.map((id) => ({ kind: 'remove', id }) as const),
    ...added.map((each) => ({ kind: 'add', at: each.at, do: each.do }) as const),
  ];
  return { edits, time: added.length > 0 ? at.time : yield* findStart(suggested, suggestion) };
}

type Ending = { readonly figures: Figures; readonly holds: (fact: Fact) => boolean };

/** @param from where the counting of notes begins */
function* runToEnd(
  run: LessonRun & Pick<SuggestedRun, 'interventions'>,
  facts: readonly Fact[],
  from: Address,
): Steps<Ending> {
  const kernel = kernelOf(run, run.interventions);
  checkFacts(facts, kernel, 'suggestion.expect');
  yield* runTo(kernel, from);
  const watch = new FactWatch(kernel, facts);
  const end = deadlineAfter(from.time, run.scenario);
  yield* runUntil(kernel, end, (event) => {
    watch.see(event);
    return false;
  });
  if (kernel.halt) throw new InputError(kernel.halt.key, kernel.halt.args);
  return { figures: readFigures(kernel, kernel.readingTime(end)), holds: (fact) => watch.allHold([fact]) };
}

const RELATIVE = /^(.*?) ?([<>=!]+) ?(?:(\d+(?:\.\d+)?) ?\* ?)?before$/;

/** An expectation with a number in place of `before`; null where the figure had no value before. */
function withBound(text: string, before: Figures): string | null {
  const [, name, sign, factor = 1] = RELATIVE.exec(text) ?? [];
  if (name === undefined) return text;
  const value = lookUp(before, name);
  return typeof value === 'number' ? `${name} ${sign} ${(Number(factor) * value).toFixed(20)}` : null;
}

function judge(expected: string | Fact, { figures, holds }: Ending, before: Figures): JudgedExpectation {
  if (typeof expected !== 'string') return { text: JSON.stringify(expected), value: null, met: holds(expected) };
  const bounded = withBound(expected, before);
  const [judged] = judgeExpectations(bounded === null ? [] : [bounded], (name) => lookUp(figures, name));
  return { value: null, met: false, ...judged, text: expected };
}

/** One expected result with the suggestion, and `without` it. */
export type JudgedResult = JudgedExpectation & { readonly without: Omit<JudgedExpectation, 'text'> };

/**
 * Runs a scenario with its suggestion and without, and judges the expected results on both runs.
 * @param now the time at which the button is pressed
 * @throws InputError where the scenario has no suggestion, or one that does not fit
 */
export function* judgeSuggestion({ scenario: first, registry }: LessonRun, now = 0): Steps<JudgedResult[]> {
  const { suggestion, opening } = first;
  if (!suggestion) throw new InputError('suggestion.none');
  const scenario = suggestion.in === 'B' ? applySettings(first, { set: opening.beside ?? {} }, registry) : first;
  const { expect = [] } = suggestion;
  const facts = expect.filter((each) => typeof each !== 'string');
  const suggested = yield* suggestedRun({ scenario, registry }, suggestion, now);
  for (const [index, each] of expect.entries()) {
    if (typeof each !== 'string') continue;
    checkExpectation(each.replace(RELATIVE, '$1 $2 0'), suggested.scenario, registry, `suggestion.expect[${index}]`);
  }
  const from = beginsAgain(suggestion) || suggestion.without ? BEGINNING : suggested.at;
  const after = yield* runToEnd(suggested, facts, from);
  const { interventions } = scenario;
  const before = changesRun(suggestion) ? yield* runToEnd({ scenario, registry, interventions }, facts, from) : after;
  return expect.map((each) => {
    const { value, met } = judge(each, before, before.figures);
    return { ...judge(each, after, before.figures), without: { value, met } };
  });
}
