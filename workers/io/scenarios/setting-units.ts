/** The number of a setting as it is typed after `--set`, and as a sweep labels it. */
import type { Parameter } from '../../core/model/scenario.ts';
import { quantityOf, readQuantity, unitFor, type Quantity } from '../../core/model/units.ts';

const quantityOfParameter = (parameter: Parameter): Quantity | null =>
  quantityOf(parameter, parameter.sets[0]?.config ?? parameter.name);

/** Without the noise of binary fractions: 0.1 + 0.2 is 0.3. */
export function tidy(value: number): number {
  return Number(value.toPrecision(14));
}

/** A number, bare or with one of the setting's units; null for any other text. */
export function readNumber(parameter: Parameter, text: string): number | null {
  if (/^[+-]?(\d+\.?\d*|\.\d+)([eE][+-]?\d+)?$/.test(text)) return Number(text) + 0; // Adding 0 turns −0 into 0.
  const quantity = quantityOfParameter(parameter);
  return quantity && readQuantity(text, quantity);
}

/** The one unit in which all these numbers read well, and its size in the setting's base unit. */
export function commonUnit(parameter: Parameter, values: readonly number[]): readonly [symbol: string, size: number] {
  const quantity = quantityOfParameter(parameter);
  return quantity === null ? ['', 1] : unitFor(quantity, Math.max(0, ...values));
}
