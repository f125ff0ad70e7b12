import type { ComponentProps, ReactNode } from 'react';
import { readBareNumber, readCount } from '../../../workers/core/model/quantity.ts';
import { useText } from '../i18n/text.ts';

type Props = Omit<ComponentProps<'input'>, 'min' | 'max'> & {
  readonly min: number;
  readonly max?: number;
  readonly isWhole?: boolean;
};

/** A number in a form, which is not sent while it is wrong. The browser's own field for numbers makes 15 of `1,5`. */
export function NumberInput({ min, max = Infinity, isWhole = false, ...props }: Props): ReactNode {
  const text = useText();
  const validate = (field: HTMLInputElement): void => {
    const number = isWhole ? readCount(field.value) : readBareNumber(field.value);
    const fits = field.value.trim() === '' || (number !== null && number >= min && number <= max);
    const key = isWhole ? 'kit.whole-number' : 'kit.number';
    field.setCustomValidity(fits ? '' : text(key, { min, max: max === Infinity ? '∞' : max }));
  };
  return (
    <input inputMode={isWhole ? 'numeric' : 'decimal'} onInput={(event) => validate(event.currentTarget)} {...props} />
  );
}
