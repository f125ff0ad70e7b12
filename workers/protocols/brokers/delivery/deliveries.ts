/** The timeline of each message: where it waits, which consumer holds and handles it, and the outcome. */
import type { ActivityRow, ChartFold } from '../../../core/model/presentation/chart.ts';
import { joinNames } from '../../../core/util/names.ts';
import { tableValues } from '../../../core/util/table.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { TextRef } from '../../../core/model/presentation/process-view.ts';
import type { Span } from '../../shared/charts/spans.ts';
import { fold } from './delivery.ts';
import { refusals, type Attempt, type Copy, type Ledger } from './ledger.ts';

/** How many rows are shown, and how many of these may be of finished messages. */
const ROWS_MAX = 12;
const DONE_MAX = 5;
/** How many hidden rows are supplied, so that the page can continue the rows that it showed earlier. */
const OTHERS_MAX = 64;

/**
 * A consumer finishes its message even after the broker has requeued it. The ledger records the finish as an attempt
 * without work, which is merged here into the attempt in which the work began.
 */
function withLateFinishes(copy: Copy): Copy {
  const attempts: Attempt[] = [];
  for (const attempt of copy.attempts) {
    const { node, at, until, end, workedFrom } = attempt;
    const place = attempts.findLastIndex((earlier) => earlier.node === node);
    const begun = attempts[place];
    const isFinish = end === 'handled' && workedFrom === null && at === until;
    if (isFinish && begun?.end === 'returned' && begun.workedFrom !== null) {
      attempts[place] = { ...begun, until, end, requeuedAt: begun.until! };
    } else attempts.push(attempt);
  }
  return { ...copy, attempts };
}

function spansOf({ storedAt, attempts, lost, deadAt, keeper }: Copy): readonly Span[] {
  // A handled message waits again only once it is requeued.
  const starts = [
    storedAt,
    ...attempts.map(({ end, until, requeuedAt = null }) =>
      end === 'handled' ? requeuedAt && Math.max(requeuedAt, until!) : until,
    ),
  ];
  const waits = starts.flatMap((from, at): Span[] => {
    const next = attempts[at]?.at ?? lost?.at ?? deadAt;
    const isOver = at > 0 && at === attempts.length && keeper === null;
    return from === null || isOver || (next !== null && next <= from)
      ? []
      : [{ kind: 'waits', from, until: next, text: '' }];
  });
  return [...waits, ...attempts.flatMap(spansOfAttempt)].toSorted((a, b) => a.from - b.from);
}

function spansOfAttempt({ node, at, workedFrom, until }: Attempt): readonly Span[] {
  const had: Span = { kind: 'held', from: at, until: workedFrom ?? until, text: node };
  const worked: readonly Span[] = workedFrom === null ? [] : [{ kind: 'works', from: workedFrom, until, text: node }];
  return had.until === at ? worked : [had, ...worked];
}

/** Whether the rows have several origins, and several groups. */
type Several = { readonly origins: boolean; readonly groups: boolean };

/** A handled message is redelivered if its acknowledgement did not arrive. */
function saysOfHandled({ attempts, keeper }: Copy, handled: readonly Attempt[]): TextRef {
  const [first, last] = [handled[0]!, attempts.at(-1)!];
  if (handled.length > 1) {
    const nodes = [...new Set(handled.map(({ node }) => node))];
    return { key: 'broker.delivery.again', args: { times: handled.length, nodes } };
  }
  if (last.end === null) return { key: 'broker.delivery.handled-at', args: { node: last.node } };
  const waits = keeper !== null && (first.requeuedAt !== undefined || last !== first);
  return { key: waits ? 'broker.delivery.handled-waits' : 'broker.delivery.handled', args: { node: first.node } };
}

function saysOf(copy: Copy, several: Several): readonly TextRef[] {
  const { origin, attempts, lost, deadAt, group, keeper } = copy;
  const handled = attempts.filter(({ end }) => end === 'handled');
  const last = attempts.at(-1);
  if (handled.length > 0) return [saysOfHandled(copy, handled)];
  if (lost) {
    const refusal = refusals.get(lost.reason);
    if (refusal) return [{ key: `broker.delivery.${refusal}`, args: { node: lost.node } }];
    const key =
      several.groups && group !== '' && group !== lost.node ? 'broker.delivery.lost-for' : 'broker.delivery.lost';
    return [{ key, args: { node: lost.node, group } }];
  }
  if (deadAt !== null) return [{ key: 'broker.delivery.dead' }];
  if (last?.end === null) return [{ key: 'broker.delivery.at', args: { node: last.node } }];
  if (!last && keeper === null) return [{ key: 'broker.delivery.flying' }];
  if (keeper === null) return [{ key: 'broker.delivery.left', args: { group } }];
  // Without a broker the queue has no name, and the only group is a type of socket.
  if (keeper === origin && !several.groups) return [{ key: 'broker.delivery.waits-at', args: { node: keeper } }];
  return [{ key: last ? 'broker.delivery.waits-again' : 'broker.delivery.waits', args: { group } }];
}

function rowOf(recorded: Copy, several: Several): ActivityRow {
  const copy = withLateFinishes(recorded);
  const { origin, number, attempts, lost } = copy;
  const failed = attempts.flatMap(({ end, until, requeuedAt = null, node }) => {
    const at = end === 'handled' ? requeuedAt : until;
    return at === null ? [] : [{ kind: 'lost', at, text: node } as const];
  });
  return {
    node: joinNames([origin, copy.group]),
    name: several.origins ? `${origin} ${number}` : String(number),
    spans: spansOf(copy),
    marks: lost ? [...failed, { kind: 'lost', at: lost.at, text: lost.node }] : failed,
    line: null,
    says: saysOf(copy, several),
  };
}

/** The time of the last change to a copy. */
function changedAt({ attempts, lost, deadAt, storedAt }: Copy): Nanoseconds {
  return lost?.at ?? deadAt ?? attempts.at(-1)?.until ?? storedAt;
}

export const deliveries: ChartFold<Ledger> = {
  part: 'activity',
  ...fold,
  read(ledger) {
    const { open, done } = ledger;
    // A log keeps a handled message until its offset is committed, but the message counts as finished.
    const isHandled = ({ attempts }: Copy): boolean => attempts.at(-1)?.end === 'handled';
    const over = [...tableValues(done), ...tableValues(open).filter(isHandled)].toSorted(
      (a, b) => changedAt(b) - changedAt(a),
    );
    const past = over.slice(0, DONE_MAX);
    const now = tableValues(open).filter((copy) => !isHandled(copy));
    const tried = now.filter(({ attempts }) => attempts.length > 0);
    const groups = new Set([...tried, ...past].map(({ group }) => group));
    // Groups without a reader are left out, unless no group has one.
    const waiting = now.filter(
      ({ attempts, group }) => attempts.length === 0 && (groups.size === 0 || groups.has(group)),
    );
    const all = [...past, ...tried, ...waiting];
    const known = [...over, ...now];
    const several = {
      origins: known.some(({ origin }) => origin !== known[0]!.origin),
      groups: known.some(({ group }) => group !== known[0]!.group),
    };
    const shown = all
      .slice(0, ROWS_MAX)
      .toSorted((a, b) => a.number - b.number)
      .map((copy) => rowOf(copy, several));
    const others = [...over.slice(DONE_MAX, DONE_MAX + OTHERS_MAX), ...all.slice(ROWS_MAX, OTHERS_MAX)].map(
      (copy): ActivityRow => ({ ...rowOf(copy, several), aside: true }),
    );
    return { activity: [...shown, ...others] };
  },
};
