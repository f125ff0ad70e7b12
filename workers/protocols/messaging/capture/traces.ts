/** A replay of traces shows one of its requests as a waterfall. */
import type { ChartFold, Waterfall, WaterfallSpan } from '../../../core/model/presentation/chart.ts';
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { configOf } from '../../shared/folds/access.ts';
import { contentsOf } from './contents.ts';
import { capture } from './protocol.ts';
import type { Config } from './state.ts';
import { stateless } from '../../../core/model/invariant.ts';

type Row = Config['requests'][number];

/** The calls that begin a trace, by their start and by their delay; the others by the number of their cause. */
type Calls = {
  readonly roots: readonly Row[];
  readonly byDelay: readonly Row[];
  readonly caused: ReadonlyMap<number, readonly Row[]>;
  /** The numbers of the roots that are slow failures. */
  readonly timedOut: ReadonlySet<number>;
};

const SPANS_MAX = 120;

export const delayOf = ({ phases }: Row): Nanoseconds => phases.reduce((sum, phase) => sum + phase, 0);
/** 0 stands for no response, and nginx's 499 for a client that gave up waiting. */
export const hasFailed = ({ status }: Pick<Row, 'status'>): boolean => status === 0 || status >= 499;
export const hasServices = ({ services = [] }: Partial<Config>): boolean => services.length > 0;

/** A failure that took longer than the median answer counts in the delays, as a timeout does. */
export function listSlowFailures(rows: readonly Row[]): Row[] {
  const answered = rows.filter((row) => !hasFailed(row));
  const median = answered.map(delayOf).sort((a, b) => a - b)[Math.floor(answered.length / 2)] ?? 0;
  return rows.filter((row) => hasFailed(row) && delayOf(row) > median);
}

const known = new WeakMap<readonly Row[], Calls>();

export function callsIn(config: Partial<Config>): Calls {
  const { requests = [] } = contentsOf(config);
  if (known.has(requests)) return known.get(requests)!;
  const [roots, caused]: [Row[], Map<number, Row[]>] = [[], new Map()];
  for (const row of requests.filter(({ call }) => call?.span)) {
    const { cause } = row.call!.span!;
    if (cause === undefined) roots.push(row);
    else if (!caused.get(cause)?.push(row)) caused.set(cause, [row]);
  }
  const timedOut = new Set(listSlowFailures(roots).map(({ call }) => call!.span!.id));
  known.set(requests, { roots, byDelay: roots.toSorted((a, b) => delayOf(a) - delayOf(b)), caused, timedOut });
  return known.get(requests)!;
}

/** A call's span, preceded by its wait for a connection if that is long enough to see. */
function spansOf(row: Row, depth: number): readonly WaterfallSpan[] {
  const { from, arrow = 'calls', to, span } = row.call!;
  const { endpoint, waited = 0 } = span!;
  const kind = arrow === 'calls' ? 'call' : arrow === 'consumes' ? 'work' : 'message';
  const name = `${arrow === 'consumes' ? from : to} ${endpoint}`;
  const own = { kind, name, depth, from: row.start, until: row.start + delayOf(row), failed: hasFailed(row) } as const;
  const wait = { ...own, name: `${from} → ${to}`, from: row.start - waited, until: row.start, failed: false };
  return waited > delayOf(row) / 10 ? [{ ...wait, kind: 'queue' }, own] : [own];
}

function waterfallOf(which: Waterfall['which'], root: Row, { caused }: Calls): Waterfall {
  const spans: WaterfallSpan[] = [];
  // A file may give two calls the same number, so each is followed once.
  const seen = new Set<number>();
  for (const stack = [{ row: root, depth: 0 }]; stack.length > 0;) {
    const { row, depth } = stack.pop()!;
    const { id } = row.call!.span!;
    spans.push(...spansOf(row, depth));
    if (seen.has(id)) continue;
    seen.add(id);
    for (const child of (caused.get(id) ?? []).toReversed()) stack.push({ row: child, depth: depth + 1 });
  }
  const omitted = Math.max(0, spans.length - SPANS_MAX);
  return { which, name: root.trace ?? '', spans: spans.slice(0, SPANS_MAX), omitted };
}

/** The recent request stays for a second, so that it can be read. The others are those of the whole recording. */
export const traceWaterfalls: ChartFold<null, Config> = {
  part: 'waterfalls',
  concerns: hasServices,
  ...stateless,
  read(_value, time, worldView) {
    const config: Partial<Config> = configOf(capture, worldView, worldView.nodes[0] ?? '') ?? {};
    const calls = callsIn(hasServices(config) ? config : {});
    const { roots, byDelay } = calls;
    const chosen = [
      ['recent', roots.findLast(({ start }) => start <= time - (time % SECOND)) ?? roots[0]],
      ['slowest', byDelay.at(-1)],
      ['failed', roots.find(hasFailed)],
    ] as const;
    const waterfalls = chosen.flatMap(([which, root]) => (root ? waterfallOf(which, root, calls) : []));
    return { waterfalls };
  },
};
