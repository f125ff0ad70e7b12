/**
 * Tracks a protocol's useful work, for its delay, throughput and reliability. Each unit of work (a request, a message,
 * a log entry, a probe) is offered (submitted) once, and is then pending, overdue, done or failed.
 */
import type { Json, Mutable } from '../../util/json.ts';
import {
  emptyTable,
  tableFirst,
  tableForEach,
  tableGet,
  tableMap,
  tableRemove,
  tableSet,
  tableValues,
  type Table,
} from '../../util/table.ts';
import type { TapeEvent } from '../event.ts';
import type { Intervention } from '../intervention.ts';
import type { PacketId } from '../packet.ts';
import { SECOND, type Nanoseconds } from '../time.ts';
import type { NodeId } from '../topology.ts';
import type { UnitState } from './counts.ts';
import type { Terms, Units } from './judge.ts';
import type { Fault } from './outages.ts';
import { copyTally, emptyTally, TallyDraft, type Failure, type Tally } from './tally.ts';

/** The time that elections and the search for routes may take at the start of a run. */
export const STARTUP = 5 * SECOND;

/**
 * A message that is not routed yet is in the group '', which counts towards every named group. If it has several
 * receivers, its copies after the first count only towards the totals. Their group is this prefix and the
 * first copy's group, so that they are judged as that copy is.
 */
export const FURTHER_COPIES = ' ';

/** The key of a request that is turned down before it has a name. */
export const REFUSED = 'refused';

/** The key for messages that are not routed yet, but known to be for these groups. Without any groups it is ''. */
export const unroutedFor = (groups: readonly string[]): string => ['', ...groups].join('\n');

export const destinationsOf = (group: string): string[] | null =>
  group.startsWith('\n') ? group.slice(1).split('\n') : null;

export const isNamed = (group: string): boolean =>
  group !== '' && !group.startsWith(FURTHER_COPIES) && !destinationsOf(group);

/**
 * A request or message that has not finished. `client` is the node that waits for a request's answer; the request fails
 * if that node crashes. `had` lists the receivers that already have a message.
 */
export type OpenUnits = Units & {
  readonly key: string;
  readonly group: string;
  readonly client: NodeId | null;
  readonly had: readonly NodeId[];
};

/**
 * What a protocol's nodes currently agree on: a leader, a decision or a lock holder. `value` is null while there is
 * none. A lock's `value` is null only if clients are waiting for it and no running client holds it.
 */
export type Agreement = {
  readonly on: 'leader' | 'decision' | 'lock';
  readonly value: string | null;
  readonly since: Nanoseconds;
  /** How often a value was lost or replaced so far. */
  readonly losses: number;
};

/**
 * A period in which a protocol reports that it cannot serve, and the units that `failed` in it. It is an outage if it
 * lasts longer than its `grace`.
 */
export type Unavailable = {
  readonly from: Nanoseconds;
  readonly to: Nanoseconds | null;
  readonly grace: Nanoseconds;
  readonly failed: number;
};

export type Account = {
  /** The statistics of each group of clients or consumers, by name. Work outside any named group is under ''. */
  readonly groups: Table<Tally>;
  readonly open: Table<OpenUnits>;
  /** Messages or requests that are counted as failed, but may still be delivered. */
  readonly lost: Table<OpenUnits>;
  /** The interventions so far. They only name an outage's cause, and play no part in detecting it. */
  readonly faults: readonly Fault[];
  readonly agreement: Agreement | null;
  readonly unavailable: readonly Unavailable[];
};

export const emptyAccount: Account = {
  groups: emptyTable(),
  open: emptyTable(),
  lost: emptyTable(),
  faults: [],
  agreement: null,
  unavailable: [],
};

/** A copy that an `AccountDraft` may change. The tables of units are immutable, so that a backlog is not copied. */
export function copyAccount({ groups, open, lost, faults, agreement, unavailable }: Account): Account {
  const copies = tableMap(groups, copyTally);
  return { groups: copies, open, lost, faults, agreement, unavailable };
}

/** The length of the sliding window, and each group's timing parameters from the scenario. */
export type AccountRules = { readonly window: Nanoseconds; readonly terms: (group: string) => Terms };

/** What has become of `count` units at `time`. A negative count takes back the failure of units that have turned up. */
export type UnitsOutcome = UnitState & {
  readonly key: string;
  readonly place: string;
  readonly group: string;
  readonly since: Nanoseconds;
  readonly time: Nanoseconds;
  readonly count: number;
};

export type WorkListener = (outcome: UnitsOutcome) => void;

/** The packet that an event has dropped. */
export type DroppedPacket = {
  readonly id: PacketId;
  readonly process: string;
  readonly message: Json;
  readonly copy: number;
};

/**
 * The maximum number of lost messages or requests that are remembered in case they turn up later. One that has been
 * forgotten still counts as failed even if it arrives after all.
 */
const LOST_MAX = 10_000;
const BREAKS: readonly Intervention['kind'][] = ['cut', 'partition', 'crash', 'stop', 'pause'];
const REPAIRS: readonly Intervention['kind'][] = ['restore', 'heal', 'restart', 'resume', 'release'];

export function isRepair(action: Intervention): boolean {
  const endsLoss = action.kind === 'set-link' && action.set.loss === 0 && Object.keys(action.set).length === 1;
  return endsLoss || REPAIRS.includes(action.kind);
}
const NO_FAULTS: readonly Intervention['kind'][] = ['request', 'set-breakpoint', 'clear-breakpoint'];
const nobody: readonly NodeId[] = [];

/** The periods in which a protocol has been unavailable for longer than their grace time. */
export function unavailableUntil({ unavailable }: Account, now: Nanoseconds): readonly Unavailable[] {
  return unavailable.filter(({ from, to, grace }) => (to ?? now) - from > grace || (to === null && grace === 0));
}

/**
 * Changes a protocol's work statistics in place, for one event or one reading. Each unit of work (a request or a
 * message) is identified by a key.
 */
export class AccountDraft {
  readonly #account: Mutable<Account>;
  readonly #rules: AccountRules;
  readonly #now: Nanoseconds;
  readonly #node: NodeId | null;
  readonly #listener: WorkListener | undefined;
  readonly #drafts: { readonly group: string; readonly draft: TallyDraft }[] = [];

  /**
   * @param account made by `copyAccount`
   * @param node the node at which the current event happens
   */
  constructor(
    account: Account,
    rules: AccountRules,
    now: Nanoseconds,
    node: NodeId | null = null,
    listener?: WorkListener,
  ) {
    this.#account = account;
    this.#rules = rules;
    this.#now = now;
    this.#node = node;
    this.#listener = listener;
  }

  /** The statistics of every group of clients or consumers, updated to the current time. */
  allGroups(): readonly { readonly group: string; readonly draft: TallyDraft }[] {
    tableForEach(this.#account.groups, (_tally, group) => this.#tally(group));
    return this.#drafts;
  }

  get agreement(): Agreement | null {
    return this.#account.agreement;
  }

  isOpen(key: string): boolean {
    return tableGet(this.#account.open, key) !== undefined;
  }

  /** When an unfinished request or message was offered. */
  offeredAt(key: string): Nanoseconds | undefined {
    return this.#find(key)?.since;
  }

  /**
   * Records that the current node begins a request. A retry with the same key keeps the start time of the first
   * attempt.
   */
  request(key: string, group = ''): void {
    this.#offer(key, group, this.#now, 1, this.#node);
  }

  /**
   * Records that a message was sent. It counts once for each receiver, and, unlike a request, survives its sender's
   * crash.
   */
  send(key: string, receivers = 1, group = '', since = this.#now): void {
    if (receivers > 0) this.#offer(key, group, since, receivers, null);
  }

  /**
   * Records that a request or message was completed at the current node, however late. A duplicate delivery is ignored.
   * @param planned an intended wait before the start, which counts in the delay but not against the deadline
   */
  deliver(key: string, planned = 0): void {
    const open = this.#find(key);
    const units = open ?? tableGet(this.#account.lost, key);
    if (!units || units.had.includes(this.#node!)) return;
    this.#notify(units, 'done', 1);
    if (open) this.#tally(units.group).complete(units, planned);
    else this.#revive(units, 1, true);
    const table = open ? 'open' : 'lost';
    this.#account[table] =
      units.count === 1
        ? tableRemove(this.#account[table], key)
        : tableSet(this.#account[table], key, { ...units, count: units.count - 1, had: [...units.had, this.#node!] });
  }

  /**
   * Records that a request or message has failed for good. Its wait counts in the delay statistics only if it was
   * already overdue, so that quick refusals do not look like quick answers.
   */
  fail(key: string): void {
    this.#fail(key, 'error');
  }

  /**
   * Records that a request or message was cancelled, so it counts as never submitted. If it was already overdue, it
   * counts as failed instead.
   */
  withdraw(key: string): void {
    const units = this.#find(key);
    if (!units || this.#tally(units.group).isOverdue(units)) return this.fail(key);
    this.#tally(units.group).withdraw(units);
    this.#account.open = tableRemove(this.#account.open, key);
  }

  /**
   * Records that a request was refused because there is no leader. That is a failure, except during start-up before the
   * first election, when the client simply asks again.
   */
  refuse(key: string): void {
    const units = this.#find(key);
    if (units && this.#tally(units.group).tally.done === 0 && this.#now < STARTUP) this.withdraw(key);
    else this.fail(key);
  }

  /** Records that a request or message has timed out: it fails, and its wait counts in the delay statistics. */
  timeOut(key: string): void {
    this.#fail(key, 'timeout');
  }

  /**
   * Records that a request or message was lost. It counts as failed, unless it is delivered later after all.
   * @param receivers the total number of receivers that have lost the message; default: all that do not have it yet
   */
  lose(key: string, receivers = Infinity): void {
    const known = tableGet(this.#account.lost, key)?.count ?? 0;
    const units = receivers > known && this.#fail(key, 'loss', receivers - known);
    if (!units) return;
    const { lost } = this.#account;
    const kept = lost.size < LOST_MAX ? lost : tableRemove(lost, tableFirst(lost)!.key);
    this.#account.lost = tableSet(kept, key, { ...units, count: known + units.count });
  }

  /** Stops tracking a request or message under this key, because it is tracked under other keys from now on. */
  passOn(key: string): void {
    const open = this.#find(key);
    const lost = tableGet(this.#account.lost, key);
    if (open) this.#tally(open.group).passOn(open);
    else if (lost) this.#revive(lost, lost.count, false);
    this.#account.open = tableRemove(this.#account.open, key);
    this.#account.lost = tableRemove(this.#account.lost, key);
  }

  /** Goes on tracking an unfinished request or message under another key. */
  rename(from: string, key: string): void {
    const units = this.#find(from);
    if (!units || this.isOpen(key)) return this.withdraw(from);
    this.#account.open = tableSet(tableRemove(this.#account.open, from), key, { ...units, key });
  }

  /** The keys of a client's unfinished requests; with `client` null, the keys of all undelivered messages. */
  openKeys(client: NodeId | null): readonly string[] {
    return tableValues(this.#account.open).flatMap((units) => (units.client === client ? [units.key] : []));
  }

  /** Loses unfinished requests or messages in key order, stopping at the first for which `hasFailed` is false. */
  loseOldest(hasFailed: (key: string) => boolean): void {
    for (let first; (first = tableFirst(this.#account.open)) && hasFailed(first.key);) this.lose(first.key);
  }

  /** Fails all requests of a client. */
  failAllOf(client: NodeId): void {
    for (const key of this.openKeys(client)) this.fail(key);
  }

  countPacket(delay: Nanoseconds | null): void {
    this.#tally('').countPacket(delay);
  }

  /** @param grace how long there may be no `value` before that is an outage; null: for ever */
  agree(on: Agreement['on'], value: string | null, grace: Nanoseconds | null = null): void {
    const before = this.#account.agreement;
    if (before?.value === value) return;
    const losses = before ? before.losses + Number(before.value !== null) : 0;
    this.#account.agreement = { on, value, since: this.#now, losses };
    if (grace !== null || value !== null) this.setAvailable(value !== null, grace ?? 0);
  }

  /** Records whether the protocol can serve at all, which a sparse workload might not reveal. */
  setAvailable(isAvailable: boolean, grace = 0): void {
    const { unavailable } = this.#account;
    const last = unavailable.at(-1);
    if (isAvailable === (last?.to !== null)) return;
    this.#account.unavailable = isAvailable
      ? [...unavailable.slice(0, -1), { ...last!, to: this.#now }]
      : [...unavailable, { from: this.#now, to: null, grace, failed: 0 }];
  }

  noteIntervention({ input }: TapeEvent): void {
    if (input.kind !== 'intervention' || !input.applied || NO_FAULTS.includes(input.intervention.do.kind)) return;
    const { id, do: action } = input.intervention;
    const fault = { id, time: this.#now, isRepair: isRepair(action), isBreak: BREAKS.includes(action.kind) };
    this.#account.faults = [...this.#account.faults, fault];
  }

  #offer(key: string, group: string, since: Nanoseconds, count: number, client: NodeId | null): void {
    if (this.isOpen(key) || tableGet(this.#account.lost, key)) return;
    const place = this.#tally(group).offer(since, count);
    this.#account.open = tableSet(this.#account.open, key, { key, place, group, since, count, client, had: nobody });
  }

  /** Fails up to `most` of the unfinished requests or messages with this key, and returns those that failed. */
  #fail(key: string, how: Failure, most = Infinity): OpenUnits | undefined {
    const units = this.#find(key);
    if (!units) return units;
    const count = Math.min(most, units.count);
    this.#tally(units.group).fail(units, count, how);
    this.#notify(units, 'failed', count);
    const { open, unavailable } = this.#account;
    const last = unavailable.at(-1);
    if (last?.to === null) {
      this.#account.unavailable = [...unavailable.slice(0, -1), { ...last, failed: last.failed + count }];
    }
    this.#account.open =
      count === units.count ? tableRemove(open, key) : tableSet(open, key, { ...units, count: units.count - count });
    return { ...units, count };
  }

  #revive(units: OpenUnits, count: number, isDone: boolean): void {
    this.#tally(units.group).revive(units, count, isDone);
    this.#notify(units, 'failed', -count);
  }

  #notify(units: OpenUnits, how: UnitsOutcome['how'], count: number): void {
    if (!this.#listener) return;
    const { key, place, group, since } = units;
    const isLate = this.#tally(group).isOverdue(units);
    this.#listener({ key, place, group, how, since, time: this.#now, count, isLate });
  }

  #find(key: string): OpenUnits | undefined {
    return tableGet(this.#account.open, key);
  }

  #tally(group: string): TallyDraft {
    for (const known of this.#drafts) if (known.group === group) return known.draft;
    const { groups } = this.#account;
    const known = tableGet(groups, group);
    const tally = known ?? emptyTally(this.#rules.terms(group), this.#now);
    if (!known) this.#account.groups = tableSet(groups, group, tally);
    const draft = new TallyDraft(tally, this.#now, this.#rules.window, this.#account.faults);
    this.#drafts.push({ group, draft });
    return draft;
  }
}
