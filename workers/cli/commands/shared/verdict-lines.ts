/** The verdict on an expectation, as the commands print it. */
import { allowsNone } from '../../../analysis/expectations/sample.ts';
import type { JudgedExpectation } from '../../../core/model/expectation.ts';

/** Six digits tell 99.99% from 99.999%. */
const formatValue = (value: number | string): string =>
  typeof value === 'string' || Number.isInteger(value)
    ? String(value)
    : String(Number(value.toFixed(value < 1 ? 6 : 3)));

/** The value, and the requests on which it rests. */
export function describeEvidence({ text, value, met, sample }: JudgedExpectation, unit = 'requests'): string {
  const figure = formatValue(value ?? '–');
  if (!sample) return figure;
  const { count, needed, seeds } = sample;
  if (seeds > 1) return `${figure}, from ${count} ${unit} of ${seeds} seeds`;
  const isOfOneRun = met && count < needed && !allowsNone(text);
  return `${figure}, from ${count} ${unit}${isOfOneRun ? ` of this run alone; a verdict on the design takes ${needed}` : ''}`;
}

/** @param groups the names of the run's groups, for an expectation that has no value */
export function verdictLine(judged: JudgedExpectation, unit: string, groups: readonly string[]): string {
  const { text, value, met, incomplete } = judged;
  if (incomplete !== undefined) return `Not checked: ${text}. ${incomplete}`;
  const missing = `no such value in this run${groups.length > 0 ? `; its groups are ${groups.join(', ')}` : ''}`;
  return `${met ? 'Met' : 'Missed'}: ${text} (${value === null ? missing : describeEvidence(judged, unit)}).`;
}
