/** Runs a kernel on, and keeps each group's running totals of judged and bad work. */
import type { GroupSample, Tally } from '../../core/contract/availability.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import { SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { countBad } from '../../core/model/work/counts.ts';
import { isGrowing } from '../../core/model/work/queue.ts';
import { getOrInsert } from '../../core/util/map.ts';
import { countUnits } from '../runs/effect/effect.ts';
import { WorkRecorder } from '../runs/recorder.ts';
import { forkKernel } from '../runs/run.ts';
import { readParts, runUntil } from '../weak-spots/period.ts';
import { addTallies, keyOfGroup, noTally } from './report/tally.ts';

type Series = Pick<GroupSample, 'group'> & { readonly key: string; readonly totals: Tally[] };

/** A copy of the run at one moment. */
export type Saved = Pick<Watch, 'kernel' | 'time' | 'seconds'> & { readonly waiting: number };

export class Watch {
  readonly kernel: Kernel;
  time: Nanoseconds;
  readonly #from: Nanoseconds;
  readonly #eventsBefore: number;
  readonly #recorder: WorkRecorder;
  /** The units that were overdue before the watch began. */
  readonly #before: ReadonlyMap<string, Tally>;
  readonly #series = new Map<string, Series>();
  readonly #times: number[] = [];

  /** @param kernel paused at `time` */
  constructor(kernel: Kernel, time: Nanoseconds) {
    this.kernel = kernel;
    this.time = time;
    this.#from = time;
    this.#eventsBefore = kernel.world.event;
    this.#recorder = new WorkRecorder(kernel, { from: time, to: Infinity });
    this.#before = new Map([...this.#count()].map(([key, { tally }]) => [key, tally]));
    this.readAt(time);
  }

  get seconds(): number {
    return (this.time - this.#from) / SECOND;
  }

  get eventsPerS(): number {
    return (this.kernel.world.event - this.#eventsBefore) / this.seconds;
  }

  /** All clients together come first. */
  get groups(): readonly Series[] {
    return [...this.#series.values()];
  }

  find = (key: string): Series | undefined => this.#series.get(key);

  #count() {
    const counted = this.#recorder.read(this.time).groups.map(({ name, kind, unit, ...record }) => {
      const counts = countUnits(record, record.overdueAfter);
      return { group: { name, kind, unit }, tally: { seconds: 0, judged: counts.judged, bad: countBad(counts) } };
    });
    const clients = counted.filter(({ group }) => group.kind === 'headline');
    const all = {
      group: { name: '', kind: 'headline', unit: this.kernel.folds.subject.unit } as const,
      tally: clients.reduce((sum, { tally }) => addTallies(sum, tally), noTally),
    };
    return new Map(
      [all, ...counted.filter(({ group }) => group.name !== '')].map((each) => [keyOfGroup(each.group), each]),
    );
  }

  /** Runs to a time, and adds one entry to all totals. */
  readAt(time: Nanoseconds): void {
    runUntil(this.kernel, time);
    this.time = time;
    for (const [key, { group, tally }] of this.#count()) {
      const unseen = () => ({ key, group, totals: this.#times.map((seconds) => ({ ...noTally, seconds })) });
      const since = addTallies(tally, this.#before.get(key) ?? noTally, -1);
      getOrInsert(this.#series, key, unseen).totals.push({ ...since, seconds: this.seconds });
    }
    this.#times.push(this.seconds);
  }

  /** Runs until so many seconds from the start, with an entry for each. */
  runTo(seconds: number): void {
    const end = this.#from + Math.round(seconds * SECOND);
    while (this.time < end) this.readAt(Math.min(end, this.time + SECOND));
  }

  /** The work in the parts' queues and that which users and consumers still wait for, whichever is more. */
  countWaiting(): number {
    const { headline, groups } = runUntil(this.kernel, this.time);
    const queued = readParts(this.kernel, this.time).reduce((sum, { waiting }) => sum + waiting, 0);
    return Math.max(queued, ...[headline, ...groups].map(({ pending, overdue }) => pending + overdue));
  }

  save(): Saved {
    return { kernel: forkKernel(this.kernel), time: this.time, seconds: this.seconds, waiting: this.countWaiting() };
  }

  hasGrownSince({ waiting }: Saved): boolean {
    const now = this.countWaiting();
    return isGrowing(now - waiting, now + waiting);
  }
}
