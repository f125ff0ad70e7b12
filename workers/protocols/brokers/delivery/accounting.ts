/** The metrics, the check, the chart and the headline that a broker gets for its `Holdings` (`accounts.ts`). */
import type { MetricName } from '../../../core/model/presentation/texts.ts';
import type { Headline } from '../../../core/model/headline.ts';
import type { Invariant, Metric, WorldView } from '../../../core/model/invariant.ts';
import type { ChartFold, ChartWarning } from '../../../core/model/presentation/chart.ts';
import { emptyTable, tableGet, tableSet, type Table } from '../../../core/util/table.ts';
import { accountsOf, mayRemove, type Accounts, type Holdings } from './accounts.ts';
import { deliveries } from './deliveries.ts';
import { fold } from './delivery.ts';
import { deliveryHeadline } from './headline.ts';
import type { CopyName } from './in-flight.ts';
import { copyKey, noLedger, record, recorded, type Ledger } from './ledger.ts';
import { messageRows } from './messages.ts';
import { foldMetric } from '../../shared/folds/notes.ts';

export type Accounting = {
  readonly metrics: readonly Metric[];
  readonly invariant: Invariant;
  readonly deliveries: ChartFold;
  readonly warnings: ChartFold;
  readonly messages: ChartFold;
  readonly headline: Headline;
};

export function accounting(holdings: Holdings): Accounting {
  const read = readOnce(holdings);
  const metric = (name: MetricName, count: (accounts: Accounts, ledger: Ledger) => number): Metric<Ledger> =>
    foldMetric(name, fold, (ledger, worldView) => count(read(ledger, worldView), ledger));
  const warnings: ChartFold<Ledger> = {
    ...fold,
    part: 'warnings',
    read: (ledger, _time, worldView) => ({ warnings: warningsOf(read(ledger, worldView), ledger) }),
  };
  const metrics = [
    metric('messagesPublished', (_accounts, { published }) => published),
    metric('messagesConfirmed', (_accounts, { confirms }) => confirms),
    metric('messagesHandled', (_accounts, { handled }) => handled),
    metric('messagesHandledAgain', (_accounts, { again }) => again),
    metric('messagesLost', ({ lost }) => lost),
    metric('messagesRefused', ({ refused, returned, abandoned, aborted }) => refused + returned + abandoned + aborted),
    metric('messagesUnderWay', ({ underWay }) => underWay),
    metric('messagesStored', ({ stored }) => stored),
    metric('messagesOffline', ({ offline }) => offline),
    ...(holdings.compacts ? [metric('messagesSuperseded', ({ superseded }) => superseded)] : []),
  ];
  return {
    metrics,
    invariant: accounted(holdings),
    deliveries,
    warnings,
    messages: messageRows(holdings),
    headline: deliveryHeadline(holdings),
  };
}

/** All metrics of one reading share one `WorldView`, so the search runs once per view. */
function readOnce(holdings: Holdings): (ledger: Ledger, worldView: WorldView) => Accounts {
  const known = new WeakMap<WorldView, { event: number; accounts: Accounts }>();
  return (ledger, worldView) => {
    const last = known.get(worldView);
    if (last?.event === worldView.event) return last.accounts;
    const accounts = accountsOf(ledger, holdings, worldView);
    known.set(worldView, { event: worldView.event, accounts });
    return accounts;
  };
}

/** The maximum number of groups named in a warning. */
const NAMED_MAX = 3;

/** The first warning also carries the second: each is short, and incomplete alone. */
function warningsOf(accounts: Accounts, { again, repeaters }: Ledger): readonly ChartWarning[] {
  const { lost, lostMessages } = accounts;
  const copiesLost = { key: 'broker.warning.copies-lost', args: { count: lost, messages: lostMessages } };
  const warnings: readonly ChartWarning[] = [
    lost > lostMessages ? copiesLost : { key: 'broker.warning.lost', args: { count: lost } },
    ...(['offline', 'refused', 'returned', 'abandoned', 'aborted'] as const).map((end) => ({
      key: `broker.warning.${end}`,
      args: { count: accounts[end] },
    })),
    { key: 'broker.warning.again', args: { count: again, groups: repeaters.slice(0, NAMED_MAX) } },
  ].filter(({ args }) => args.count > 0);
  return warnings.length > 1 ? warnings.with(0, { ...warnings[0]!, also: warnings[1]! }) : warnings;
}

/** `explained`: copies that vanished at a crash or a removal. `wait`: the events until the next search. */
type Audit = { readonly ledger: Ledger; readonly explained: Table<true>; readonly wait: number };

/** The check's amortised budget of search steps per event, whatever the number of messages. */
const STEPS_PER_EVENT = 2;

function accounted(holdings: Holdings): Invariant<Audit> {
  const removals = holdings.removals ?? [];
  const unexplained = (vanished: readonly CopyName[], { explained }: Audit): readonly CopyName[] =>
    vanished.filter((copy) => !tableGet(explained, copyKey(copy)));
  return {
    name: 'broker.accounted',
    isSelfTest: true,
    source: 'published = refused + in flight + stored + handled + superseded + lost',
    on: [...recorded, ...removals],
    initial: { ledger: noLedger, explained: emptyTable(), wait: 0 },
    step(audit, event, worldView, broken) {
      const ledger = record(audit.ledger, event);
      const isRemoval = mayRemove(holdings, event, worldView);
      if (audit.wait > 0 && !isRemoval) return { ledger, explained: audit.explained, wait: audit.wait - 1 };
      const { vanished, size } = accountsOf(ledger, holdings, worldView);
      const fresh = unexplained(vanished, audit);
      if (!isRemoval && fresh[0]) broken(fresh[0]);
      const explained = fresh.reduce((known, copy) => tableSet(known, copyKey(copy), true as const), audit.explained);
      return { ledger, explained, wait: Math.ceil(size / STEPS_PER_EVENT) };
    },
    settled: (worldView, audit) =>
      audit ? (unexplained(accountsOf(audit.ledger, holdings, worldView).vanished, audit)[0] ?? null) : null,
  };
}
