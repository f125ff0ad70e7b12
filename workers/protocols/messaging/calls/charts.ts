/** When each node waits and works for a call, including calls that their clients have abandoned. */
import { isNote } from '../../../core/model/note.ts';
import type { ActivityRow, ChartFold } from '../../../core/model/presentation/chart.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { endSpans, type Span } from '../../shared/charts/spans.ts';
import { configOf, downedBy } from '../../shared/folds/access.ts';
import { calls } from './protocol.ts';

type Rows = readonly { readonly node: NodeId; readonly spans: readonly Span[] }[];

const KEPT = 200;

/** The notes that begin a span, with its kind, and the notes that end one. */
const begins: { readonly [key: string]: Span['kind'] } = {
  'calls.call': 'waits',
  'calls.begin': 'works',
  'calls.pass': 'waits',
};
const ends = ['calls.pass', 'calls.answer', 'calls.end', 'calls.stop', 'calls.vain'] as const;

function withSpans(rows: Rows, node: NodeId, change: (spans: readonly Span[]) => readonly Span[]): Rows {
  const at = rows.findIndex((row) => row.node === node);
  return at < 0 ? [...rows, { node, spans: change([]) }] : rows.with(at, { node, spans: change(rows[at]!.spans) });
}

const activityChart: ChartFold<Rows> = {
  part: 'activity',
  on: ['calls.call', 'calls.begin', ...ends, 'intervention', 'exit'],
  initial: [],
  step(value, event) {
    const { node, time, effects } = event;
    let rows = value;
    for (const down of downedBy(event)) rows = withSpans(rows, down, (spans) => endSpans(spans, time));
    for (const effect of effects) {
      if (!isNote(effect, ['calls.call', 'calls.begin', ...ends]) || node === null) continue;
      const text = String(effect.args.call);
      if (ends.some((key) => key === effect.key)) {
        rows = withSpans(rows, node, (spans) =>
          spans.map((span) => (span.until === null && span.text === text ? { ...span, until: time } : span)),
        );
      }
      const kind = begins[effect.key];
      if (kind) {
        rows = withSpans(rows, node, (spans) => [...spans, { kind, from: time, until: null, text }].slice(-KEPT));
      }
    }
    return rows;
  },
  read(rows, _time, worldView) {
    const { chain = [] } = worldView.nodes.map((node) => configOf(calls, worldView, node)).find(Boolean) ?? {};
    const activity = chain.map((node): ActivityRow => {
      const spans = rows.find((each) => each.node === node)?.spans ?? [];
      const count = spans.filter(({ kind }) => kind === spans[0]!.kind).length;
      return { node, spans, marks: [], line: null, says: [{ key: 'calls.activity', args: { calls: count } }] };
    });
    return { activity };
  },
};

export const callsCharts: readonly ChartFold[] = [activityChart];
