/** Plays a lesson once with its tasks' solutions, to find each step's position and the correct answers. */
import type { FoundMoment, PlannedStep } from '../../core/contract/types.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import {
  compareAddresses,
  inOrder,
  type Address,
  type AddressedIntervention,
  type Intervention,
} from '../../core/model/intervention.ts';
import type { Lesson, LessonAction, LessonStep, Question, Task } from '../../core/model/presentation/lesson.ts';
import type { Parameter } from '../../core/model/scenario.ts';
import type { Pausable } from '../../core/tape/tape.ts';
import { checkIntervention, checkInterventions, namesOf } from '../../io/scenarios/scenario.ts';
import { fileError } from '../../io/text/file-error.ts';
import { InputError } from '../../io/text/input-error.ts';
import { FactWatch, resolveAction } from '../runs/facts.ts';
import { runToMoment } from '../runs/moments.ts';
import { BEGINNING, kernelOf, runTo, type Runnable } from '../runs/run.ts';
import { checkNames } from '../runs/fact-names.ts';
import { settingIn } from './settings.ts';

type Found = Omit<PlannedStep, 'interventions' | 'solution'>;

/** The lesson's own run, extended by the actions of its steps. */
class Rehearsal {
  interventions: readonly AddressedIntervention[];
  readonly #run: Runnable;
  #kernel: Kernel;
  /** Where the last step has ended, and the latest place of any step. */
  #here: FoundMoment = { event: -1, at: BEGINNING, slots: {} };
  #latest: Address = BEGINNING;

  constructor(run: Runnable, interventions: readonly AddressedIntervention[]) {
    this.#run = run;
    this.interventions = interventions;
    this.#kernel = kernelOf(run, interventions);
  }

  /** An invalid step stays at the end of the previous step, and does nothing. */
  *find(step: LessonStep, path: string): Pausable<Found> {
    const { interventions } = this;
    const before = this.#here;
    try {
      return yield* this.#play(step, path);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      const { problem } = error;
      const stopped = this.#here;
      this.interventions = interventions;
      yield* this.#returnTo(before);
      return { ...stopped, problem };
    }
  }

  *#play(step: LessonStep, path: string): Pausable<Found> {
    const { when, question, task } = step;
    if (when && 'at' in when) yield* this.#returnBefore(when.at);
    const place = when ? this.#arrived(yield* runToMoment(this.#kernel, when)) : this.#here;
    checkNames(step, this.#kernel, path);
    if (step.do?.length) yield* this.#act(step.do, path);
    return {
      ...place,
      ...(question && { answer: yield* this.#answer(question) }),
      ...(task && { settings: this.#settingsOf(task) }),
    };
  }

  #arrived(found: FoundMoment | null): FoundMoment {
    if (!found) throw fileError('lesson.never');
    if (compareAddresses(found.at, this.#latest) > 0) this.#latest = found.at;
    return (this.#here = found);
  }

  *#returnTo(place: FoundMoment): Pausable<void> {
    this.#kernel = kernelOf(this.#run, this.interventions);
    this.#here = { ...place, ...(yield* runTo(this.#kernel, place.at)) };
  }

  *#returnBefore(at: Address): Pausable<void> {
    if (compareAddresses(at, this.#here.at) < 0) yield* this.#returnTo({ event: -1, at: BEGINNING, slots: {} });
  }

  *#act(actions: readonly LessonAction[], path: string): Pausable<void> {
    const { at } = this.#here;
    // Acting earlier would invalidate the steps that are already placed.
    if (compareAddresses(at, this.#latest) < 0) throw fileError('lesson.acts-early', { path });
    const { scenario, registry } = this.#run;
    const resolved: Intervention[] = [];
    for (const action of actions) resolved.push(resolveAction(action, this.#kernel, resolved));
    const added = resolved.map((action, index) => ({
      id: `${path}.do[${index}]`,
      at: { ...at, order: at.order + index },
      do: action,
    }));
    this.interventions = inOrder([...this.interventions, ...added]);
    const names = namesOf(scenario, this.interventions, registry);
    for (const { id, do: action } of added) checkIntervention(action, names, id);
    yield* this.#returnTo(this.#here);
  }

  *#answer({ choices, reveal }: Question): Pausable<NonNullable<Found['answer']>> {
    if ('at' in reveal && compareAddresses(reveal.at, this.#here.at) < 0) throw fileError('lesson.reveal-early');
    const facts = choices.flatMap((choice) => choice.facts ?? []);
    const watch = new FactWatch(this.#kernel, facts);
    const found = yield* runToMoment(this.#kernel, reveal, watch);
    const correct = choices.flatMap((choice, index) =>
      choice.correct || watch.allHold(choice.facts ?? []) ? [index] : [],
    );
    if (found && correct.length === 0) throw fileError('lesson.no-answer');
    return { ...this.#arrived(found), correct };
  }

  #settingsOf({ allow = [] }: Task): readonly Parameter[] {
    return allow.flatMap((permission) =>
      permission.kind === 'setting' ? [settingIn(this.#run, permission.name)] : [],
    );
  }
}

/** The first of these addresses that is not before `at`; with `strictly`, that is after `at`. */
function firstFrom(addresses: readonly Address[], at: Address, strictly = false): Address | undefined {
  return addresses.toSorted(compareAddresses).find((other) => compareAddresses(other, at) >= Number(strictly));
}

/** @throws InputError where the lesson's interventions do not fit its scenario */
export function* planLesson(run: Runnable, lesson: Lesson): Pausable<readonly PlannedStep[]> {
  const { scenario, registry } = run;
  const given = lesson.interventions ?? scenario.interventions;
  checkInterventions(given, namesOf(scenario, given, registry), 'lesson.interventions');
  const rehearsal = new Rehearsal(run, inOrder(given));
  const found: Found[] = [];
  for (const [index, step] of lesson.steps.entries()) found.push(yield* rehearsal.find(step, `steps[${index}]`));

  const scripted = new Set(scenario.interventions.map(({ id }) => id));
  const places = found.map(({ at }) => at);
  const taskStarts = places.filter((_, index) => lesson.steps[index]!.task);
  const before = (end: Address | undefined): readonly AddressedIntervention[] =>
    rehearsal.interventions.filter(({ id, at }) => !end || scripted.has(id) || compareAddresses(at, end) < 0);
  return found.map((step, index) => {
    // No step gives away the solution of a task that lies ahead.
    const interventions = before(firstFrom(taskStarts, step.answer?.at ?? step.at));
    if (!lesson.steps[index]!.task) return { ...step, interventions };
    const solved = before(firstFrom(places, step.at, true));
    return { ...step, interventions, solution: solved.filter((each) => !interventions.includes(each)) };
  });
}
