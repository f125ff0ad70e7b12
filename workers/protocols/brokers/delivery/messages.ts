/** The numbered messages of each producer, and of each group that is to get them. The accounts say which are lost. */
import type { TapeEvent } from '../../../core/model/event.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import type { Note, Notes } from '../../../core/model/note.ts';
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import type { MessageCell, MessageRow } from '../../../core/model/presentation/messages.ts';
import { tableValues } from '../../../core/util/table.ts';
import { MessageRows, type RowName } from '../../shared/charts/message-rows.ts';
import { notesIn } from '../../shared/folds/notes.ts';
import { accountsOf, type Outcome, type Holdings } from './accounts.ts';
import type { CopyName } from './in-flight.ts';
import { isHandled, noLedger, record, recorded, type Ledger } from './ledger.ts';

type Value = { readonly ledger: Ledger; readonly rows: readonly MessageRow[] };

/** A copy without a group is shown at its producer. */
function rowOf({ origin, group = '' }: { readonly origin: string; readonly group?: string }): RowName {
  return { origin, topic: '', holder: group || origin, role: group === '' ? 'sends' : 'handles' };
}

function recordHandling(rows: MessageRows, args: Notes['broker.handle'], before: Ledger): void {
  const [row, { node: label, number }] = [rowOf(args), args];
  if (rows.get(row, number)?.state === 'done' || isHandled(before, args)) {
    return rows.set(row, number, ({ again = 0 }) => ({ again: again + 1, againBy: label }));
  }
  const { partition } = rows.get(row, number) ?? {};
  const isAhead = (cell: MessageCell) => cell.state === 'done' && cell.label === label && cell.partition === partition;
  rows.set(row, number, { state: 'done', label, ...(rows.hasLater(row, number, isAhead) && { overtaken: 1 }) });
}

function recordNote(rows: MessageRows, { key, args }: Note, before: Ledger): void {
  switch (key) {
    case 'broker.publish':
      return rows.set(rowOf({ origin: args.node }), args.number, {
        state: args.sure ? 'unconfirmed' : 'done',
        label: String(args.key ?? ''),
      });
    case 'broker.confirm':
      return rows.set(rowOf({ origin: args.node }), args.number, { state: 'done' });
    case 'broker.repeat':
      return rows.set(rowOf({ origin: args.node }), args.number, { remark: 'again' });
    case 'broker.deliver':
      return rows.set(rowOf(args), args.number, ({ state }) =>
        state === 'done' ? {} : { partition: args.partition ?? '', label: args.node },
      );
    case 'broker.handle':
      return recordHandling(rows, args, before);
    case 'broker.reject':
      return rows.set(rowOf(args), args.number, ({ failures = 0 }) => ({ failures: failures + 1 }));
    case 'broker.return':
      return rows.set(rowOf(args), args.number, { remark: 'requeued' });
    case 'broker.lose':
      return rows.set(rowOf(args), args.number, { reason: args.form ?? '' });
    case 'broker.settle':
      if (args.dead && !isHandled(before, args)) {
        rows.set(rowOf(args), args.number, { state: 'removed', reason: 'dead' });
      }
      return;
    default:
  }
}

/** No note tells of the copies that go down with a node or a connection. */
function recordFault(rows: MessageRows, { time }: TapeEvent, { done }: Ledger): void {
  for (const copy of tableValues(done)) {
    if (copy.lost?.at === time) rows.set(rowOf(copy), copy.number, { reason: copy.lost.reason });
  }
}

function showOutcome(rows: MessageRows, copy: CopyName, outcome: Outcome): void {
  const [row, sender, { number }] = [rowOf(copy), rowOf({ origin: copy.origin }), copy];
  if (outcome === 'lost') {
    const reason = rows.get(row, number)?.reason ?? rows.get(sender, number)?.reason ?? '';
    rows.set(row, number, { state: 'lost', reason });
  } else if (outcome === 'stored' || outcome === 'offline' || outcome === 'underWay') {
    if (copy.group !== '') rows.set(row, number, { state: outcome === 'underWay' ? 'expected' : 'queued' });
  } else {
    // A producer hears of a refusal.
    for (const each of outcome === 'superseded' ? [row] : [row, sender]) {
      rows.set(each, number, { state: 'removed', reason: outcome });
    }
  }
}

function read({ ledger, rows: kept }: Value, holdings: Holdings, worldView: WorldView): MessageRows {
  const rows = new MessageRows(kept);
  for (const row of kept.filter(({ role }) => role === 'sends')) {
    const producer = worldView.state(row.origin, holdings.protocol);
    for (const { origin, number } of producer ? holdings.inState(producer, row.origin, worldView) : []) {
      if (origin === row.origin && rows.get(row, number)?.state === 'done') rows.set(row, number, { state: 'queued' });
    }
  }
  accountsOf(ledger, holdings, worldView, (copy, outcome) => showOutcome(rows, copy, outcome));
  for (const copy of tableValues(ledger.open)) {
    if (copy.attempts.at(-1)?.end !== null) continue;
    rows.set(rowOf(copy), copy.number, ({ state }) =>
      state === 'queued' || state === 'expected' ? { state: 'arrived' } : {},
    );
  }
  return rows;
}

export function messageRows(holdings: Holdings): ChartFold<Value> {
  return {
    part: 'messages',
    on: recorded,
    initial: { ledger: noLedger, rows: [] },
    step(before, event) {
      const [ledger, rows] = [record(before.ledger, event), new MessageRows(before.rows)];
      for (const note of notesIn(event)) recordNote(rows, note, before.ledger);
      if (ledger.lost > before.ledger.lost) recordFault(rows, event, ledger);
      return { ledger, rows: rows.rows };
    },
    read: (value, _time, worldView) => read(value, holdings, worldView).reading,
  };
}
