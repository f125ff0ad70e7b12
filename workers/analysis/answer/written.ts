/** Evaluates a scenario's expectations on its two runs, and fills in its answer template. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import { judgeExpectations, parseExpectation, type JudgedExpectation } from '../../core/model/expectation.ts';
import {
  FIGURES_SHOWN,
  figureSources,
  formatFigure,
  listAnswerSlots,
  type AnswerFigure,
  type ComparedFigure,
  type FigureTrack,
  type FigureValue,
  type RunDifference,
} from '../../core/model/presentation/answer.ts';
import { textInLanguage, type Fact, type LessonText } from '../../core/model/presentation/lesson.ts';
import type { Suggestion } from '../../core/model/presentation/suggestion.ts';
import { lookUp } from '../../core/util/names.ts';
import { checkExpectation } from '../../io/scenarios/expectations.ts';
import { InputError, shown } from '../../io/text/input-error.ts';
import type { Figures } from '../figures.ts';
import { checkFacts } from '../runs/fact-names.ts';
import { ANSWER_FIGURES, countOf, isSinceAction, metricOf, type Wanted } from './run-watch.ts';
import type { TwoRuns } from './two-runs.ts';

/** One expected result with the suggestion, and `without` it. */
export type JudgedResult = JudgedExpectation & { readonly without: Omit<JudgedExpectation, 'text'> };

/** A figure, a comparison operator, and a bound that may be a multiple of `before`. */
const EXPECTATION = /^ *(.*?) *([<>=!]+) *(?:(\d+(?:\.\d+)?) *\* *(?=before *$))?(.*?) *$/;
const PREFIX = /^(?:(before|increase|decrease)\.)?(.*)$/s;

/** The facts that name the same notes, roles and nodes as a figure. */
function factsAbout({ count, first, last, role, node, route }: AnswerFigure): Fact[] {
  const note = count ?? first ?? last;
  return [
    ...(note === undefined ? [] : [{ kind: 'notes', note } as const]),
    ...(role === undefined ? [] : [{ kind: 'roles', role } as const]),
    ...[node ?? [], route ?? []].flat().map((id) => ({ kind: 'node', node: id, up: true }) as const),
  ];
}

/** @throws InputError for a note, role, node or check that the run does not have */
export function wantedBy({ expect = [], figures = [] }: Suggestion, kernel: Kernel): Wanted {
  const facts = expect.filter((each) => typeof each !== 'string');
  checkFacts(facts, kernel, 'suggestion.expect');
  checkFacts(figures.flatMap(factsAbout), kernel, 'suggestion.figures');
  const twice = figures.findIndex((figure) => figureSources.filter((source) => source in figure).length > 1);
  if (twice >= 0) throw new InputError('suggestion.figure', { path: `suggestion.figures[${twice}]` });
  return { facts, figures };
}

/**
 * `NAME` is a figure of the changed run, and `before.NAME` of the unchanged one. `increase.NAME` and `decrease.NAME`
 * have a value only if the figure has moved in that direction, so that "later" is never said of something earlier.
 * @returns undefined if neither run has the figure
 */
function valueOf(reference: string, after: Figures, before: Figures): FigureValue | undefined {
  // A group may have the same name as a prefix.
  if (lookUp(after, reference) !== undefined) return lookUp(after, reference);
  const [, prefix, name = ''] = PREFIX.exec(reference)!;
  const now = lookUp(after, name);
  const was = lookUp(before, name);
  if (now === undefined && was === undefined) return undefined;
  if (prefix === undefined || prefix === 'before') return (prefix ? was : now) ?? null;
  if (typeof now !== 'number' || typeof was !== 'number') return null;
  const change = prefix === 'increase' ? now - was : was - now;
  return change > 0 ? change : null;
}

/** A text can only be equal or not, and `none` stands for no value. */
function judgeText(text: string, after: Figures, before: Figures): Omit<JudgedExpectation, 'text'> {
  const [, name = '', sign = '', factor = 1, written = ''] = EXPECTATION.exec(text) ?? [];
  const value = valueOf(name, after, before) ?? null;
  const bound = written === 'before' ? (lookUp(before, name) ?? null) : written;
  if (typeof value === 'string' || written === 'none') {
    const isEqual = value === (written === 'none' ? null : bound);
    return { value, met: sign === '!=' ? !isEqual : sign.startsWith('=') && isEqual };
  }
  const absolute = `${name} ${sign} ${typeof bound === 'number' ? (Number(factor) * bound).toFixed(20) : bound}`;
  return { value, met: parseExpectation(absolute) !== null && judgeExpectations([absolute], () => value)[0]!.met };
}

/** @throws InputError for an expectation that is wrong, and for a figure or slot that neither run has */
function checkFigureNames({ expect = [], figures = [], answer = '' }: Suggestion, runs: TwoRuns, known: Known): void {
  const { scenario, registry } = runs.with.kernel.setup;
  const own = [...figures.map(({ name }) => name), ...ANSWER_FIGURES];
  for (const [index, each] of expect.entries()) {
    if (typeof each !== 'string') continue;
    const [, reference = each, sign = '', , bound = ''] = EXPECTATION.exec(each) ?? [];
    const name = PREFIX.exec(reference)![2]!;
    // Only the name and the syntax are checked, so any number can stand for the bound.
    const plain = `${name} ${sign} ${bound === 'before' || bound === 'none' ? 0 : bound}`;
    const path = `suggestion.expect[${index}]`;
    if (!own.includes(name)) {
      checkExpectation(plain.trim(), scenario, registry, path);
    } else if (/[<>]/.test(sign) && !parseExpectation(plain)) {
      throw new InputError('expect.syntax', { path, found: shown(each) });
    }
  }
  const unknown = [...own, ...slotsOf(answer)].find((name) => known(name) === undefined);
  if (unknown !== undefined) throw new InputError('scenario.reference', { path: 'suggestion', found: shown(unknown) });
}

/** Looks up a figure as `valueOf` does. */
type Known = (reference: string) => FigureValue | undefined;

function slotsOf(answer: LessonText): string[] {
  return [textInLanguage('en', answer), textInLanguage('zh', answer)].flatMap(listAnswerSlots);
}

/** Null if there is no written answer, or one of its slots has no value. */
function fillIn({ answer }: Suggestion, known: Known): RunDifference['written'] {
  if (answer === undefined) return null;
  const slots: [string, string][] = [];
  for (const slot of slotsOf(answer)) {
    const value = known(slot) ?? null;
    if (value === null) return null;
    slots.push([slot, formatFigure(slot, value)]);
  }
  return { text: answer, slots: Object.fromEntries(slots) };
}

function trackOf(figure: AnswerFigure, { without, with: changed }: TwoRuns): FigureTrack {
  const count = countOf(figure);
  return {
    isSinceAction: isSinceAction(figure),
    metric: metricOf(figure),
    ...(count && { atAction: { without: without.workBefore[count], with: changed.workBefore[count] } }),
    without: without.historyOf(figure),
    with: changed.historyOf(figure),
  };
}

type WrittenAnswer = Required<Pick<RunDifference, 'written' | 'figures' | 'tracks'>> & {
  readonly results: readonly JudgedResult[];
  readonly measured: readonly ComparedFigure[];
};

/** @throws InputError for a figure that neither run has */
export function judgeWritten(suggestion: Suggestion, runs: TwoRuns): WrittenAnswer {
  const before = runs.without.figures(runs.until);
  const after = runs.with.figures(runs.until);
  const known: Known = (reference) => valueOf(reference, after, before);
  checkFigureNames(suggestion, runs, known);
  const { expect = [], figures = [] } = suggestion;
  const results = expect.map((each): JudgedResult => {
    if (typeof each === 'string') {
      return { text: each, ...judgeText(each, after, before), without: judgeText(each, before, before) };
    }
    const without = { value: null, met: runs.without.facts.allHold([each]) };
    return { text: JSON.stringify(each), value: null, met: runs.with.facts.allHold([each]), without };
  });
  const holds = !runs.isCutShort && results.every(({ met }) => met);
  const compare = (name: string) => ({ name, without: known(`before.${name}`) ?? null, with: known(name) ?? null });
  const listed = figures.filter(({ label }) => label !== undefined).slice(0, FIGURES_SHOWN);
  return {
    results,
    written: holds ? fillIn(suggestion, known) : null,
    figures: listed.map(({ name, label }) => ({ ...compare(name), label: label! })),
    measured: figures.map(({ name }) => compare(name)),
    tracks: listed.map((figure) => trackOf(figure, runs)),
  };
}
