/**
 * What each reader was told in each read mode, on one clock; and how many instances believe that they hold the lock.
 */
import type { ActivityRow, ChartFold } from '../../../core/model/presentation/chart.ts';
import type { NoteArgs, TapeEvent } from '../../../core/model/event.ts';
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { TextRef } from '../../../core/model/presentation/view.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';
import { notesIn } from '../../shared/folds/notes.ts';
import type { Config } from './state.ts';

/** So many answers of a row are remembered. */
const KEPT = 60;

function withAnswer(
  rows: readonly ActivityRow[],
  { node, mode, nodes, form }: NoteArgs,
  time: Nanoseconds,
): readonly ActivityRow[] {
  const name = `${String(node)} ${String(mode)}`;
  const before = rows.find((row) => row.name === name);
  const ended = (before?.spans ?? []).map((span) => ({ ...span, until: span.until ?? time }));
  const failed = form !== undefined;
  const row: ActivityRow = {
    node: String(node),
    name,
    spans: [
      ...ended,
      {
        kind: failed ? 'waits' : 'works',
        from: time,
        until: null,
        text: failed ? '' : (nodes as readonly string[]).join(', ') || '∅',
      } as const,
    ].slice(-KEPT),
    marks: [
      ...(before?.marks ?? []),
      ...(form === 'silence' ? [{ kind: 'lost', at: time, text: '' } as const] : []),
    ].slice(-KEPT),
    line: null,
    says: failed ? [{ key: `consul.says.${String(form)}` }] : [],
  };
  return before ? rows.with(rows.indexOf(before), row) : [...rows, row];
}

export const answerChart: ChartFold = {
  name: 'consul.answers',
  activity: true,
  concerns: (config) => ((config as Partial<Config>).readers ?? []).length > 0,
  on: ['consul.found'],
  initial: [],
  step: (value, { effects, time }) =>
    effects.reduce(
      (rows, effect) =>
        effect.kind === 'note' && effect.key === 'consul.found' ? withAnswer(rows, effect.args, time) : rows,
      value as readonly ActivityRow[],
    ),
  read: (value, _time, { nodes }) => ({
    charts: [],
    warnings: [],
    activity: nodes.flatMap((node) => (value as readonly ActivityRow[]).filter((row) => row.node === node)),
  }),
};

/** `ended`: the last session that ended with a lock; `index` is its place in the log, which every server applies. */
type Holders = {
  readonly nodes: readonly string[];
  readonly curves: readonly Curve[];
  readonly ended: { readonly index: number; readonly at: Nanoseconds; readonly delay: number } | null;
};

function holdersAfter({ nodes }: Holders, event: TapeEvent): readonly string[] {
  const { input } = event;
  const without = (gone: string | null): readonly string[] => nodes.filter((node) => node !== gone);
  if (input.kind === 'intervention') {
    return input.applied && input.intervention.do.kind === 'crash' ? without(input.intervention.do.node) : nodes;
  }
  const said = notesIn(event).find(({ key }) => key === 'consul.lock' || key === 'consul.session-lost');
  if (!said) return nodes;
  return said.key === 'consul.lock' && said.args['form'] === undefined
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
  return [
    now,
    {
      key: 'consul.chart.delay',
      args: { ended: tenths / 10, delay: ended.delay, free: (tenths + 10 * ended.delay) / 10 },
    },
  ];
}

export const lockChart: ChartFold = {
  name: 'consul.holders',
  concerns: (config) => ((config as Partial<Config>).lock ?? '') !== '',
  on: ['consul.lock', 'consul.session-lost', 'consul.session-ended', 'intervention'],
  initial: { nodes: [], curves: [], ended: null },
  step(value, event) {
    const before = value as Holders;
    const nodes = holdersAfter(before, event);
    const end = notesIn(event).find(
      ({ key, args }) =>
        key === 'consul.session-ended' &&
        (args['keys'] as readonly string[]).length > 0 &&
        Number(args['index']) > (before.ended?.index ?? 0),
    );
    return {
      nodes,
      curves:
        nodes.length === before.nodes.length
          ? before.curves
          : withPoint(before.curves, 'holders', [event.time, nodes.length]),
      ended: end
        ? { index: Number(end.args['index']), at: event.time, delay: Number(end.args['delay']) }
        : before.ended,
    };
  },
  read(value) {
    const lines = (value as Holders).curves.map((curve) => ({ ...curve, title: { key: 'consul.chart.instances' } }));
    return {
      charts:
        lines.length === 0
          ? []
          : [
              {
                kind: 'lines',
                id: 'holders',
                title: { key: 'consul.chart.holders' },
                unit: 'count',
                lines,
                findings: lockFindings(value as Holders),
              },
            ],
      warnings: [],
    };
  },
};
