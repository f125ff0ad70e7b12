/**
 * Charts of each reader's answers in each read mode over time, and of how many instances believe they hold the lock.
 */
import type { Notes } from '../../../core/model/note.ts';
import type { ActivityRow, ChartFold } from '../../../core/model/presentation/chart.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { TextRef } from '../../../core/model/presentation/process-view.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';
import { noCharts, lineChart } from '../../shared/charts/readings.ts';
import { endSpans } from '../../shared/charts/spans.ts';
import { notesIn, notesOf, eachNote } from '../../shared/folds/notes.ts';
import type { Config } from './state.ts';

/** The number of answers kept for each row. */
const KEPT = 60;

function withAnswer(
  rows: readonly ActivityRow[],
  args: Notes['consul.found'],
  time: Nanoseconds,
): readonly ActivityRow[] {
  const { node, mode, form } = args;
  const name = `${node} ${mode}`;
  const before = rows.find((row) => row.name === name);
  const failed = form !== undefined;
  const text = failed ? '' : args.nodes.join(', ') || '∅';
  const begun = { kind: failed ? 'waits' : 'works', from: time, until: null, text } as const;
  const lost = form === 'silence' ? [{ kind: 'lost', at: time, text: '' } as const] : [];
  const row: ActivityRow = {
    node,
    name,
    spans: [...endSpans(before?.spans ?? [], time), begun].slice(-KEPT),
    marks: [...(before?.marks ?? []), ...lost].slice(-KEPT),
    line: null,
    says: failed ? [{ key: `consul.says.${form}` }] : [],
  };
  return before ? rows.with(rows.indexOf(before), row) : [...rows, row];
}

export const answerChart: ChartFold<readonly ActivityRow[], Config> = {
  part: 'activity',
  concerns: (config) => (config.readers ?? []).length > 0,
  on: ['consul.found'],
  initial: [],
  step: eachNote('consul.found', (rows, args, { time }) => withAnswer(rows, args, time)),
  read: (value, _time, { nodes }) => ({
    activity: nodes.flatMap((node) => value.filter((row) => row.node === node)),
  }),
};

/** `ended`: the last session that ended while holding a lock; `index` identifies its log entry across servers. */
type Holders = {
  readonly nodes: readonly string[];
  readonly curves: readonly Curve[];
  readonly ended: { readonly index: number; readonly at: Nanoseconds; readonly delay: number } | null;
};

function holdersAfter({ nodes }: Holders, event: TapeEvent): readonly string[] {
  const { input } = event;
  const without = (gone: string | null): readonly string[] => nodes.filter((node) => node !== gone);
  if (input.kind === 'exit') return without(event.node);
  if (input.kind === 'intervention') {
    return input.applied && input.intervention.do.kind === 'crash' ? without(input.intervention.do.node) : nodes;
  }
  const said = notesIn(event).find(({ key }) => key === 'consul.lock' || key === 'consul.session-lost');
  if (!said) return nodes;
  return said.key === 'consul.lock' && said.args.form === undefined
    ? [...without(event.node), String(event.node)]
    : without(event.node);
}

function lockFindings({ nodes, ended }: Holders): readonly TextRef[] {
  const now = {
    key: nodes.length === 0 ? 'consul.chart.nobody' : 'consul.chart.believe',
    args: { nodes, count: nodes.length },
  };
  if (!ended) return [now];
  const tenths = Math.round((10 * ended.at) / SECOND);
  const args = { ended: tenths / 10, delay: ended.delay, free: (tenths + 10 * ended.delay) / 10 };
  return [now, { key: 'consul.chart.delay', args }];
}

export const lockChart: ChartFold<Holders, Config> = {
  concerns: (config) => (config.lock ?? '') !== '',
  on: ['consul.lock', 'consul.session-lost', 'consul.session-ended', 'intervention'],
  initial: { nodes: [], curves: [], ended: null },
  step(before, event) {
    const nodes = holdersAfter(before, event);
    const end = notesOf(event, 'consul.session-ended').find(
      ({ keys, index }) => keys.length > 0 && index > (before.ended?.index ?? 0),
    );
    const isSame = nodes.length === before.nodes.length;
    const curves = isSame ? before.curves : withPoint(before.curves, 'holders', [event.time, nodes.length]);
    const ended = end && { index: end.index, at: event.time, delay: end.delay };
    return { nodes, curves, ended: ended ?? before.ended };
  },
  read(value) {
    const lines = value.curves.map((curve) => ({ ...curve, title: { key: 'consul.chart.instances' } }));
    if (lines.length === 0) return noCharts;
    return lineChart('holders', 'consul.chart.holders', 'count', lines, { findings: lockFindings(value) });
  },
};
