/** The number of a setting as a sweep labels it. */
import type { Parameter } from '../../core/model/scenario.ts';
import { quantityOfParameter, unitFor } from '../../core/model/units.ts';

/** Without the noise of binary fractions: 0.1 + 0.2 is 0.3. */
export function tidy(value: number): number {
  return Number(value.toPrecision(14));
}

/** The one unit in which all these numbers read well, and its size in the setting's base unit. */
export function commonUnit(parameter: Parameter, values: readonly number[]): readonly [symbol: string, size: number] {
  const quantity = quantityOfParameter(parameter);
  return quantity === null ? ['', 1] : unitFor(quantity, Math.max(0, ...values));
}
