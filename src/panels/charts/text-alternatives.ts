/** Text alternatives of a chart: a summary and a table. */
import type { NoteArgs } from '../../../workers/core/model/event.ts';
import { formatCount } from '../../base/i18n/format.ts';
import type { Translate } from '../../base/i18n/text.ts';
import { formatAmount, formatTick } from './amounts.ts';
import { lineName, ofKind, logName, withRun, nodesOf, type ChartOf, type ChartGroup, type RunChart } from './groups.ts';
import { highest, topLine, valueAt } from './drawings/lines.ts';
import { timeScale } from './scales.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import type { Table } from './NumberTable.tsx';
import { maxBy } from '../../../workers/core/util/list.ts';

/** The table cell for an unknown value. */
const NOTHING = '–';

/** A chart summed up in one sentence for each run; empty before anything was measured. */
export function summaryOf(group: ChartGroup, text: Translate): string {
  const sentences = group.of.flatMap((own) => {
    const said = sentenceOf(own, group, text);
    if (!said) return [];
    const sentence = text(runtimeKey(said.key), said.args);
    return own.run === null ? sentence : text('charts.summary.run', { run: own.run, sentence });
  });
  const [one, other] = sentences;
  return other === undefined ? (one ?? '') : text('charts.summary.both', { one: one!, other });
}

/** How many samples a chart is made of, in words: `548 requests`. */
export function countText({ count, counted }: ChartOf<'percentiles'>, text: Translate): string {
  return text(runtimeKey(counted), { count, shown: formatCount(count) });
}

function percentileText({ points, unit }: ChartOf<'percentiles'>, percent: number): string | null {
  const point = points.find((candidate) => candidate.percent === percent);
  return point ? formatAmount(point.value, unit) : null;
}

function sentenceOf(
  { chart, names }: RunChart,
  { now }: ChartGroup,
  text: Translate,
): { readonly key: string; readonly args: NoteArgs } | null {
  switch (chart.kind) {
    case 'lines': {
      const top = topLine(chart.lines);
      if (!top || top.points.length === 0) return null;
      const args = {
        top: lineName(top, names, text),
        now: formatAmount(valueAt(top, now) ?? 0, chart.unit),
        most: formatAmount(highest(top), chart.unit),
      };
      return { key: 'charts.summary.lines', args };
    }
    case 'percentiles': {
      const median = percentileText(chart, 50);
      const p99 = percentileText(chart, 99);
      return median === null || p99 === null
        ? null
        : { key: 'charts.summary.percentiles', args: { counted: countText(chart, text), median, p99 } };
    }
    case 'readers': {
      const most = farthestBehind(chart);
      return most ? { key: 'charts.summary.readers', args: { ...most, count: formatCount(most.count) } } : null;
    }
    case 'shares': {
      const top = maxBy(chart.bars, ({ part }) => part);
      if (!top || chart.count === 0) return null;
      const args = { top: names.node(top.node), part: formatAmount(top.part, 'part') };
      return top.capacity === undefined
        ? { key: 'charts.summary.shares', args }
        : { key: 'charts.summary.shares.capacity', args: { ...args, capacity: formatAmount(top.capacity, 'part') } };
    }
  }
}

/** The reader with the greatest lag, and its log. */
function farthestBehind({ readers, logs }: ChartOf<'readers'>) {
  const behind = logs.flatMap(({ name, end, read }) =>
    read.flatMap((at, place) =>
      at === null ? [] : [{ reader: readers[place]!, log: name, count: Math.max(0, end - at) }],
    ),
  );
  return maxBy(behind, ({ count }) => count);
}

/** A chart's data as a table. */
export function tableOf(group: ChartGroup, text: Translate): Table {
  switch (group.of[0]!.chart.kind) {
    case 'lines':
      return linesTable(group, text);
    case 'percentiles':
      return percentilesTable(ofKind(group, 'percentiles'), text);
    case 'shares':
      return sharesTable(ofKind(group, 'shares'), text);
    case 'readers':
      return readersTable(ofKind(group, 'readers'), text);
  }
}

/** One row per line: its value at each tick of the axis and at the playhead, and its peak. */
function linesTable(group: ChartGroup, text: Translate): Table {
  const scale = timeScale(group.now, group.horizon, [0, 1]);
  const ticks = scale.ticks(5).filter((tick) => tick <= group.now);
  const rows = ofKind(group, 'lines').flatMap(({ run, names, chart }) =>
    chart.lines.map((line) => {
      const cells = [...ticks, group.now].map((time) => valueAt(line, time));
      return {
        name: withRun(run, lineName(line, names, text)),
        cells: [...cells, line.points.length === 0 ? null : highest(line)].map((value) =>
          value === null ? NOTHING : formatAmount(value, chart.unit),
        ),
      };
    }),
  );
  const times = ticks.map((tick) => formatTick(tick, scale.domain()[1]!));
  return {
    columns: [text('charts.column.line'), ...times, text('charts.column.now'), text('charts.column.most')],
    rows,
  };
}

function percentilesTable(runs: readonly RunChart<'percentiles'>[], text: Translate): Table {
  const percents = [...new Set(runs.flatMap(({ chart }) => chart.points.map(({ percent }) => percent)))].sort(
    (a, b) => a - b,
  );
  const rows = percents.map((percent) => ({
    name: `p${percent}`,
    cells: runs.map(({ chart }) => percentileText(chart, percent) ?? NOTHING),
  }));
  return {
    columns: [text('charts.column.percentile'), ...runs.map(({ run }) => withRun(run, text('charts.column.at-most')))],
    rows,
  };
}

function sharesTable(runs: readonly RunChart<'shares'>[], text: Translate): Table {
  const rows = nodesOf(runs).map((node) => ({
    name: runs[0]?.names.node(node) ?? node,
    cells: runs.flatMap(({ chart }) => {
      const bar = chart.bars.find((candidate) => candidate.node === node);
      return [bar?.part, bar?.capacity].map((part) => (part === undefined ? NOTHING : formatAmount(part, 'part')));
    }),
  }));
  const columns = (run: string | null): readonly string[] =>
    [text('charts.column.share'), text('charts.capacity')].map((column) => withRun(run, column));
  return { columns: [text('charts.column.node'), ...runs.flatMap(({ run }) => columns(run))], rows };
}

/** One row per log: its first and last offset, and each reader's next offset. */
function readersTable(runs: readonly RunChart<'readers'>[], text: Translate): Table {
  const readers = [...new Set(runs.flatMap(({ chart }) => chart.readers))];
  const rows = runs.flatMap(({ run, chart }) =>
    chart.logs.map((log) => {
      const { start, end, read } = log;
      const at = readers.map((reader) => read[chart.readers.indexOf(reader)] ?? null);
      return {
        name: withRun(run, logName(log, text)),
        cells: [start, end, ...at].map((offset) => (offset === null ? NOTHING : formatCount(offset))),
      };
    }),
  );
  return {
    columns: [text('charts.column.log'), text('charts.column.begins'), text('charts.column.ends'), ...readers],
    rows,
  };
}
