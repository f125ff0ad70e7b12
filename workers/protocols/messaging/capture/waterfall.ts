/** The HTTP requests of an archive or a capture with their phases, as browsers show them. */
import type { ActivityRow, ChartFold } from '../../../core/model/presentation/chart.ts';
import { millisecondsOf } from '../../../core/model/time.ts';
import type { Span } from '../../shared/charts/spans.ts';
import { configOf } from '../../shared/folds/access.ts';
import { contentsOf } from './contents.ts';
import { capture } from './protocol.ts';
import type { Config } from './state.ts';
import { stateless } from '../../../core/model/invariant.ts';

/** How each of a request's `phases` is drawn. */
const looks: readonly Pick<Span, 'kind' | 'text'>[] = [
  { kind: 'pauses', text: '' },
  { kind: 'waits', text: 'DNS' },
  { kind: 'waits', text: 'TCP' },
  { kind: 'waits', text: 'TLS' },
  { kind: 'pauses', text: '' },
  { kind: 'works', text: '' },
];

/** A longer list shows only this many rows, around the playhead. */
const ROWS_MAX = 100;

function rowOf({ name, status, outcome, start, phases }: Config['requests'][number], number: number): ActivityRow {
  let until = start;
  const spans = looks.map((appearance, at): Span => {
    const from = until;
    until += phases[at] ?? 0;
    return { ...appearance, from, until };
  });
  const drawn = spans.filter(({ kind, from, until: end }) => (kind === 'works' ? status > 0 : from !== end));
  const says = [
    { key: 'capture.activity.took', args: { took: millisecondsOf(until - start) } },
    status > 0
      ? { key: 'capture.activity.status', args: { status: outcome ?? String(status) } }
      : { key: 'capture.activity.failed' },
  ];
  return {
    node: String(number),
    name,
    spans: drawn,
    marks: status > 0 ? [] : [{ kind: 'lost', at: until, text: '' }],
    line: null,
    says,
  };
}

export const captureWaterfall: ChartFold<null, Config> = {
  part: 'activity',
  concerns: (config) => (contentsOf(config).requests ?? []).length > 0,
  ...stateless,
  read(_value, time, worldView) {
    const config: Partial<Config> = configOf(capture, worldView, worldView.nodes[0] ?? '') ?? {};
    const { requests = [] } = contentsOf(config);
    const current = requests.findLastIndex(({ start }) => start <= time);
    const first = ROWS_MAX * Math.floor(Math.max(0, current) / ROWS_MAX);
    return {
      activity: requests.slice(first, first + ROWS_MAX).map((request, at) => rowOf(request, first + at)),
    };
  },
};
