/**
 * A broker's useful work: each group's copy of a message, from the producer's program to the end of the consumer's work.
 * Until a broker has routed a message, the message belongs to no group.
 */
import type { Notes } from '../../../core/model/note.ts';
import type { Headline, Observed } from '../../../core/model/headline.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import { FURTHER_COPIES, unroutedFor, type AccountDraft } from '../../../core/model/work/account.ts';
import { emptyTable, tableDifferences, tableGet, tableRemove, tableSet, type Table } from '../../../core/util/table.ts';
import { keyOf, roundTripWith } from '../../shared/folds/headline.ts';
import { notesOf } from '../../shared/folds/notes.ts';
import { HANDLING_FAILED, SERVICE } from '../../shared/layers/application.ts';
import { workloadSettings } from '../workload.ts';
import { accountsOf, mayRemove, type Holdings } from './accounts.ts';
import type { CopyName } from './in-flight.ts';
import { copyKey, isHandled, nameIn, noLedger, record, recorded, refusals, type Ledger } from './ledger.ts';
import { messageKey, publishedAtOf, type UnhandledMessage } from './unhandled.ts';

type Memory = {
  readonly ledger: Ledger;
  /** The messages that were dead-lettered. They have failed, and their further copies are no new work. */
  readonly dead: Table<true>;
  /** By consumer and message: the handling has failed, although the consumer will acknowledge it. */
  readonly failing: Table<true>;
  /** By message: the time at which it entered its producer's backlog. */
  readonly backlog: Table<Nanoseconds>;
};

const publishedBy = ({ node, number }: { readonly node: string; readonly number: number }): string =>
  messageKey({ origin: node, number });

/** A message in a producer's backlog counts as work. It fails if the producer does; otherwise its wait counts too. */
function enterBacklog(
  work: AccountDraft,
  { event }: Observed,
  { grows, dropped }: NonNullable<Holdings['backlog']>,
  before: Pick<Memory, 'ledger' | 'backlog'>,
) {
  let { ledger, backlog } = before;
  for (const key of notesOf(event, 'broker.publish').map(publishedBy)) {
    const [publishedAt, message] = [tableGet(backlog, key), tableGet(ledger.unhandled, key)];
    if (publishedAt === undefined) continue;
    work.passOn(`backlog ${key}`);
    backlog = tableRemove(backlog, key);
    if (message) ledger = { ...ledger, unhandled: tableSet(ledger.unhandled, key, { ...message, publishedAt }) };
  }
  for (const key of notesOf(event, grows).map(publishedBy)) {
    work.request(`backlog ${key}`);
    backlog = tableSet(backlog, key, event.time);
  }
  for (const { node } of notesOf(event, dropped)) work.failAllOf(node);
  return { ledger, backlog };
}

/** The keys of a copy in the account. A message without a group has a second one for its further readers. */
function keysOf(name: CopyName): readonly string[] {
  return name.group === '' ? [copyKey(name), copyKey({ ...name, group: FURTHER_COPIES })] : [copyKey(name)];
}

/** A message that is not routed yet counts towards every group, unless it is known to be for some of them. */
function unroutedGroupOf(name: CopyName, holdings: Holdings, { event, worldView }: Observed): string {
  return unroutedFor(holdings.meantFor?.(name, event, worldView) ?? []);
}

/** Enters the copies that a message has gained, and those that have ended without being handled. */
function enterCopies(
  work: AccountDraft,
  dead: Memory['dead'],
  retried: readonly string[],
  countedIn: (name: CopyName) => string,
  was?: UnhandledMessage,
  is?: UnhandledMessage,
): void {
  const { origin, number, readers, publishedAt } = (is ?? was)!;
  const isUnrouted = (message?: UnhandledMessage): boolean =>
    message?.copies.some(({ group }) => group === '') ?? false;
  if (isUnrouted(was) && !isUnrouted(is)) for (const key of keysOf({ origin, number, group: '' })) work.passOn(key);
  for (const { group, end } of is?.copies ?? []) {
    const keys = keysOf({ origin, number, group });
    const [first, further] = keys;
    if (retried.includes(first!)) continue;
    const isNew = !was?.copies.some((copy) => copy.group === group) && !tableGet(dead, messageKey({ origin, number }));
    if (isNew) {
      const counted = group || countedIn({ origin, number, group });
      work.send(first!, 1, counted, publishedAt ?? undefined);
      if (further) work.send(further, readers - 1, FURTHER_COPIES + counted, publishedAt ?? undefined);
    }
    for (const key of keys) {
      if (end === 'superseded') work.passOn(key);
      else if (end !== null) work.lose(key);
    }
  }
}

/** A refused message that its producer will retry counts as an attempt, not as failed work. */
function withdrawRetried(work: AccountDraft, holdings: Holdings, { event, worldView }: Observed): readonly string[] {
  const keys = notesOf(event, 'broker.lose')
    .filter(({ form, origin }) => refusals.get(form ?? '') === 'refused' && holdings.retries?.(origin, worldView))
    .flatMap((args) => keysOf(nameIn(args)));
  for (const key of keys) work.withdraw(key);
  return keys;
}

function failDeadLetters(work: AccountDraft, { event }: Observed, before: Memory['dead']): Memory['dead'] {
  let dead = before;
  for (const args of notesOf(event, 'broker.settle')) {
    if (args.dead !== true) continue;
    work.lose(copyKey(nameIn(args)));
    dead = tableSet(dead, messageKey(nameIn(args)), true);
  }
  return dead;
}

const handlingIn = ({ node, origin, number }: Notes['broker.handle' | typeof HANDLING_FAILED]): string =>
  keyOf(node, origin, number);

function enterHandlings(
  work: AccountDraft,
  { event }: Observed,
  { ledger, dead, failing: before }: Memory,
): Memory['failing'] {
  let failing = before;
  for (const args of notesOf(event, HANDLING_FAILED)) failing = tableSet(failing, handlingIn(args), true);
  for (const args of notesOf(event, 'broker.handle')) {
    const name = nameIn(args);
    const key = copyKey(name);
    // A copy may be delivered and handled in one event.
    if (!isHandled(ledger, name) && !tableGet(dead, messageKey(name))) {
      work.send(key, 1, name.group, publishedAtOf(ledger.unhandled, name) ?? undefined);
    }
    if (failing.size > 0 && tableGet(failing, handlingIn(args))) {
      work.lose(key);
      failing = tableRemove(failing, handlingIn(args));
    } else work.deliver(key);
  }
  return failing;
}

/** In a system, a queue or a subscription that one part reads has the name of that part. */
function nameAfterPart(protocol: string, { processes }: Scenario, group: string): string {
  const readers = processes
    .filter((process) => process.protocol === protocol)
    .filter(({ nodes, config: { consume } }) =>
      Array.isArray(consume) ? consume.includes(group) : nodes !== 'all' && nodes.includes(group),
    );
  const node = readers.length === 1 ? readers[0]!.nodes[0] : undefined;
  const part = processes.find((process) => process.protocol === SERVICE && node && process.nodes.includes(node))
    ?.config['part'];
  return typeof part === 'string' && part !== '' ? part : group;
}

export function deliveryHeadline(holdings: Holdings): Headline<Memory> {
  const backlogNotes = holdings.backlog ? [holdings.backlog.grows, holdings.backlog.dropped] : [];
  return {
    unit: 'messages',
    countsBelow: true,
    needs: roundTripWith(holdings.protocol, workloadSettings, 'handling'),
    isUnread: ({ processes }) =>
      !processes.some(
        ({ protocol, config: { consumers } }) =>
          protocol === holdings.protocol && Array.isArray(consumers) && consumers.length > 0,
      ),
    hasDeadLetters: ({ processes }, group) =>
      processes.some(({ config }) => config['part'] === group && config['deadLetter']),
    groupName: (scenario, group) => nameAfterPart(holdings.protocol, scenario, group),
    on: [...recorded, ...(holdings.removals ?? []), ...backlogNotes, HANDLING_FAILED],
    initial: { ledger: noLedger, dead: emptyTable(), failing: emptyTable(), backlog: emptyTable() },
    observe(work, observed, memory) {
      const next = { ledger: record(memory.ledger, observed.event), backlog: memory.backlog };
      const { ledger, backlog } = holdings.backlog ? enterBacklog(work, observed, holdings.backlog, next) : next;
      const dead = failDeadLetters(work, observed, memory.dead);
      const failing = enterHandlings(work, observed, memory);
      const retried = withdrawRetried(work, holdings, observed);
      if (ledger.unhandled !== memory.ledger.unhandled) {
        tableDifferences(memory.ledger.unhandled, ledger.unhandled, (_key, was, is) =>
          enterCopies(work, dead, retried, (name) => unroutedGroupOf(name, holdings, observed), was, is),
        );
      }
      if (
        mayRemove(holdings, observed.event, observed.worldView) ||
        notesOf(observed.event, 'broker.skip').length > 0
      ) {
        const { vanished, skipped } = accountsOf(ledger, holdings, observed.worldView);
        for (const key of [...vanished, ...skipped].flatMap(keysOf)) work.lose(key);
      }
      return { ledger, dead, failing, backlog };
    },
  };
}
