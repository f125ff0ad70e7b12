import { use, type ReactNode } from 'react';
import type { StepText } from '../../../workers/service/contract.ts';
import { keepUnits } from '../../base/i18n/keep-units.tsx';
import { NamesContext, type DisplayNames } from '../../base/i18n/names.ts';
import { currentLanguage, hasText, translate, useText } from '../../base/i18n/text.ts';

/** A key step's sentence or reason in the current language. Empty where there is none. */
export function keyStepText(text: StepText | null, names: DisplayNames): string {
  if (text === null) return '';
  if (!('key' in text)) return text[currentLanguage()];
  const { key, args } = text;
  return hasText(key) ? translate(key, args, names) : '';
}

export function KeyStepText({ text }: { readonly text: StepText | null }): ReactNode {
  useText();
  return keepUnits(keyStepText(text, use(NamesContext)));
}
