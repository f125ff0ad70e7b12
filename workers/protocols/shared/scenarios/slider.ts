import type { Slider } from '../../../core/model/presentation/slider.ts';

/** Without `step`, the scale is logarithmic. */
export function slider(setting: string, en: string, zh: string, from: number, to: number, step?: number): Slider {
  return { setting, label: { en, zh }, from, to, ...(step !== undefined && { step }) };
}

/** A switch between the values of a setting, each with its English and its Chinese label. */
export function choice(
  setting: string,
  en: string,
  zh: string,
  ...values: (readonly [string, string, string])[]
): Slider {
  const choices = values.map(([value, english, chinese]) => ({ value, label: { en: english, zh: chinese } }));
  return { ...slider(setting, en, zh, 0, choices.length - 1, 1), choices };
}
