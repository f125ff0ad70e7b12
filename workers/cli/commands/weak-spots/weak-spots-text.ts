/** The result of a search for weak spots as text: a table, the fixes, and on request the details of each failure. */
import { sortOut } from '../../../analysis/weak-spots/report/ranking.ts';
import { isFixable, listRows } from '../../../analysis/weak-spots/report/rows.ts';
import { Sentences, wordsIn } from '../../../analysis/weak-spots/report/sentences.ts';
import { describeCells, tableColumns } from '../../../analysis/weak-spots/report/table.ts';
import type { Fix, Spot } from '../../../core/contract/weak-spots.ts';
import { allSingleFaults } from '../../../core/model/fault.ts';
import type { Layout } from '../../system/layout.ts';
import type { WeakSpotsResult } from './weak-spots-result.ts';

const USELESS_SHOWN = 4;

function writeTable(spots: readonly Spot[], sentences: Sentences, layout: Layout): string {
  const heading = tableColumns.map((column) => wordsIn('en')(`spots.column.${column}`));
  const rows = spots.map((spot) => {
    const { harms, length, condition } = describeCells(spot, sentences.baseline, 'en');
    return [[sentences.failure(spot)], harms.map(({ who }) => who), harms.map(({ much }) => much), [length], condition];
  });
  return layout.wrappedTable(heading, rows);
}

function describeFixes(spot: Spot, sentences: Sentences, { item, code }: Layout): string[] {
  if (!spot.fixes || !isFixable(spot)) return [];
  const { fixes, rejected = [] } = spot;
  const describe = (fix: Fix): string => `${fix.text}: ${sentences.gain(spot, fix)}. ${fix.note.en}`.trim();
  const withVerdict = (meant: string) => rejected.filter(({ verdict }) => verdict === meant);
  const smallest = withVerdict('no-help').sort((a, b) => a.set.length - b.set.length);
  const useless = fixes.length === 0 ? smallest.slice(0, USELESS_SHOWN).map(({ text }) => text) : [];
  return [
    item(`When ${sentences.failure(spot)}:`, 0),
    ...fixes.flatMap((fix) => [item(`Fix: ${describe(fix)}`, 1), code(fix.diff, 'diff', 2)]),
    ...(fixes.length + rejected.length === 0 ? [item('No fix was tried.', 1)] : []),
    ...(useless.length > 0 ? [item(`None of these helps: ${useless.join('; ')}.`, 1)] : []),
    ...withVerdict('harms')
      .slice(-1)
      .map((fix) => item(`Not offered: ${describe(fix)}`, 1)),
    ...withVerdict('worse')
      .slice(0, 1)
      .map((fix) => item(`Makes it worse: ${describe(fix)}`, 1)),
  ];
}

/** For each expectation that only failures miss: how many do. */
function describeMissed({ baseline, spots }: WeakSpotsResult, sentences: Sentences): string[] {
  const checked = spots.filter(({ accepted }) => !accepted);
  const missed = new Set(checked.flatMap((spot) => spot.missed).filter((each) => !baseline.missed.includes(each)));
  return [...missed].map((expectation) => {
    const missing = checked.filter((spot) => spot.missed.includes(expectation));
    const count = `${missing.length} of ${spots.length} failures`;
    return `It ${sentences.missed([expectation], missing[0]!)} in ${count}, such as when ${sentences.failure(missing[0]!)}.`;
  });
}

/** Every failure with all its figures and its whole reason, and the lines that repeat the harmful ones. */
function writeDetails(spots: readonly Spot[], sentences: Sentences, { line, item, code }: Layout): string {
  const { harmful } = sortOut(spots);
  const describe = (spot: Spot, depth: number): string =>
    item(`${sentences.failure(spot)}: ${sentences.effect(spot)}`, depth) +
    (spot.reason ? item(spot.reason, depth + 1) : '');
  const folded = sentences.folded(spots).flatMap(([heading, some]) => {
    return [item(`${heading}:`, 0), ...some.map((spot) => describe(spot, 1))];
  });
  const repeats = harmful.map(({ events, seed, untilMs }) => `${events}  # --seed ${seed} --until ${untilMs / 1000}s`);
  const how = 'To see a failure again, put its line in the place of the scenario’s events, and give "run" the options:';
  const details = [...harmful.map((spot) => describe(spot, 0)), ...folded].join('');
  return repeats.length > 0 ? `${details}\n${line(how)}${code(repeats, 'yaml', 0)}` : details;
}

/** Counts the failures that have no row. */
function describeRest(spots: readonly Spot[], rows: number, sentences: Sentences): string[] {
  const others = sortOut(spots).harmful.length - rows;
  const rest = [
    ...(others > 0 ? [`${others} more at the same parts`] : []),
    ...sentences.folded(spots).map(([heading]) => heading),
  ];
  const hint = '--verbose lists every failure, with its whole reason and the line that repeats it.';
  return [...(rest.length > 0 ? [`Without a row: ${rest.join(', ')}.`] : []), ...(spots.length > 0 ? [hint] : [])];
}

export function describeWeakSpots(result: WeakSpotsResult, layout: Layout, isVerbose: boolean): string {
  const { baseline, spots, tried, total } = result;
  const sentences = new Sentences(baseline, 'en');
  const rows = listRows(spots).map(({ worst }) => worst);
  const faults = allSingleFaults.filter((fault) => spots.some((spot) => spot.fault === fault));
  const scope = faults.length > 0 ? [`Faults tried: ${faults.join(', ')}. The page uses --faults all.`] : [];
  const closing = [
    ...describeMissed(result, sentences),
    ...(isVerbose ? [] : describeRest(spots, rows.length, sentences)),
    ...scope,
    sentences.notes(spots).join(' '),
  ];
  return [
    layout.line(tried < total ? `Only ${tried} of ${total} failures were tried.` : sentences.verdict(spots)),
    rows.length > 0 && writeTable(rows, sentences, layout),
    rows.flatMap((spot) => describeFixes(spot, sentences, layout)).join(''),
    closing.filter(Boolean).map(layout.line).join(''),
    isVerbose && writeDetails(spots, sentences, layout),
  ]
    .filter(Boolean)
    .join('\n');
}
