/** The limit that the verdicts of a search show. */
import type { Limit } from '../../../../core/contract/sweep.ts';
import type { Parameter } from '../../../../core/model/scenario.ts';
import type { FittedLimit } from './refine.ts';
import type { Run, RunLog } from './run-log.ts';
import { CAPACITY, labelValue, LOAD, RATE, roundValue } from './setting.ts';
import { KEEPS_UP, keepsUp, missedIn } from './verdict.ts';

/** The runs that speak against a value; none if it holds. `isFinal`: no further seed can make up for them. */
export type Verdict = { readonly value: number; readonly failed: readonly Run[]; readonly isFinal: boolean };

export type Findings = {
  readonly parameter: Parameter;
  readonly log: RunLog;
  /** The lowest value first. */
  readonly verdicts: readonly Verdict[];
  readonly fit: FittedLimit | null;
};

/** A capacity is good to a few percent. */
export const roundRate = (perSecond: number): number => Number(perSecond.toPrecision(2));

/** Within this share of a rate, the throughput is taken to be proportional to it. */
const NEARBY = 0.1;

/** Whether the values that hold lie below those that fail. A load's do and a capacity's do not, whatever was measured. */
export function isUpperLimit({ parameter: { name }, verdicts }: Findings): boolean {
  const [good, bad] = [true, false].map((holds) => verdicts.findIndex(({ failed }) => (failed.length === 0) === holds));
  const isKnown = LOAD.test(name) || CAPACITY.test(name) || good === -1 || bad === -1;
  return isKnown ? !CAPACITY.test(name) : good! < bad!;
}

/** A fitted limit has few runs of its own, so those at nearby rates count too. */
function measureThroughput(value: number, { parameter, log, fit }: Findings): number | null {
  const reach = fit && RATE.test(parameter.name) ? NEARBY * value : 0;
  const rates = log.runs
    .filter((run) => run.value === value || (Math.abs(run.value - value) <= reach && keepsUp(run)))
    .flatMap(({ metrics, value: own }) =>
      [metrics['throughputPerS'] ?? []].flat().map((rate) => rate * (value / own || 1)),
    )
    .sort((a, b) => a - b);
  return rates[Math.floor(rates.length / 2)] ?? null;
}

/** @param missing the verdicts against the values beyond the limit, the nearest first */
function readBeyond(missing: readonly Verdict[], { parameter, log, verdicts }: Findings): Limit['beyond'] {
  const { value, failed } = missing[0]!;
  // A run with the margin says nothing about the expectations without it.
  const missed = failed.flatMap((run) =>
    keepsUp(run) || log.runsAt(value).some((own) => own === run) ? missedIn(run) : [],
  );
  // The limit may show clearly only at a value further beyond it. Where no value holds, there is only a cause.
  const failing = missing.flatMap((verdict) => verdict.failed);
  const [limit] = missing.length < verdicts.length ? failing.flatMap(({ capacity }) => capacity?.limit ?? []) : [];
  const { bottleneck = null, cause } = failing.find((run) => run.bottleneck) ?? {};
  return {
    value,
    label: labelValue(parameter, value),
    missed: missed.length > 0 ? [...new Set(missed)] : [KEEPS_UP],
    bottleneck: limit ?? bottleneck,
    ...(!limit && cause && { cause }),
  };
}

export function readLimit(findings: Findings, isHighest: boolean): Limit {
  const { parameter, log, fit } = findings;
  const verdicts = isHighest ? findings.verdicts : findings.verdicts.toReversed();
  // A fit overrules the verdicts of single runs.
  const end = verdicts.findIndex(({ value, failed }) => (fit ? value > fit.value === isHighest : failed.length > 0));
  const value = (end === -1 ? verdicts.at(-1) : verdicts[end - 1])?.value ?? null;
  const missing = end === -1 ? [] : verdicts.slice(end).filter(({ failed }) => failed.length > 0);
  const atLimit = log.runsAt(value);
  const throughputPerS = value === null ? null : measureThroughput(value, findings);
  const isAnswer = RATE.test(parameter.name) && missing.length > 0 && atLimit[0]?.capacity?.unit === 'requests';
  return {
    name: parameter.name,
    isHighest,
    value,
    label: value === null ? null : labelValue(parameter, value),
    throughputPerS,
    ...(isAnswer && throughputPerS !== null && { requestsPerS: roundRate(throughputPerS) }),
    ...(fit && { interval: { low: roundValue(parameter, fit.low), high: roundValue(parameter, fit.high) } }),
    ...(log.runs.some(({ capacity }) => capacity?.isWarmed) && { isWarmed: true }),
    ...(atLimit.some(({ pooled }) => pooled?.some(({ incomplete }) => incomplete)) && { isIncomplete: true }),
    beyond: missing.length === 0 ? null : readBeyond(missing, findings),
  };
}
