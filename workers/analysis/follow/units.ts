/** Finds a unit of work and its outcome. Both come from the accounts, so they agree with the figures. */
import type { Example, FollowQuery, UnitName } from '../../core/contract/follow.ts';
import type { Progress } from '../../core/contract/progress.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { NoteArgs, TapeEvent } from '../../core/model/event.ts';
import type { AddressedIntervention } from '../../core/model/intervention.ts';
import type { Tracer, Tracers } from '../../core/model/presentation/tracer.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { REFUSED, type UnitsOutcome } from '../../core/model/work/account.ts';
import { stateOfOpen } from '../../core/model/work/reading.ts';
import type { Pausable, Tape } from '../../core/tape/tape.ts';
import { lookUp } from '../../core/util/names.ts';
import { tableValues } from '../../core/util/table.ts';
import { kernelBefore, replayUntil } from '../../core/tape/replay.ts';

/** A run, read up to a time. */
export type TracedRun = {
  readonly tape: Tape;
  readonly tracers: Tracers;
  readonly until: Nanoseconds;
  /** Called for each event of the search for an example. */
  readonly onProgress?: ((progress: Progress) => void) | undefined;
};

/** `event` has ended the unit; null if none has. `receivers`: those of a message that some have not handled. */
export type Outcome = UnitsOutcome & UnitName & { readonly event: number | null; readonly receivers?: Receivers };

type Receivers = { readonly done: number; readonly all: number };

export const delayOf = ({ time, since }: Outcome): Nanoseconds => time - since;

export function tracerOf({ tape: { head }, tracers }: TracedRun, account: number): Tracer | undefined {
  return lookUp(tracers, head.folds.accounts(head.world)[account]?.account.entry?.protocol.name ?? '');
}

/** The account of a user's request: that of the traffic, even where the figures count the routers' own packets. */
export function findRequestAccount({ head: { folds, world } }: Tape): number {
  const traffic = folds.accounts(world).findIndex(({ account }) => account.entry?.presenter.workload);
  return folds.subject.unit === 'packets' ? Math.max(0, traffic) : 0;
}

const idOf = ({ account, group, place }: Outcome): string => `${account} ${place} ${group}`;

export function listOpen({ folds, world }: Kernel, time: Nanoseconds): Outcome[] {
  return folds.accounts(world).flatMap(({ kept }, account) =>
    tableValues(kept.account.open).map((units): Outcome => ({
      ...units,
      account,
      time,
      how: 'waiting',
      isLate: false,
      event: null,
    })),
  );
}

/** The open units, late where their account finds them overdue. */
function judgeOpen(kernel: Kernel, time: Nanoseconds): Outcome[] {
  const overdue = new Set<string>();
  for (const [index, { account, kept }] of kernel.folds.accounts(kernel.world).entries()) {
    const { groups, details } = account.read(kept, time);
    for (const { key, open } of [...groups, ...details]) {
      for (const units of open) if (stateOfOpen(units, time).isLate) overdue.add(`${index} ${units.since} ${key}`);
    }
  }
  const isOverdue = ({ account, since, group }: Outcome): boolean => overdue.has(`${account} ${since} ${group}`);
  return listOpen(kernel, time).map((outcome) => ({ ...outcome, isLate: isOverdue(outcome) }));
}

/** The last outcome of each unit that ends in a replay. */
class OutcomeRecorder {
  readonly kernel: Kernel;
  readonly ended = new Map<string, Outcome>();
  /** The outcomes that the accounts have reported since the last `take`. */
  #heard: Outcome[] = [];

  constructor(kernel: Kernel) {
    const { folds, world } = kernel;
    this.kernel = kernel;
    for (const [account, { account: fold }] of folds.accounts(world).entries()) {
      fold.listeners.add((outcome) => this.#heard.push({ ...outcome, account, event: null }));
    }
  }

  /** @returns the wanted outcomes that this event has brought */
  take(event: TapeEvent | null, isWanted: (outcome: Outcome) => boolean): readonly Outcome[] {
    const wanted = this.#heard.filter(isWanted);
    this.#heard = [];
    for (const outcome of wanted) {
      // A request to a dead node has no event of its own, and a lost message may turn up.
      const endedIn = outcome.time === event?.time ? event.event : null;
      if (outcome.count > 0) this.ended.set(idOf(outcome), { ...outcome, event: endedIn });
      else if (this.ended.get(idOf(outcome))?.how === 'failed') this.ended.delete(idOf(outcome));
    }
    return wanted;
  }
}

/** Whether the strip's figures count a unit. */
export function countsInFigures({ folds, world }: Kernel): (outcome: Outcome) => boolean {
  const counted = folds.judgedAccounts(world).filter(({ isCounted }) => isCounted);
  return (outcome) =>
    counted.some(({ index, account }) => index === outcome.account && !account.detailOf(outcome.group));
}

/** Like `countsInFigures`, but also true for the messages of a broker behind the counted requests. */
function countsAsWork(kernel: Kernel): (outcome: Outcome) => boolean {
  const isCounted = countsInFigures(kernel);
  const judged = kernel.folds.judgedAccounts(kernel.world).map(({ index }) => index);
  return (outcome) => isCounted(outcome) || (outcome.account > 0 && judged.includes(outcome.account));
}

/** The key of the unit that a failed check reports as lost. */
export function findLostKey(run: TracedRun, invariant: unknown, args: NoteArgs): string | undefined {
  return lookUp(tracerOf(run, 0)?.losses ?? {}, String(invariant))?.(args);
}

export function* findExample(
  run: TracedRun,
  { example, from, to, isForView }: Extract<FollowQuery, { example: Example }>,
): Pausable<Outcome | undefined> {
  const kernel = yield* kernelBefore(run.tape, from);
  const outcomes = new OutcomeRecorder(kernel);
  const isCounted = countsInFigures(kernel);
  const isWork = countsAsWork(kernel);
  yield* replayUntil(kernel, to, (event) => {
    outcomes.take(event, isWork);
    run.onProgress?.({ event: event.event, fraction: Math.max(0, event.time - from) / Math.max(1, to - from) });
  });
  const all = [...outcomes.ended.values()];
  const ended = all.filter(isCounted);
  const stuck = judgeOpen(kernel, to).filter((outcome) => outcome.isLate && isWork(outcome));
  const overdue = stuck.filter(isCounted);
  const byDelay = (some: Outcome[]): Outcome[] => some.sort((a, b) => delayOf(a) - delayOf(b));
  const medianOf = (some: Outcome[]) => byDelay(some)[(some.length - 1) >> 1];
  const lost = [...kernel.world.losses, ...kernel.world.violations].map(({ invariant, args }) =>
    findLostKey(run, invariant, args),
  );
  const examples = {
    lost: ended.findLast(({ key }) => lost.includes(key)),
    overdue: byDelay(overdue).at(-1),
    // Where every request succeeds, a broker behind them may still lose a message.
    failed: [...all, ...ended].findLast(({ how }) => how === 'failed'),
    harmed:
      medianOf([...all.filter(({ isLate }) => isLate), ...stuck]) ??
      medianOf(all.filter(({ how }) => how === 'failed')),
    typical: medianOf(ended.filter(({ how }) => how === 'done')),
    slowest: byDelay([...ended, ...overdue]).at(-1),
  };
  return examples[example] ?? (isForView && (examples.typical ?? examples.slowest));
}

const countIn = (outcomes: readonly Outcome[]): number => outcomes.reduce((sum, { count }) => sum + count, 0);
const notesOf = ({ effects }: TapeEvent) => effects.filter((effect) => effect.kind === 'note');

const OUTCOMES_WORST_FIRST = ['failed', 'waiting', 'done'];

/** Replays until a message has ended at all its receivers. @returns their outcomes, the worst first */
function* readOutcomes(
  run: TracedRun,
  outcomes: OutcomeRecorder,
  known: readonly (UnitName | Outcome)[],
): Pausable<Outcome[]> {
  if (!known[0]) return [];
  const { account, since } = known[0];
  const tracer = tracerOf(run, account);
  const nameOf = ({ key }: UnitName): string => tracer?.nameOf?.(key) ?? key;
  const names = new Set(known.map(nameOf));
  // A unit that is renamed keeps its place.
  const ids = new Set(known.flatMap((each) => ('place' in each ? idOf(each) : [])));
  const isOwn = (outcome: Outcome): boolean =>
    outcome.account === account && outcome.since === since && (names.has(nameOf(outcome)) || ids.has(idOf(outcome)));
  const listOwn = (): Outcome[] => [...outcomes.ended.values(), ...listOpen(outcomes.kernel, run.until)].filter(isOwn);
  yield* replayUntil(outcomes.kernel, run.until, (event) => {
    const wanted = outcomes.take(event, isOwn);
    return wanted.length > 0 && listOwn().every(({ how }) => how === 'done');
  });
  const rankOf = ({ how }: Outcome): number => OUTCOMES_WORST_FIRST.indexOf(how);
  return listOwn().sort((a, b) => rankOf(a) - rankOf(b) || delayOf(b) - delayOf(a));
}

export function* findOutcome(run: TracedRun, unit: UnitName): Pausable<Outcome | undefined> {
  const kernel = yield* kernelBefore(run.tape, unit.since);
  const found = yield* readOutcomes(run, new OutcomeRecorder(kernel), [unit]);
  return found.find(({ key }) => key === unit.key) ?? found[0];
}

/** The event in which a node handles a user's request, or else that in which the request begins to wait there. */
function* findRequestEvent(run: TracedRun, { id, at }: AddressedIntervention) {
  const tracer = tracerOf(run, findRequestAccount(run.tape));
  const sightings: { readonly asked: TapeEvent; readonly key?: string }[] = [];
  yield* replayUntil(yield* kernelBefore(run.tape, at.time, { folds: 'invariants' }), run.until, (event) => {
    if (event.by === id && event.input.kind !== 'intervention') sightings.push({ asked: event });
    const { input, node } = sightings.at(-1)?.asked ?? {};
    if (input?.kind !== 'request' || event.node !== node) return false;
    const [key] = notesOf(event).flatMap((note) => tracer?.begins?.(input.request, note) ?? []);
    if (key) sightings.push({ asked: event, key });
    return key !== undefined || !tracer?.begins;
  });
  return sightings.at(-1);
}

/** The outcome of a user's request; undefined if it is handled, and neither begins a unit nor is refused. */
export function* findSent(run: TracedRun, sent: AddressedIntervention): Pausable<Outcome | undefined> {
  const { asked, key } = (yield* findRequestEvent(run, sent)) ?? {};
  if (!asked) return undefined;
  const { time, event, input, node } = asked;
  const account = findRequestAccount(run.tape);
  const withoutUnit = { account, key: REFUSED, place: '', group: '', since: time, count: 1, isLate: false, event };
  if (input.kind === 'wait') return { ...withoutUnit, how: 'waiting', time: run.until };
  const tracer = tracerOf(run, account);
  const notes = tracer?.readRequest?.(notesOf(asked), node) ?? notesOf(asked);
  if (notes.some((note) => tracer?.roles?.[note.key] === 'refusal')) return { ...withoutUnit, how: 'failed', time };
  const kernel = (yield* run.tape.kernelAt(event))!;
  const before = new Set(listOpen(kernel, time).map(idOf));
  const outcomes = new OutcomeRecorder(kernel);
  const isNew = (outcome: Outcome): boolean => outcome.since === time && !before.has(idOf(outcome));
  const begun = [...outcomes.take(kernel.step(), isNew), ...listOpen(kernel, time).filter(isNew)];
  const own = begun
    .filter(account === 0 ? countsInFigures(kernel) : (outcome) => outcome.account === account)
    .filter((outcome) => key === undefined || outcome.key === key);
  const copies = yield* readOutcomes(run, outcomes, own);
  const receivers = { done: countIn(copies.filter(({ how }) => how === 'done')), all: countIn(copies) };
  const isPartly = tracer?.nameOf && receivers.done > 0 && receivers.done < receivers.all;
  const [worst] = copies;
  return worst && isPartly ? { ...worst, receivers } : worst;
}
