/** Finds the key steps of a run, or of two runs side by side: those that the scenario names, or else what happens next. */
import type { KeyStep, KeySteps } from '../../core/contract/key-steps.ts';
import type { Setup } from '../../core/kernel/world.ts';
import type { AddressedIntervention } from '../../core/model/intervention.ts';
import { listAnswerSlots } from '../../core/model/presentation/answer.ts';
import { KEY_STEPS_MAX, type FamilySteps, type NamedStep } from '../../core/model/presentation/key-steps.ts';
import { textInLanguage } from '../../core/model/presentation/lesson.ts';
import { answerLimit, changesRun, type Suggestion } from '../../core/model/presentation/suggestion.ts';
import { isSameAction } from '../../core/model/same-action.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { firstDifference, type Pausable, type Tape } from '../../core/tape/tape.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { lookUp } from '../../core/util/names.ts';
import { dropsSuggested, findSuggested, withSettings } from '../answer/branches.ts';
import { findParting, listShared } from '../answer/parting.ts';
import { countsFromAction, suggestionIn } from '../answer/suggestion.ts';
import { runToMoment } from '../runs/moments.ts';
import { BEGINNING, kernelOf } from '../runs/run.ts';
import { findNamed } from './named.ts';
import { startsAgain } from './sentences.ts';
import { findNextSteps, type StepsStart } from './what-next.ts';

export type StepsRequest = {
  readonly wording: FamilySteps;
  /** One run, or A and B. */
  readonly tapes: readonly Tape[];
  /** The same runs after sliders were moved. `tapes` decide which steps are sought, and these are searched for them. */
  readonly moved?: readonly Tape[] | undefined;
  /** The scenario as its author wrote it. */
  readonly original: Scenario;
  /** The interventions of each run before its last action. Default: all but the latest that the scenario lacks. */
  readonly before?: readonly (readonly AddressedIntervention[] | undefined)[];
  /** Each run before that action, if it edited the design. */
  readonly unedited?: readonly Setup[] | undefined;
  /** The members with which that edit has begun the run again. */
  readonly added?: readonly NodeId[];
  /** The user's only action is a change of settings, which has opened this run. */
  readonly hasNewSettings?: boolean;
  /** The steps are to tell how B differs from A, whatever the last action of each was. */
  readonly isCompared?: boolean;
};

/** Whether the runs are those of the scenario with this suggestion. */
function areSuggested({ tapes, original }: StepsRequest, suggestion: Suggestion): boolean {
  const { beside } = original.opening;
  if (tapes.length !== (beside ? 2 : 1)) return false;
  return tapes.every(({ setup }, at) => {
    const scenario = beside && at === 1 ? withSettings(original, { set: beside }, setup) : original;
    return findSuggested(scenario, setup, suggestionIn(at, suggestion)) !== null;
  });
}

/** The same action at another moment has another story. */
function* isOnTime({ at }: Suggestion, setup: Setup, actedAt: Nanoseconds): Pausable<boolean> {
  if (typeof at !== 'object') return (at ?? actedAt) === actedAt;
  const earlier = setup.interventions.filter((each) => each.at.time < actedAt);
  return (yield* runToMoment(kernelOf(setup, earlier), at))?.at.time === actedAt;
}

/** The steps that the scenario names for these runs: as they open, or with its suggestion at its proper moment. */
function* listNamed(request: StepsRequest, actedAt: Nanoseconds | undefined) {
  const { tapes, original, wording } = request;
  const { suggestion = {} } = original;
  const { steps, stepsBefore } = { ...lookUp(wording.named ?? {}, original.id), ...suggestion };
  const isUntouched = actedAt === undefined && areSuggested(request, {});
  if (isUntouched) return stepsBefore ?? (changesRun(suggestion) ? undefined : steps);
  if (!steps || !areSuggested(request, suggestion)) return undefined;
  if (actedAt === undefined) return steps;
  const tape = tapes.at(suggestion.in === 'B' ? -1 : 0)!;
  const at = tape.setup.interventions.findLast((each) => each.at.time === actedAt)?.at;
  const isSame =
    at && (yield* isOnTime(suggestion, tape.setup, actedAt)) && (yield* dropsSuggested(tape, suggestion, at));
  return isSame ? steps : undefined;
}

const listOthers = (all: readonly AddressedIntervention[], some: readonly AddressedIntervention[]) =>
  all.filter((each) => !some.some((other) => isSameJson(each, other)));

/** The latest action of each run; null for a run that it has left alone. */
type Actions = readonly (StepsStart | null)[];

/**
 * Undefined if there is no action.
 * @param areAllOne all the user's actions count as one, as do those of a suggestion
 */
function findActions(
  { tapes, original, unedited, before = [] }: StepsRequest,
  areAllOne: boolean,
): Actions | undefined {
  if (unedited && !areAllOne) {
    return tapes.map(({ setup }, run) => ({
      at: findParting(unedited[run]!, setup) ?? BEGINNING,
      own: listOthers(setup.interventions, listShared(setup, unedited[run]!, isSameAction)),
    }));
  }
  const found = tapes.map(({ setup: { interventions, scenario } }, run) => {
    const added = listOthers(interventions, [...original.interventions, ...scenario.interventions]);
    const latest = areAllOne ? added : added.filter(({ at }) => at.time === added.at(-1)?.at.time);
    const without = (!areAllOne && before[run]) || listOthers(interventions, latest);
    return { at: firstDifference(without, interventions)?.address, own: listOthers(interventions, without) };
  });
  const time = Math.max(...found.flatMap(({ at }) => at?.time ?? []));
  return time < 0 ? undefined : found.map(({ at, own }) => (at?.time === time ? { at, own } : null));
}

/** In two runs of one design, the action of each is what the other lacks. Two designs are compared under all actions. */
function findActionsBetween(request: StepsRequest): Actions | undefined {
  const setups = request.tapes.map(({ setup }) => setup);
  const at = findParting(setups[0]!, setups[1]!);
  if (!at) return findActions(request, true);
  return setups.map((setup, run) => {
    const own = listOthers(setup.interventions, listShared(setup, setups[1 - run]!));
    return own.length > 0 ? { at, own } : null;
  });
}

function inTimeOrder(unordered: readonly KeyStep[], leadsToEnd: boolean): KeySteps {
  const steps = unordered.toSorted((a, b) => a.last.time - b.last.time);
  const step = steps.at(-1);
  return { steps, answerAt: step ? { ...step.last, run: step.run } : null, leadsToEnd };
}

/** An edit has no event, so it gets a first step of its own at the start of the run. */
function withEditStep(steps: readonly KeyStep[], added: readonly NodeId[]): KeyStep[] {
  const start = { event: 0, time: 0 };
  const lit = { nodes: added, links: [], packets: [], labels: [] };
  const edit = { run: null, first: start, last: start, ...lit, sentence: startsAgain(added), reason: null };
  return [edit, ...steps];
}

/** Whether a written answer quotes a count, rate or share, which is final only at the end of the run. */
function quotesCount({ answer = '', figures = [] }: Suggestion, isPair: boolean): boolean {
  // A single run never shows the figures of the run without the suggestion.
  const slots = listAnswerSlots(textInLanguage('en', answer)).filter((slot) => isPair || !slot.startsWith('before.'));
  return slots.some((slot) => {
    const name = slot.slice(slot.lastIndexOf('.') + 1);
    const { first, last, route, metric = name } = figures.find((figure) => figure.name === name) ?? {};
    // A duration, an outcome, a route or the value of one note is no count.
    return !name.endsWith('Ms') && metric !== 'outcome' && (first ?? last ?? route) === undefined;
  });
}

/** The steps of a suggestion end where its answer is read. */
function findAnswerLimit({ suggestion, opening }: Scenario, actedAt: Nanoseconds | undefined): Nanoseconds {
  if (suggestion?.within === undefined) return Infinity;
  const start = countsFromAction(suggestion) ? (actedAt ?? Number(suggestion.at)) : 0;
  return answerLimit(suggestion, start, opening.time);
}

/** `missing` is a named step that does not occur. The steps are then what happens next. */
type FoundSteps = KeySteps & { readonly missing?: NamedStep };

export function findKeySteps(request: StepsRequest): Pausable<FoundSteps> {
  const { moved, original } = request;
  if (!moved) return seekSteps(request);
  // The sliders may have arrived at values for which the author has written.
  const asMoved = { ...request, tapes: moved, moved: undefined, unedited: undefined };
  const isWritten = [{}, original.suggestion ?? {}].some((each) => areSuggested(asMoved, each));
  return seekSteps(isWritten ? asMoved : request);
}

function* seekSteps(request: StepsRequest): Pausable<FoundSteps> {
  const { moved, original, wording, unedited, added = [], hasNewSettings } = request;
  const tapes = moved ?? request.tapes;
  const { suggestion = {} } = original;
  const isSuggested = areSuggested(request, suggestion);
  const actions = request.isCompared && !isSuggested ? findActionsBetween(request) : findActions(request, isSuggested);
  const actedAt = actions?.find((action) => action !== null)?.at.time;
  const from = actedAt ?? tapes[0]!.setup.scenario.opening.time;
  const to = isSuggested ? findAnswerLimit(original, actedAt) : Infinity;
  const answerAt = lookUp(wording.named ?? {}, original.id)?.answerAt;
  function* findNext(): Pausable<KeySteps> {
    const isEdit = hasNewSettings || (unedited !== undefined && !isSuggested);
    const isActed = isEdit || actions !== undefined;
    const starts = actions ?? tapes.map(() => ({ at: { ...BEGINNING, time: from }, own: [] }));
    const most = isEdit ? KEY_STEPS_MAX - 1 : KEY_STEPS_MAX;
    const { steps, hasEnded } = yield* findNextSteps(tapes, starts, { wording, to, most, isActed });
    // The answer about a run that has ended is about its final state.
    const found = inTimeOrder(isEdit ? withEditStep(steps, added) : steps, hasEnded || answerAt === 'end');
    return { ...found, followsAction: isActed };
  }
  const named = yield* listNamed(request, actedAt);
  if (!named) return yield* findNext();
  const found: KeyStep[] = [];
  for (const [at, tape] of tapes.entries()) {
    const own = named.filter((step) => (step.in ?? 'A') === 'AB'[at]);
    const { steps, missing } = yield* findNamed(tape, own, from, wording, moved !== undefined);
    // With other values the story may end sooner.
    if (missing && !(moved && steps.length > 0)) return { ...(yield* findNext()), missing };
    found.push(...steps);
  }
  const leadsToEnd = answerAt ? answerAt === 'end' : quotesCount(suggestion, tapes.length > 1);
  return inTimeOrder(found, isSuggested && leadsToEnd);
}
