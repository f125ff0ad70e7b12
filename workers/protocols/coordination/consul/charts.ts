/** What each reader was told in each read mode, on one clock: where the modes differ, and how long a failed instance was still listed. */
import type { ActivityRow, ChartFold } from '../../../model/chart.ts';
import type { NoteArgs } from '../../../model/event.ts';
import type { Nanoseconds } from '../../../model/time.ts';
import type { Config } from './state.ts';

/** So many answers of a row are remembered. */
const KEPT = 60;

function withAnswer(rows: readonly ActivityRow[], { node, mode, nodes, form }: NoteArgs, time: Nanoseconds): readonly ActivityRow[] {
  const name = `${String(node)} ${String(mode)}`;
  const before = rows.find((row) => row.name === name);
  const ended = (before?.spans ?? []).map((span) => ({ ...span, until: span.until ?? time }));
  const failed = form !== undefined;
  const row: ActivityRow = {
    node: String(node),
    name,
    spans: [...ended, { kind: failed ? 'waits' : 'works', from: time, until: null, text: failed ? '' : (nodes as readonly string[]).join(', ') || '∅' } as const].slice(-KEPT),
    marks: [...(before?.marks ?? []), ...(form === 'silence' ? [{ kind: 'lost', at: time, text: '' } as const] : [])].slice(-KEPT),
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
  step: (value, { effects, time }) => effects.reduce((rows, effect) => (effect.kind === 'note' && effect.key === 'consul.found' ? withAnswer(rows, effect.args, time) : rows), value as readonly ActivityRow[]),
  read: (value, _time, { nodes }) => ({ charts: [], warnings: [], activity: nodes.flatMap((node) => (value as readonly ActivityRow[]).filter((row) => row.node === node)) }),
};
