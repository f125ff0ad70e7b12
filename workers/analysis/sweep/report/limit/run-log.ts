/** The runs of a search along one setting. No run is made twice. */
import type { Measurement, SweepMethod } from '../../../../core/contract/sweep.ts';

export type Run = Measurement & { readonly seed: number };
export type RunKind = Omit<Partial<SweepMethod>, 'until' | 'metrics' | 'isCompared'>;
/** Runs each of the seeds. Null for a value that the scenario refuses, and after an interruption. */
export type MeasureValue = (value: number, seeds: readonly number[], kind: RunKind) => Promise<readonly Run[] | null>;

export type LoggedRun = Run & { readonly value: number; readonly length: SweepMethod['length'] };

export class RunLog {
  #entries: readonly LoggedRun[] = [];
  measure: MeasureValue = async () => null;

  /** No verdict rests on these. */
  get pilots(): readonly LoggedRun[] {
    return this.#entries.filter(({ length }) => length === 'pilot');
  }

  get runs(): readonly LoggedRun[] {
    return this.#entries.filter(({ length }) => length !== 'pilot');
  }

  runsAt(value: number | null): readonly LoggedRun[] {
    return this.runs.filter((run) => run.value === value).sort((a, b) => a.seed - b.seed);
  }

  /** By value and seed. A pilot gives way to other runs at its value. */
  listAll(): readonly LoggedRun[] {
    const pilots = this.pilots.filter(({ value }) => this.runsAt(value).length === 0);
    return [...pilots, ...this.runs].sort((a, b) => a.value - b.value || a.seed - b.seed);
  }

  /** The first seed that no run has used, not even for further requests. */
  findFreshSeed(first: number): number {
    return Math.max(first, ...this.runs.map(({ seed, sample }) => seed + (sample?.seeds ?? 1)));
  }

  /** @returns the runs of these seeds at a value, which are made where they are missing */
  async run(value: number, seeds: readonly number[], kind: RunKind = {}): Promise<readonly LoggedRun[] | null> {
    const known = this.runsAt(value).filter(({ seed }) => seeds.includes(seed));
    const missing = seeds.filter((seed) => known.every((run) => run.seed !== seed));
    const measured = missing.length > 0 ? await this.measure(value, missing, kind) : [];
    // A run that keeps the scenario's length is no shorter as a pilot.
    const lengthOf = (run: Run) => (kind.length === 'pilot' && !run.capacity?.busiest ? undefined : kind.length);
    const added = measured?.map((run) => ({ ...run, value, length: lengthOf(run) }));
    this.#entries = this.#entries.concat(added ?? []);
    return added ? [...known, ...added].sort((a, b) => a.seed - b.seed) : null;
  }
}
