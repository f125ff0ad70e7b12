import type { Slider } from '../../../core/model/presentation/slider.ts';

/** Without `step`, the scale is logarithmic. */
export function slider(setting: string, en: string, zh: string, from: number, to: number, step?: number): Slider {
  return { setting, label: { en, zh }, from, to, ...(step !== undefined && { step }) };
}
