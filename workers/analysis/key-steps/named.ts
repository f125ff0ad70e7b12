/** Finds the steps that a scenario names. */
import type { KeyStep } from '../../core/contract/key-steps.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Setup } from '../../core/kernel/world.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import type { FamilySteps, NamedStep } from '../../core/model/presentation/key-steps.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { kernelBefore, replayUntil } from '../../core/tape/replay.ts';
import { leastFolds, type Pausable, type Tape } from '../../core/tape/tape.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { lookUp } from '../../core/util/names.ts';
import { FactWatch } from '../runs/facts.ts';
import { deadlineAfter } from '../runs/run.ts';
import { observationsOf, type Observation } from './observations.ts';
import { makeSteps, type Chosen } from './step.ts';
import { slotsOf, valuesIn, wordingOf, type Sentences } from './wording.ts';

const EVENTS_MAX = 200_000;
/** How far beyond the last step its like are sought. */
const EVENTS_AFTER = 500;

function hasSlots({ slots = {} }: NamedStep, { args }: Observation): boolean {
  return Object.entries(slots).every(([slot, value]) => isSameJson(lookUp(args, slot) ?? null, value));
}

/** A step's note and, unless the step has its own words, the notes that share its sentence. */
function listKeys({ note, says }: NamedStep, sentences: Sentences): string[] {
  if (note === undefined) return [];
  const usual = says === undefined && lookUp(sentences, note);
  return [note, ...Object.keys(sentences).filter((key) => sentences[key] === usual)];
}

/** Follows a run, and finds one named step after the other. */
class StepSearch {
  readonly chosen: Chosen[] = [];
  readonly #named: readonly NamedStep[];
  readonly #sentences: Sentences;
  readonly #facts: FactWatch;
  /** The observations so far of the step that is sought, which may need several. */
  #members: Observation[] = [];

  constructor(kernel: Kernel, named: readonly NamedStep[], sentences: Sentences) {
    this.#named = named;
    this.#sentences = sentences;
    this.#facts = new FactWatch(
      kernel,
      named.flatMap(({ facts = [] }) => facts),
    );
  }

  get sought(): NamedStep | undefined {
    return this.#named[this.chosen.length];
  }

  see(event: TapeEvent, found: readonly Observation[]): void {
    this.#facts.see(event);
    const step = this.sought;
    if (!step || event.time < (step.time ?? 0)) return;
    // A step that names no note is about the event itself.
    const bare: Observation = { source: 'note', key: '', args: { node: event.node }, event };
    const matching =
      step.note === undefined ? [bare] : found.filter((each) => each.key === step.note && hasSlots(step, each));
    if (!matching[0] || (step.facts?.length && !this.#facts.allHold(step.facts))) return;
    const first = this.#members[0] ?? matching[0];
    const wording = step.says === undefined ? { ...wordingOf(first, this.#sentences), ...step } : step;
    if (wording.says === undefined && step.note === undefined) return;
    const same = ['form', ...slotsOf(wording).same];
    const agrees = (other: Observation): boolean => valuesIn(other, same) === valuesIn(first, same);
    const { count = 1 } = step;
    this.#members.push(...matching.filter(agrees));
    if (this.#members.length < count) return;
    const keys = step.count === undefined ? listKeys(step, this.#sentences) : [];
    const isLike = (other: Observation): boolean => keys.includes(other.key) && hasSlots(step, other) && agrees(other);
    this.chosen.push({ run: step.in ?? null, members: [first, ...this.#members.slice(1, count)], wording, isLike });
    this.#members = [];
  }
}

/** The fewest folds that the named steps need. Checks and metrics are half of an event's cost. */
function foldsFor(named: readonly NamedStep[], setup: Setup): NonNullable<Setup['folds']> {
  if (named.some(({ facts }) => facts)) return 'metrics';
  return named.some(({ note }) => note?.startsWith('check.')) ? 'invariants' : leastFolds(setup);
}

/** A step in the words that its last note has in any run. None for a step that names no note. */
function inGeneralWords({ run, members }: Chosen, sentences: Sentences): Chosen[] {
  const last = members.at(-1)!;
  const wording = wordingOf(last, sentences) ?? {};
  return last.key === '' ? [] : [{ run, members: [last], wording, isLike: () => false }];
}

/**
 * @param hasOtherValues the steps were written for other settings, so their own words may be false of this run
 * @returns the steps, and the first named step that does not occur
 */
export function* findNamed(
  tape: Tape,
  named: readonly NamedStep[],
  from: Nanoseconds,
  { sentences = {}, labels = {} }: FamilySteps,
  hasOtherValues = false,
): Pausable<{ readonly steps: KeyStep[]; readonly missing: NamedStep | undefined }> {
  const folds = foldsFor(named, tape.setup);
  const kernel = yield* kernelBefore(tape, Math.min(from, named[0]?.time ?? from), { folds });
  const search = new StepSearch(kernel, named, sentences);
  let end = kernel.world.event + EVENTS_MAX;
  const notes = named.flatMap((step) => listKeys(step, sentences));
  const observations: Observation[] = [];
  yield* replayUntil(kernel, deadlineAfter(from, tape.setup.scenario), (event) => {
    const found = observationsOf(event, kernel, notes);
    observations.push(...found);
    search.see(event, found);
    if (!search.sought) end = Math.min(end, event.event + EVENTS_AFTER);
    return event.event >= end;
  });
  const chosen = search.chosen.flatMap((step, at) =>
    hasOtherValues && (named[at]!.says ?? named[at]!.why ?? named[at]!.label) ? inGeneralWords(step, sentences) : step,
  );
  return { steps: makeSteps(chosen, observations, tape.setup, labels), missing: search.sought };
}
