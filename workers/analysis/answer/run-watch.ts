/** Follows one run from the action on, and reads its figures at the end. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import { findNode } from '../../core/kernel/world.ts';
import type { NoteArgs, TapeEvent } from '../../core/model/event.ts';
import type { WorkReport } from '../../core/model/headline.ts';
import {
  figureSources,
  type AnswerFigure,
  type FigureHistory,
  type FigureValue,
} from '../../core/model/presentation/answer.ts';
import type { Fact } from '../../core/model/presentation/lesson.ts';
import { MILLISECOND, timeBetween, type Nanoseconds } from '../../core/model/time.ts';
import type { Agreement } from '../../core/model/work/account.ts';
import { measureWork, outcomesSince, type Outcomes } from '../../core/model/work/measure.ts';
import { sumOutagesOnClock } from '../../core/model/work/outages.ts';
import { isObject } from '../../core/util/json.ts';
import { lookUp } from '../../core/util/names.ts';
import { readFigures, type Figures } from '../figures.ts';
import { FactWatch, notesOf, viewsOf } from '../runs/facts.ts';
import { listFailedChecks, WorkRecorder } from '../runs/recorder.ts';
import { pathBetween } from '../paths.ts';

/** The facts and figures to collect during a run. */
export type Wanted = { readonly facts: readonly Fact[]; readonly figures: readonly AnswerFigure[] };

/** The figures that an answer has beyond those of `expect`. */
export const ANSWER_FIGURES = ['outcome', 'outageMs', 'failedChecks', 'allowedLosses'] as const;

type Sighting = { readonly time: Nanoseconds; readonly args: NoteArgs };
type Sightings = { count: number; first?: Sighting; last?: Sighting };

/** A figure is read at each of its first changes, and then ever more seldom: one more is skipped after this many. */
const READINGS_EXACT = 200;

/** A figure's values so far. It is read again once its `changes` exceed `due`. */
type Followed = { changes: number; due: number; readonly history: FigureHistory[number][] };

/** The count of the live metrics that a figure takes from the action on. */
export function countOf({ since }: AnswerFigure) {
  return (['offered', 'done', 'late', 'failed'] as const).find((count) => count === since);
}

/** The count or metric of every run that a figure stands for; null if only a `RunWatch` can measure the figure. */
export function metricOf(figure: AnswerFigure): string | null {
  const { name, metric = name } = figure;
  const hasOtherSource = figureSources.some((source) => source !== 'metric' && source in figure);
  return countOf(figure) ?? (hasOtherSource || ANSWER_FIGURES.some((each) => each === metric) ? null : metric);
}

export function isSinceAction({ name, metric = name, since, count, first, last, sent }: AnswerFigure): boolean {
  return (since ?? count ?? first ?? last ?? sent) !== undefined || metric === 'outageMs';
}

/** The notes or messages of an event that a figure counts, each with its arguments. */
function matchesOf(event: TapeEvent, { count, first, last, slots = {}, sent, node }: AnswerFigure): NoteArgs[] {
  if (node !== undefined && node !== event.node) return [];
  const note = count ?? first ?? last;
  if (note !== undefined) return notesOf(event, { note, slots });
  return event.effects.flatMap((effect) => {
    if (effect.kind !== 'send') return [];
    const kind = isObject(effect.message) ? effect.message['kind'] : effect.message;
    return sent === event.process || sent === kind ? [{}] : [];
  });
}

export function readAgreement({ folds, world }: Kernel): Agreement | null {
  return folds.accounts(world)[0]?.kept.account.agreement ?? null;
}

export class RunWatch {
  readonly kernel: Kernel;
  readonly facts: FactWatch;
  readonly work: WorkRecorder;
  /** How many messages each consumer has handled. */
  readonly handled = new Map<string, number>();
  readonly #from: Nanoseconds;
  readonly workBefore: Outcomes;
  readonly metricsBefore: { readonly [name: string]: number | null };
  readonly agreementBefore: Agreement | null;
  readonly #figures: readonly AnswerFigure[];
  readonly #sightings = new Map<AnswerFigure, Sightings>();
  readonly #followed = new Map<AnswerFigure, Followed>();

  /** @param kernel paused just before the action, whose time is `from` */
  constructor(kernel: Kernel, from: Nanoseconds, { facts, figures }: Wanted) {
    this.kernel = kernel;
    this.facts = new FactWatch(kernel, facts);
    this.work = new WorkRecorder(kernel, { from, to: Infinity });
    this.metricsBefore = this.metrics(from);
    this.#from = from;
    this.workBefore = kernel.folds.outcomes(kernel.world);
    this.agreementBefore = readAgreement(kernel);
    this.#figures = figures;
    for (const figure of figures) {
      if (figure.count ?? figure.first ?? figure.last ?? figure.sent) this.#sightings.set(figure, { count: 0 });
      // An outage is judged in hindsight, so its length has no history.
      const isOutage = (figure.metric ?? figure.name) === 'outageMs';
      // The page reads a metric from the run itself, and does not show a figure without a label.
      if (isOutage || metricOf(figure) !== null || figure.label === undefined) continue;
      this.#followed.set(figure, { changes: 0, due: 0, history: [] });
      this.#record(figure, { event: -1, time: from });
    }
  }

  step(until: Nanoseconds): void {
    const event = this.kernel.step(until);
    if (!event) return;
    this.facts.see(event);
    const { length: count } = notesOf(event, { note: 'broker.handle' });
    if (count > 0) this.handled.set(event.node!, (this.handled.get(event.node!) ?? 0) + count);
    for (const [figure, seen] of this.#sightings) {
      for (const args of matchesOf(event, figure)) {
        seen.count++;
        seen.last = { time: event.time, args };
        seen.first ??= seen.last;
        this.#record(figure, event);
      }
    }
    // The other figures are costly to read, and hardly change without a note or an action.
    if (!event.effects.some(({ kind }) => kind === 'note') && event.input.kind !== 'intervention') return;
    for (const figure of this.#followed.keys()) if (!this.#sightings.has(figure)) this.#record(figure, event);
  }

  historyOf(figure: AnswerFigure): FigureHistory {
    const history = this.#followed.get(figure)?.history ?? [];
    // The time of the last note says when something was complete, and has no value before.
    return figure.last && figure.slot === undefined ? history.slice(-1) : history;
  }

  /** Adds to the history of a figure that an event may have changed. */
  #record(figure: AnswerFigure, { event, time }: Pick<TapeEvent, 'event' | 'time'>): void {
    const followed = this.#followed.get(figure);
    if (!followed) return;
    const isDue = ++followed.changes > followed.due;
    if (isDue) followed.due = followed.changes + Math.floor(followed.changes / READINGS_EXACT);
    // A count costs nothing to read, so its latest value is always exact.
    else if (this.#sightings.has(figure)) followed.history.pop();
    else return;
    followed.history.push([event, this.#read(figure, () => this.#ownFigures(time), time) ?? null]);
  }

  report(until: Nanoseconds): WorkReport {
    const { world, folds } = this.kernel;
    return folds.report(world, this.kernel.readingTime(until))!;
  }

  metrics(until: Nanoseconds): RunWatch['metricsBefore'] {
    return this.kernel.folds.metricValues(this.kernel.world, this.kernel.readingTime(until));
  }

  /** The headline over the time from the action on. */
  workSince(until: Nanoseconds) {
    const { world, folds } = this.kernel;
    const all = folds.outcomes(world, this.kernel.readingTime(until));
    return measureWork([outcomesSince(this.workBefore, all)], { from: this.#from, to: until });
  }

  #ownFigures(until: Nanoseconds): Figures {
    const { headline, outages } = this.report(until);
    const { value = null } = headline.agreement ?? {};
    return {
      outcome: value === null ? null : this.nameOf(value),
      outageMs: sumOutagesOnClock(outages, this.#from, until) / MILLISECOND,
      failedChecks: listFailedChecks(this.kernel).length,
      allowedLosses: this.kernel.world.losses.length,
    };
  }

  /** The standard figures of every run, plus the requested ones. */
  figures(until: Nanoseconds): Figures {
    const usual = { ...this.#ownFigures(until), ...readFigures(this.kernel, this.kernel.readingTime(until)) };
    const wanted = this.#figures.map((figure) => [figure.name, this.#read(figure, () => usual, until)]);
    return { ...usual, ...Object.fromEntries(wanted) };
  }

  /** A node's name as people read it; any other text stays as it is. */
  nameOf(id: string): string {
    const { world } = this.kernel;
    const spec = world.nodes[findNode(world, id)]?.spec;
    return spec?.name ?? spec?.label ?? id;
  }

  /** @returns undefined for a metric that the run does not have */
  #read(figure: AnswerFigure, usual: () => Figures, until: Nanoseconds): FigureValue | undefined {
    const { name, metric = name, since, first, last, slot, role, number, node, route } = figure;
    const seen = this.#sightings.get(figure);
    if (seen) return first || last ? this.#valueOf(first ? seen.first : seen.last, slot) : seen.count;
    if (since === 'state') return this.report(until).headline.state;
    if (since) return this.workSince(until)[since];
    if (route) return this.#textOf(pathBetween(this.kernel, ...route)?.nodes ?? null, ' → ');
    if (!role && !number) return lookUp(usual(), metric);
    const { world } = this.kernel;
    const viewsByNode = world.nodes
      .filter(({ spec }) => (node ?? spec.id) === spec.id)
      .map((each) => viewsOf(world, each));
    if (!number) return viewsByNode.filter((views) => views.some((view) => view.role === role)).length;
    const numbers = viewsByNode.flat().flatMap((view) => lookUp(view.numbers, number) ?? []);
    return numbers.length === 0 ? null : numbers.reduce((sum, each) => sum + each, 0);
  }

  /** The value of a note's slot, or without a slot the time from the action to that note (ms). */
  #valueOf(sighting: Sighting | undefined, slot: string | undefined): FigureValue {
    if (!sighting) return null;
    if (slot === undefined) return timeBetween(this.#from, sighting.time) / MILLISECOND;
    const value = lookUp(sighting.args, slot) ?? null;
    return typeof value === 'number' ? value : this.#textOf(value, ', ');
  }

  #textOf(value: NoteArgs[string], separator: string): string | null {
    if (value === null) return null;
    return [value]
      .flat()
      .map((item) => this.nameOf(String(item)))
      .join(separator);
  }
}
