import type { ReactNode } from 'react';
import { useText, type Translate } from '../../base/i18n/text.ts';
import { TypedField, type ParseResult } from '../../base/ui/TypedField.tsx';
import { readField, showQuantity, type Quantity } from './quantities.ts';
import { hasAmbiguousComma } from '../../../workers/core/model/quantity.ts';

type Props = {
  readonly quantity: Quantity;
  /** In the unit of `LinkDirection` or `ClockError`. */
  readonly value: number;
  /** The owner of the value, for the accessible name: `Cost, Denver to Kansas City`. */
  readonly whose: string;
  readonly change: (value: number) => void;
};

/** One parameter of a link or a clock as a field. */
export function QuantityField({ quantity, value, whose, change }: Props): ReactNode {
  const text = useText();
  return (
    <TypedField
      name={text('quantity.of', { quantity: text(`quantity.${quantity}`), whose })}
      shown={showQuantity(quantity, value)}
      read={(typed) => parseQuantity(quantity, typed, text)}
      change={(read) => {
        if (read !== value) change(read);
      }}
    />
  );
}

export function parseQuantity(quantity: Quantity, typed: string, text: Translate): ParseResult<number> {
  const value = readField(quantity, typed);
  if (value !== null) return { value };
  return { problem: text(hasAmbiguousComma(typed) ? 'quantity.comma' : `quantity.${quantity}.expected`) };
}
