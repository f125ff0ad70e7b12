/** Finds the key steps of a run, or of two runs side by side: those that the scenario names, or else by the rule. */
import type { KeyStep, KeySteps } from '../../core/contract/key-steps.ts';
import type { Setup } from '../../core/kernel/world.ts';
import type { AddressedIntervention } from '../../core/model/intervention.ts';
import { KEY_STEPS_MAX, type FamilySteps, type NamedStep } from '../../core/model/presentation/key-steps.ts';
import { answerLimit, changesRun, type Suggestion } from '../../core/model/presentation/suggestion.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { firstDifference, type Pausable, type Tape } from '../../core/tape/tape.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { lookUp } from '../../core/util/names.ts';
import { dropsSuggested, findSuggested, withSettings } from '../answer/branches.ts';
import { countsFromAction } from '../answer/suggestion.ts';
import { runToMoment } from '../runs/moments.ts';
import { BEGINNING, kernelOf } from '../runs/run.ts';
import { defaultMoment } from './answer-moment.ts';
import type { ChangedMembers } from './changed-members.ts';
import { findByRule, type Action } from './rule.ts';
import { findNamed } from './named.ts';
import { startsAgain } from './sentences.ts';

export type StepsRequest = {
  /** One run, or A and B. */
  readonly tapes: readonly Tape[];
  /** The scenario as its author wrote it. */
  readonly original: Scenario;
  readonly wording: FamilySteps;
  /** The interventions of each run before its last action. Default: all but the latest that the scenario lacks. */
  readonly before?: readonly (readonly AddressedIntervention[] | undefined)[];
  /** The run before that action, if it edited the design. */
  readonly unedited?: Tape | undefined;
  /** Given if that action changed a system's instances, or began the run again with other members. */
  readonly members?: ChangedMembers | undefined;
};

/** Whether the runs are those of the scenario with this suggestion. */
function areSuggested({ tapes, original }: StepsRequest, suggestion: Suggestion): boolean {
  const { beside } = original.opening;
  if (tapes.length !== (beside ? 2 : 1)) return false;
  return tapes.every(({ setup }, at) => {
    const scenario = beside && at === 1 ? withSettings(original, { set: beside }, setup) : original;
    return findSuggested(scenario, setup, suggestion.in === 'BA'[at] ? {} : suggestion) !== null;
  });
}

/** The same action at another moment has another story. */
function* isOnTime({ at }: Suggestion, setup: Setup, actedAt: Nanoseconds): Pausable<boolean> {
  if (typeof at !== 'object') return (at ?? actedAt) === actedAt;
  const earlier = setup.interventions.filter((each) => each.at.time < actedAt);
  return (yield* runToMoment(kernelOf(setup, earlier), at))?.at.time === actedAt;
}

function* namedFor(
  request: StepsRequest,
  actedAt: Nanoseconds | undefined,
): Pausable<readonly NamedStep[] | undefined> {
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

/** The latest action, in each run. A suggestion is one action, even if its fault ends later. */
function findAction(request: StepsRequest): Action[] | undefined {
  const { tapes, original, unedited, before = [] } = request;
  const isSuggested = areSuggested(request, original.suggestion ?? {});
  if (unedited && !isSuggested) return [{ at: BEGINNING, without: unedited.setup.interventions, unedited }];
  const found = tapes.map(({ setup: { interventions, scenario } }, run) => {
    const scripted = [...original.interventions, ...scenario.interventions];
    const added = interventions.filter((each) => !scripted.some((other) => isSameJson(each, other)));
    const latest = isSuggested ? added : added.filter(({ at }) => at.time === added.at(-1)!.at.time);
    const without = (!isSuggested && before[run]) || interventions.filter((each) => !latest.includes(each));
    return { at: firstDifference(without, interventions)?.address, without, interventions };
  });
  const time = Math.max(...found.flatMap(({ at }) => at?.time ?? []));
  if (time < 0) return undefined;
  return found.map(({ at, without, interventions }) =>
    at?.time === time ? { at, without } : { at: { ...BEGINNING, time }, without: interventions },
  );
}

function inTimeOrder(unordered: readonly KeyStep[], leadsToEnd: boolean): KeySteps {
  const steps = unordered.toSorted((a, b) => a.last.time - b.last.time);
  const step = steps.at(-1);
  return { steps, answerAt: step ? { ...step.last, run: step.run } : null, leadsToEnd };
}

function withEditStep(steps: readonly KeyStep[], { added = [], peers = [] }: Partial<ChangedMembers> = {}): KeyStep[] {
  const start = { event: 0, time: 0 };
  const lit = { nodes: added.length > 0 ? added : peers, links: [], packets: [], labels: [] };
  const edit = { run: null, first: start, last: start, ...lit, sentence: startsAgain(added), reason: null };
  return [edit, ...steps.slice(1 - KEY_STEPS_MAX)];
}

function isAnsweredAtEnd(request: StepsRequest): boolean {
  const { tapes, original, wording } = request;
  const { id, suggestion = {} } = original;
  const moment = lookUp(wording.named ?? {}, id)?.answerAt ?? defaultMoment(suggestion, tapes.length > 1);
  return moment === 'end' && areSuggested(request, suggestion);
}

/** The steps end where the scenario's answer is read. */
function findAnswerLimit(request: StepsRequest, actedAt: Nanoseconds | undefined): Nanoseconds {
  const { suggestion, opening } = request.original;
  if (suggestion?.within === undefined || !areSuggested(request, suggestion)) return Infinity;
  const start = countsFromAction(suggestion) ? (actedAt ?? Number(suggestion.at)) : 0;
  return answerLimit(suggestion, start, opening.time);
}

/** `missing` is a named step that does not occur. The rule has then found the steps. */
export function* findKeySteps(request: StepsRequest): Pausable<KeySteps & { readonly missing?: NamedStep }> {
  const { tapes, wording, members } = request;
  const action = findAction(request);
  const actedAt = action?.[0]?.at.time;
  const from = actedAt ?? tapes[0]!.setup.scenario.opening.time;
  const to = findAnswerLimit(request, actedAt);
  function* byRule(): Pausable<KeySteps> {
    const hasOtherMembers = members && !request.before?.[0];
    const { steps, rests } = yield* hasOtherMembers
      ? findByRule(tapes, { from: 0, to }, undefined, wording, members)
      : findByRule(tapes, { from, to }, action, wording, members);
    const isNamedEnd = lookUp(wording.named ?? {}, request.original.id)?.answerAt === 'end';
    const isEdit = hasOtherMembers || action?.[0]?.unedited;
    return inTimeOrder(isEdit ? withEditStep(steps, members) : steps, rests || isNamedEnd);
  }
  const named = yield* namedFor(request, actedAt);
  if (!named) return yield* byRule();
  const found: KeyStep[] = [];
  for (const [at, tape] of tapes.entries()) {
    const own = named.filter((step) => (step.in ?? 'A') === 'AB'[at]);
    const { steps, missing } = yield* findNamed(tape, own, from, wording);
    if (missing) return { ...(yield* byRule()), missing };
    found.push(...steps);
  }
  return inTimeOrder(found, isAnsweredAtEnd(request));
}
