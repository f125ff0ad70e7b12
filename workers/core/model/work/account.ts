/**
 * The account of a protocol's useful work. Each unit (a request, a message, an entry, a probe) is offered once, and is
 * then pending, overdue, done or failed.
 */
import type { Json } from '../../util/json.ts';
import {
  emptyTable,
  tableFirst,
  tableForEach,
  tableGet,
  tableRemove,
  tableSet,
  tableValues,
  type Table,
} from '../../util/table.ts';
import type { TapeEvent } from '../event.ts';
import type { Intervention } from '../intervention.ts';
import type { PacketId } from '../packet.ts';
import type { Nanoseconds } from '../time.ts';
import type { NodeId } from '../topology.ts';
import { emptyTally, TallyDraft, type Moment, type Tally, type Units } from './tally.ts';
import type { Fault, Outage } from './trouble.ts';
import type { Allowance } from './usual-delay.ts';

/**
 * Units that have not ended yet. `client`: the node that waits for the answer, and gives up by crashing. `had`: the
 * receivers that already have a message.
 */
export type OpenUnits = Units & {
  readonly group: string;
  readonly client: NodeId | null;
  readonly had: readonly NodeId[];
};

/**
 * A protocol's current leader or decision: `value` is null while there is none. For a lock it is null while clients
 * wait and no running client holds it.
 */
export type Agreement = {
  readonly on: 'leader' | 'decision' | 'lock';
  readonly value: string | null;
  readonly since: Nanoseconds;
  /** The longest time without a value that is no outage; null: no limit. */
  readonly grace: Nanoseconds | null;
};

export type Account = {
  /** The group '' has the work that belongs to no named group. */
  readonly groups: Table<Tally>;
  readonly open: Table<OpenUnits>;
  /** Units that count as failed, and may still turn up. */
  readonly lost: Table<OpenUnits>;
  /** The last interventions. */
  readonly faults: readonly Fault[];
  readonly agreement: Agreement | null;
  /** The past times without a leader. */
  readonly outages: readonly Outage[];
};

export const emptyAccount: Account = {
  groups: emptyTable(),
  open: emptyTable(),
  lost: emptyTable(),
  faults: [],
  agreement: null,
  outages: [],
};

/** The scenario's parameters for an account. `window`: the length of the trailing window. */
export type AccountRules = { readonly window: Nanoseconds; readonly allowance: (group: string) => Allowance };

/** The packet that an event has dropped. */
export type DroppedPacket = {
  readonly id: PacketId;
  readonly process: string;
  readonly message: Json;
  readonly copy: number;
};

const FAULTS_MAX = 16;
/** The most lost units that are tracked. Beyond it some are forgotten, and stay failed even if they arrive. */
const LOST_MAX = 10_000;
const REPAIRS: readonly Intervention['kind'][] = ['restore', 'heal', 'restart', 'resume', 'release'];
const NO_FAULTS: readonly Intervention['kind'][] = ['request', 'set-breakpoint', 'clear-breakpoint'];
const nobody: readonly NodeId[] = [];

/** The outage of a cluster that has had no leader for longer than its grace; null if there is none at this time. */
export function outageOfAgreement({ agreement, faults }: Account, now: Nanoseconds): Outage | null {
  if (agreement?.value !== null || agreement.grace === null || now - agreement.since <= agreement.grace) return null;
  const cause = faults.findLast(({ time }) => time <= agreement.since) ?? null;
  return { from: agreement.since, to: null, failed: 0, late: 0, cause };
}

/** An account while one event changes it, or while it is read at a time. Units are known by their keys. */
export class AccountDraft {
  readonly #account: { -readonly [Field in keyof Account]: Account[Field] };
  readonly #rules: AccountRules;
  readonly #now: Nanoseconds;
  readonly #node: NodeId | null;
  readonly #drafts: { readonly group: string; readonly draft: TallyDraft }[] = [];

  /** @param node where the event happens */
  constructor(account: Account, rules: AccountRules, now: Nanoseconds, node: NodeId | null = null) {
    const { groups, open, lost, faults, agreement, outages } = account;
    this.#account = { groups, open, lost, faults, agreement, outages };
    this.#rules = rules;
    this.#now = now;
    this.#node = node;
  }

  finish(): Account {
    const account = this.#account;
    for (const { group, draft } of this.#drafts) account.groups = tableSet(account.groups, group, draft.tally);
    return account;
  }

  /** Every group, brought up to this time. */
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

  /** This node begins a request. A retry keeps the time of the first attempt. */
  request(key: string, group = ''): void {
    this.#offer({ key, group, since: this.#now, count: 1, bad: null, client: this.#node, had: nobody });
  }

  /** A message, which outlives its sender, and is one unit for each receiver. */
  send(key: string, receivers = 1, group = '', since = this.#now): void {
    if (receivers > 0) this.#offer({ key, group, since, count: receivers, bad: null, client: null, had: nobody });
  }

  /** The unit is done at this node, however late. A second delivery counts for nothing. */
  deliver(key: string): void {
    const open = this.#find(key);
    const units = open ?? tableGet(this.#account.lost, key);
    if (!units || units.had.includes(this.#node!)) return;
    if (open) this.#tally(units.group).complete(units);
    else this.#tally(units.group).revive(units, 1, true);
    const table = open ? 'open' : 'lost';
    this.#account[table] =
      units.count === 1
        ? tableRemove(this.#account[table], key)
        : tableSet(this.#account[table], key, { ...units, count: units.count - 1, had: [...units.had, this.#node!] });
  }

  /** The unit has failed for good. It counts in the delay only if it was overdue: a quick refusal is no quick answer. */
  fail(key: string): void {
    this.#fail(key, false);
  }

  /** Nobody wants the unit any more, so it counts as never offered. One that was overdue by then has failed. */
  withdraw(key: string): void {
    const units = this.#find(key);
    if (!units || units.bad) return this.fail(key);
    this.#tally(units.group).withdraw(units);
    this.#account.open = tableRemove(this.#account.open, key);
  }

  /** The unit is refused for want of a leader. Before the first election that is no failure: its client asks again. */
  refuse(key: string): void {
    const units = this.#find(key);
    if (units && this.#tally(units.group).isStarting) this.withdraw(key);
    else this.fail(key);
  }

  /** The unit has failed, and counts in the delay with the time that it has waited. */
  timeOut(key: string): void {
    this.#fail(key, true);
  }

  /**
   * The unit has failed, unless it is delivered after all.
   * @param receivers how many of a message's receivers are without it in all; default: all that are left
   */
  lose(key: string, receivers = Infinity): void {
    const known = tableGet(this.#account.lost, key)?.count ?? 0;
    const units = receivers > known && this.#fail(key, false, receivers - known);
    if (!units) return;
    const { lost } = this.#account;
    const kept = lost.size < LOST_MAX ? lost : tableRemove(lost, tableFirst(lost)!.key);
    this.#account.lost = tableSet(kept, key, { ...units, count: known + units.count });
  }

  /** Removes a unit from the account, because other keys track it from now on. */
  passOn(key: string): void {
    const open = this.#find(key);
    const lost = tableGet(this.#account.lost, key);
    if (open) this.#tally(open.group).passOn(open);
    else if (lost) this.#tally(lost.group).revive(lost, lost.count, false);
    this.#account.open = tableRemove(this.#account.open, key);
    this.#account.lost = tableRemove(this.#account.lost, key);
  }

  /** The keys of a client's open requests; with null, of the open messages. */
  openKeys(client: NodeId | null): readonly string[] {
    return tableValues(this.#account.open).flatMap((units) => (units.client === client ? [units.key] : []));
  }

  /** Fails the open units in the order of their keys, for as long as the condition holds. */
  failOldest(hasFailed: (key: string) => boolean): void {
    for (let first; (first = tableFirst(this.#account.open)) && hasFailed(first.key);) this.fail(first.key);
  }

  /** Fails all requests of a client. */
  failAllOf(client: NodeId): void {
    for (const key of this.openKeys(client)) this.fail(key);
  }

  countPacket(delay: Nanoseconds | null): void {
    this.#tally('').countPacket(delay);
  }

  agree(on: Agreement['on'], value: string | null, grace: Nanoseconds | null = null): void {
    const account = this.#account;
    if (account.agreement?.value === value) return;
    const outage = outageOfAgreement(account, this.#now);
    if (outage) account.outages = [...account.outages, { ...outage, to: this.#now }];
    account.agreement = { on, value, since: this.#now, grace };
  }

  /**
   * Remembers an intervention as a possible cause of an outage. Must be called before anything else that its event
   * records.
   */
  noteIntervention({ input }: TapeEvent): void {
    if (input.kind !== 'intervention' || !input.applied || NO_FAULTS.includes(input.intervention.do.kind)) return;
    for (const { draft } of this.allGroups()) draft.expectChange();
    this.finish();
    this.#drafts.length = 0;
    const fault = {
      id: input.intervention.id,
      time: this.#now,
      isRepair: REPAIRS.includes(input.intervention.do.kind),
    };
    this.#account.faults = [...this.#account.faults.slice(1 - FAULTS_MAX), fault];
  }

  #offer(units: OpenUnits): void {
    const { key, group, since, count } = units;
    if (this.isOpen(key) || tableGet(this.#account.lost, key)) return;
    this.#tally(group).offer({ key, since, count, bad: null });
    this.#account.open = tableSet(this.#account.open, key, units);
  }

  /** @returns the units that have failed */
  #fail(key: string, hasTimedOut: boolean, most = Infinity): OpenUnits | undefined {
    const units = this.#find(key);
    if (!units) return units;
    const count = Math.min(most, units.count);
    const bad = this.#tally(units.group).fail(units, count, hasTimedOut);
    const { open } = this.#account;
    this.#account.open =
      count === units.count ? tableRemove(open, key) : tableSet(open, key, { ...units, count: units.count - count });
    return { ...units, count, bad };
  }

  /** The open units of a key, after their group has marked the overdue ones. */
  #find(key: string): OpenUnits | undefined {
    const { open } = this.#account;
    const units = tableGet(open, key);
    if (units) this.#tally(units.group);
    return this.#account.open === open ? units : tableGet(this.#account.open, key);
  }

  #tally(group: string): TallyDraft {
    for (const known of this.#drafts) if (known.group === group) return known.draft;
    const account = this.#account;
    const before = tableGet(account.groups, group) ?? emptyTally(this.#rules.allowance(group), this.#now);
    const moment: Moment = { now: this.#now, window: this.#rules.window, faults: account.faults };
    const draft = new TallyDraft(before, moment, (key, bad) => {
      account.open = tableSet(account.open, key, { ...tableGet(account.open, key)!, bad });
    });
    this.#drafts.push({ group, draft });
    return draft;
  }
}
