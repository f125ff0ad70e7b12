import type { Answered } from '../../../analysis/answer/answer.ts';
import { runPartsAlone } from '../../../analysis/answer/parts-alone.ts';
import { answerSuggestion } from '../../../analysis/answer/suggestion.ts';
import { texts } from '../../../analysis/answer/text.en.ts';
import { plainText } from '../../../analysis/key-steps/plain-text.ts';
import { startSuggested } from '../../../analysis/key-steps/suggested.ts';
import { formatDelay } from '../../../analysis/runs/effect/words.ts';
import type { Runnable } from '../../../analysis/runs/run.ts';
import type { PartAlone } from '../../../core/contract/answer.ts';
import { describeCondition } from '../../../core/model/condition.ts';
import {
  formatFigure,
  slotsOf,
  splitAnswer,
  type AnswerSentence,
  type ComparedFigure,
} from '../../../core/model/presentation/answer.ts';
import { textInLanguage } from '../../../core/model/presentation/lesson.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { finish } from '../../../core/util/finish.ts';
import { registryFor } from '../../../io/scenarios/needs.ts';
import { warningsOf } from '../../../io/scenarios/warnings.ts';
import { CommandError, jsonText, table, linesText } from '../../system/terminal.ts';
import { describeSteps, findSuggestedSteps, metricName } from './key-steps.ts';
import { answerLastAction } from './last-action.ts';
import { addedInterventions, loadScenario, prepared, type ScenarioOptions } from '../shared/prepare.ts';
import { showPauses } from '../shared/execution.ts';
import { noEffect } from '../../unused-options.ts';
import { warn } from '../shared/warnings.ts';
import { strictStatus, type StrictOptions } from '../../system/strict.ts';
import { judgeAsWritten } from '../shared/gaps.ts';
import { describeOutcome } from './followed.ts';
import type { Context } from '../shared/context.ts';

export type TryOptions = StrictOptions & ScenarioOptions & { readonly json?: true; readonly with?: string };

type Question = { readonly text: string; readonly suggestion?: Scenario['suggestion'] };

/** The hint with the command of the search that the suggestion opens, if any. A single run may miss what that finds. */
function searchHint(name: string, { suggestion }: Question): string {
  if (suggestion?.open !== 'explore' && suggestion?.open !== 'hunt') return '';
  const command = ['netsplit', suggestion.open, name, ...(suggestion.bugs ?? []).map((bug) => `--bug ${bug}`)];
  return `\nThis is one run. The suggestion goes on with a search, which "try" does not run: ${command.join(' ')}\n`;
}

/** A sentence without the page's markup. The command line shows a check by its name alone. */
function sentenceText(sentence: AnswerSentence, { topology }: Scenario): string {
  const args = slotsOf(sentence, 'en');
  const names = new Map(topology.nodes.map(({ id, name, label }) => [id, name ?? label]));
  const violation = `The check "${String(args['violation'])}" fails`;
  const nameOf = (id: unknown, isNode: boolean) => (isNode ? names.get(String(id)) : undefined);
  return plainText(sentence.key, { ...args, violation }, texts, nameOf);
}

function answerText({ written, sentences }: Answered, { scenario }: Runnable): string {
  if (!written) return sentences.map((sentence) => sentenceText(sentence, scenario)).join(' ');
  const pieces = splitAnswer(textInLanguage('en', written.text));
  return pieces.map((piece, at) => (at % 2 === 0 ? piece : written.slots[piece])).join('');
}

function figureRow({ name, label, without, with: now }: ComparedFigure): string[] {
  return [
    label === undefined ? metricName(name) : textInLanguage('en', label),
    ...[without, now].map((value) => formatFigure(name, value ?? 'none')),
  ];
}

function listAllFigures({ figures, measured }: Answered): ComparedFigure[] {
  const shown = figures.map(({ label: _label, ...figure }) => figure);
  return [...shown, ...measured.filter(({ name }) => !shown.some((figure) => figure.name === name))];
}

function resultRow({ text, without, ...result }: Answered['results'][number]): string[] {
  const cell = ({ met, value }: typeof without): string => {
    const figure = typeof value === 'number' ? Number(value.toPrecision(6)) : value;
    return `${met ? 'met' : 'missed'}${figure === null ? '' : ` (${figure})`}`;
  };
  return [text, cell(result), cell(without)];
}

/** The figures of a written answer count from the start or from the action, as its author has chosen. */
function periodText({ written, from, until }: Answered): string {
  const start = written || from === 0 ? 'up' : `from ${formatDelay(from)}`;
  return `The runs are compared ${start} to ${formatDelay(until)}.`;
}

function runSuggestedAlone(run: Runnable, { until }: Answered): PartAlone[] {
  const { suggestion = {}, opening } = run.scenario;
  if (!suggestion.do || suggestion.compares || opening.beside) return [];
  const [unchanged, changed] = [{}, suggestion].map((each) => finish(startSuggested(run, each))[0]!);
  return finish(runPartsAlone(unchanged!.setup, changed!.setup, until));
}

function aloneText(parts: readonly PartAlone[]): string {
  if (parts.length === 0) return '';
  const harmful = parts.filter(({ harmed }) => harmed > 0);
  if (harmful.length === 0) return '\nNo part does harm alone.\n';
  const rows = harmful.map(({ target, units, conditions: [condition] }) => [
    target,
    units.map(({ count, name }) => `${formatFigure('', count)} ${name.en}`).join(', '),
    condition ? describeCondition(condition, 'en') : '',
  ]);
  const others = parts.slice(harmful.length).map(({ target }) => target);
  const rest = others.length === 0 ? [] : [[others.length === 1 ? others[0]! : `${others.length} others`, '0', '']];
  return `\n${table(['part alone', 'harmed', 'condition'], [...rows, ...rest])}`;
}

function reportText(
  answer: string,
  question: Question,
  answered: Answered,
  keySteps: ReturnType<typeof describeSteps>,
): string {
  const stepRows = keySteps.flatMap(({ time, isSpan, text, reason }) => [
    [`${isSpan ? 'by ' : ''}${(Math.floor(time / MILLISECOND) / 1000).toFixed(3)} s`, text],
    ...(reason ? [['', `  ${reason}`]] : []),
  ]);
  const { figures, results } = answered;
  const [without, changed] = question.suggestion?.compares ? ['A', 'B'] : ['without', 'with'];
  const missed =
    question.suggestion?.answer && !answered.written ? ['The written answer does not hold. What differs:'] : [];
  const lines = [question.text, ...missed, answer, periodText(answered)].filter((line) => line !== '');
  return [
    linesText(lines),
    ...(stepRows.length === 0 ? [] : [table(['time', 'key step'], stepRows)]),
    ...(figures.length === 0 ? [] : [table(['figure', without, changed], figures.map(figureRow))]),
    ...(results.length === 0 ? [] : [table(['expected', changed, without], results.map(resultRow))]),
  ].join('\n');
}

/** Answers a scenario's question, or the last action of `--with`. @returns 1 where an expectation is missed */
export async function trySuggestion(context: Context, name: string, options: TryOptions): Promise<number> {
  const { terminal, catalog } = context;
  const found = await loadScenario(name, options, context);
  // A setting may exchange the scenario's protocols for others.
  const registry = await registryFor(found.scenario, catalog);
  const { scenario, warnings } = prepared({ scenario: found.scenario, registry }, options);
  warn([...warnings, ...warningsOf(scenario, registry)], terminal);
  const run = { scenario, registry };
  const last =
    options.with === undefined
      ? null
      : await answerLastAction(scenario, addedInterventions(options.with, run), context);
  if (last?.doesNothing) terminal.fail(`netsplit: ${noEffect('The last action of --with', 'on its target')}`);
  const answered = last?.answered ?? finish(answerSuggestion(run), showPauses(terminal, 'Comparing both runs'));
  const question =
    last?.isSuggested === false
      ? { text: scenario.opening.beside ? 'What changed in run A?' : 'What changed?' }
      : { text: scenario.text.en.try, suggestion: scenario.suggestion };
  const { stoppedAt, results, written } = answered;
  if (stoppedAt !== null && results.length > 0) {
    throw new CommandError('the two runs have too many events to judge their expectations: shorten "until"');
  }
  const story = last ?? (await findSuggestedSteps(run, found.scenario, catalog));
  if ('missing' in story) warn([{ key: 'warning.key-step', args: { step: JSON.stringify(story.missing) } }], terminal);
  const keySteps = describeSteps(story.steps, run);
  const alone = last?.alone ?? runSuggestedAlone(run, answered);
  const document = {
    scenario: scenario.id,
    question: question.text,
    answer: last?.followed ? describeOutcome(last.followed, run) : answerText(answered, run),
    keySteps: keySteps.map(({ time, text, reason }) => ({ time, text, reason })),
    isWritten: written !== null,
    until: answered.until,
    stoppedAt,
    figures: listAllFigures(answered),
    ...(alone.length > 0 && { alone: alone.map(({ target, harmed }) => ({ target, harmed })) }),
    expectations: answered.results,
  };
  await terminal.write(
    options.json
      ? jsonText(document)
      : reportText(document.answer, question, answered, keySteps) + aloneText(alone) + searchHint(name, question),
  );
  if (results.some(({ met }) => !met)) return 1;
  return judgeActed(run, results.length > 0, options, context);
}

/** The status by the scenario's own expectations, with the actions of `--with`. */
async function judgeActed(run: Runnable, hasResults: boolean, options: TryOptions, context: Context): Promise<number> {
  const { scenario, registry } = run;
  const isSeedGiven = options.seed !== undefined;
  const acted = { ...scenario, interventions: [...scenario.interventions, ...addedInterventions(options.with, run)] };
  const subject = options.with === undefined ? {} : { subject: 'With the actions of --with, the scenario' };
  context.terminal.progress?.('Judging the expectations');
  const gaps = await judgeAsWritten({ scenario: acted, registry }, context, { ...subject, isSeedGiven });
  const isEmpty = !hasResults && !scenario.expect?.length;
  const unchecked = isEmpty && 'There is nothing to check: the suggestion has no "expect".';
  return strictStatus([unchecked, ...gaps], { ...options, expect: scenario.expect }, context.terminal);
}
