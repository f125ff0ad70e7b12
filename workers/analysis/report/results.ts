/** The sections of a report that hold its results. */
import type { JudgedExpectation } from '../../core/model/expectation.ts';
import type { Capacity, Fix, Spot, WeakSpots } from '../../core/contract/weak-spots.ts';
import { formatTime } from '../runs/effect/words.ts';
import { printPalette, sweepChart } from '../sweep/report/chart.ts';
import { expectsUsual } from '../sweep/report/limit/verdict.ts';
import { describeKnownLimit, describeNeed, introduceNeeds } from '../sweep/report/prediction-text.ts';
import { formatRate } from '../weak-spots/report/capacity.ts';
import { severityOf } from '../weak-spots/report/ranking.ts';
import { isFixable, listRows, type Row } from '../weak-spots/report/rows.ts';
import { wordsIn, type Language, type Sentences } from '../weak-spots/report/sentences.ts';
import { describeCells, tableColumns } from '../weak-spots/report/table.ts';
import { markup, type Markup } from './markup.ts';
import type { Text } from './report.ts';

/** The number of rows that fit on the page. The others are folded. */
const ROWS_SHOWN = 10;

/** Beyond its limit a system's throughput is below the offered load, so that load is scaled from the limit's. */
function listRates({ loads, limit: { value, throughputPerS } }: Capacity): number[] {
  if (value === null || throughputPerS === null) return [];
  return loads.map(
    ({ scale, runs }) => (scale < value && runs[0]!.metrics['throughputPerS']) || (throughputPerS * scale) / value,
  );
}

function writePrediction({ prediction }: Capacity['limit'], language: Language): Markup | false {
  if (!prediction) return false;
  const needs = prediction.unknown.map((need) => markup`<li>${describeNeed(need, language)}</li>`);
  const unknown = needs.length > 0 && markup`<p>${introduceNeeds(prediction, language)}</p><ul>${needs}</ul>`;
  return markup`<p>${describeKnownLimit(prediction, language)}</p>${unknown}`;
}

export function writeCapacity(capacity: Capacity, text: Text, language: Language): Markup {
  const { loads, expect, limit } = capacity;
  const rates = listRates(capacity);
  const values = rates.map((rate) => ({ value: rate, label: formatRate(rate) }));
  const chart = {
    axes: [{ name: 'rate', values }],
    points: loads.map(({ runs }) => ({ settings: {}, labels: [], runs })),
    metric: 'delayP99Ms',
    expect,
    titles: { x: text('report.chart.x'), y: text('report.chart.y'), key: text('report.chart.key') },
  };
  const svg =
    rates.length > 1 && sweepChart({ ...chart, width: 340, height: 220, log: null, palette: printPalette }).svg;
  const holds = expectsUsual(capacity)
    ? text('report.capacity.usual')
    : text('report.capacity.meets', { expect: expect.join(', ') });
  const [fewest, twice] = [limit.band?.fewest, limit.band?.twice].map((edge) => formatRate(edge?.throughputPerS ?? 0));
  const sentences = [
    text('report.capacity.means', { expect: holds }),
    limit.band !== undefined && text('report.capacity.band', { fewest: fewest!, twice: twice! }),
  ];
  const searched = markup`<p>${sentences.filter(Boolean).join(' ')}</p>${svg && { markup: svg }}`;
  const isUnlimited = limit.prediction?.limit === null && !limit.beyond;
  return markup`<section><h2>${text('report.capacity')}</h2>${!isUnlimited && searched}${writePrediction(limit, language)}</section>`;
}

const isSerious = ({ worst, others }: Row): boolean =>
  [worst, ...others].some((spot) => severityOf(spot) > 1 || spot.missed.length > 0);

/** The count shows a mend even where the worst failure stays. */
export function writeHeadline({ baseline, spots }: WeakSpots, sentences: Sentences, text: Text): Markup {
  const rows = listRows(spots);
  const count = rows.filter(isSerious).length;
  const counted = text((['report.serious.none', 'report.serious.one'] as const)[count] ?? 'report.serious', { count });
  const isGrave = count > 0 || baseline.outage !== null;
  return markup`<span${isGrave && markup` class="grave"`}>${rows.length > 0 && counted}${sentences.verdict(spots)}</span>`;
}

export function writeDiff(diff: readonly string[]): Markup {
  return markup`<pre>${diff.map((line) => (line.startsWith('+') ? markup`<ins>${line}</ins>\n` : `${line}\n`))}</pre>`;
}

/** The best fix with its changed lines, and a remedy that makes it worse. */
function writeFixes(spot: Spot, sentences: Sentences, text: Text, language: Language): Markup {
  const { fixes: [best] = [], rejected = [] } = spot;
  const worse = rejected.find(({ verdict }) => verdict === 'worse');
  const describe = (kind: 'fix' | 'worse', fix: Fix): Markup => {
    const words = text(`report.${kind}`, { title: fix.title[language], gain: sentences.gain(spot, fix) });
    return markup`<p class="${kind}"><b>${words}</b> ${fix.note[language]}</p>`;
  };
  const none = spot.fixes !== undefined && isFixable(spot) && markup`<p>${text('report.fix.none')}</p>`;
  return markup`${best ? markup`${describe('fix', best)}${writeDiff(best.diff)}` : none}${worse ? describe('worse', worse) : null}`;
}

function describeLate(spots: readonly Spot[], text: Text): string | false {
  const limits = spots.flatMap(({ findings }) => findings.map(({ lateAfterMs }) => lateAfterMs)).sort((a, b) => a - b);
  if (limits.length === 0) return false;
  return text('report.late', { time: [...new Set([limits[0]!, limits.at(-1)!].map(formatTime))].join(' – ') });
}

export function writeSpots(
  { baseline, spots }: WeakSpots,
  sentences: Sentences,
  text: Text,
  language: Language,
): Markup {
  const effect = (spot: Spot): string => sentences.effect({ ...spot, missed: [] });
  const fold = (summary: string, folded: readonly Spot[]) => {
    const items = folded.map((spot) => markup`<li><b>${sentences.failure(spot)}</b> · ${effect(spot)}</li>`);
    return items.length > 0 && markup`<details><summary>${summary}</summary><ul>${items}</ul></details>`;
  };
  const row = ({ worst, others }: Row): Markup => {
    const { harms, length, condition } = describeCells(worst, baseline, language);
    const lines = (some: readonly string[]) => some.map((line) => markup`<div>${line || '–'}</div>`);
    const bar = markup`<i style="width: ${Math.round(100 * worst.failedShare)}%"></i>`;
    const details = markup`<details><summary>${text('report.spots.details')}</summary><p>${effect(worst)}</p>${worst.cause && markup`<p>${worst.cause.text[language]}</p>`}</details>`;
    return markup`<tr><th>${sentences.failure(worst)}</th><td>${lines(harms.map(({ who }) => who))}</td>
<td class="bar tint${severityOf(worst)}">${lines(harms.map(({ much }) => much))}${bar}</td><td>${length}</td>
<td>${lines(condition)}${writeFixes(worst, sentences, text, language)}${details}${fold(text('report.spots.others', { count: others.length }), others)}</td></tr>`;
  };
  const heading = tableColumns.map((column) => markup`<th>${wordsIn(language)(`spots.column.${column}`)}</th>`);
  const table = (some: readonly Row[]) =>
    some.length > 0 && markup`<table><thead><tr>${heading}</tr></thead>${some.map(row)}</table>`;
  const rows = listRows(spots);
  const shown = rows.filter((each, at) => at < ROWS_SHOWN || isSerious(each));
  const smaller = rows.filter((each) => !shown.includes(each));
  const method = [
    spots.length > 0 ? text('report.spots.count', { count: spots.length }) : sentences.verdict(spots),
    describeLate(spots, text),
    ...sentences.notes(spots),
  ];
  return markup`<section class="spots"><h2>${text('report.spots')}</h2>
${rows.some(({ worst }) => isFixable(worst) && !worst.fixes) && markup`<p>${text('report.fix.how')}</p>`}${table(shown)}
${smaller.length > 0 && markup`<details><summary>${text('report.spots.more', { count: smaller.length })}</summary>${table(smaller)}</details>`}
${sentences.folded(spots).map((folded) => fold(...folded))}<p>${method.filter(Boolean).join(' ')}</p></section>`;
}

/** The first of these findings that applies is the verdict on an expectation. */
function judgeExpectation({ text: expectation, met, incomplete }: JudgedExpectation, { baseline, spots }: WeakSpots) {
  const missing = spots.filter(({ missed }) => missed.includes(expectation));
  const breaking = missing.filter(({ accepted }) => !accepted);
  const untested = spots.filter(({ tested, accepted }) => !tested && !accepted);
  const findings = [
    { key: 'missed', applies: baseline.missed.includes(expectation), isMet: false, failures: [] },
    { key: 'broken', applies: breaking.length > 0, isMet: false, failures: breaking },
    { key: incomplete ? 'incomplete' : 'written', applies: !met, isMet: false, failures: [] },
    { key: 'untested', applies: untested.length > 0, isMet: false, failures: untested },
    { key: 'accepted', applies: missing.length > 0, isMet: true, failures: [] },
    { key: spots.length > 0 ? 'met' : 'usual', applies: true, isMet: true, failures: [] },
  ] as const;
  return findings.find(({ applies }) => applies)!;
}

export function writeExpectations(
  asWritten: readonly JudgedExpectation[],
  result: WeakSpots,
  sentences: Sentences,
  text: Text,
) {
  const rows = asWritten.map((judged) => {
    const { key, isMet, failures } = judgeExpectation(judged, result);
    const failure = failures[0] ? sentences.failure(failures[0]) : '';
    const words = text(`report.expectation.${key}`, { count: failures.length, total: result.spots.length, failure });
    return markup`<tr><th>${judged.text}</th><td${!isMet && markup` class="missed"`}>${words}</td></tr>`;
  });
  return rows.length > 0 && markup`<section><h2>${text('report.expectations')}</h2><table>${rows}</table></section>`;
}
