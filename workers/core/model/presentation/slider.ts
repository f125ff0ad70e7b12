/** A setting that stands under the picture as a slider. Like wording, its declaration changes no run. */
import type { JsonObject } from '../../util/json.ts';
import { quantityOfParameter, writeQuantity, type TypedRange } from '../units.ts';
import type { InEachLanguage } from './language.ts';

export const SLIDERS_MAX = 3;
export const SLIDER_STEPS_MAX = 1_000;

export type Slider = {
  /** The name that `--set` takes. The setting is a number, or a list of numbers. */
  readonly setting: string;
  /** Of a list: which item, from 0. Default: all items get the slider's value. */
  readonly item?: number;
  /** Default: the setting's label. */
  readonly label?: InEachLanguage;
  /** The ends, as the setting stores them: nanoseconds, bytes, bits a second, a share of 1. */
  readonly from: number;
  readonly to: number;
  /** The distance between two stops. Without it the scale is logarithmic, with stops at 1, 1.5, 2, 3, 4, 5, 6, 8, 10, … */
  readonly step?: number;
  /** What follows the number, and how much of the setting that is (default: 1). Default: the setting's own unit. */
  readonly unit?: InEachLanguage & { readonly size?: number };
  /** Which of `--slider-1` to `--slider-3` colours it, so that two can share a formula's term. Default: its place. */
  readonly hue?: 1 | 2 | 3;
  /** Makes it a switch, whose numbers are the places of these values. Only the families' lists have switches. */
  readonly choices?: readonly { readonly value: string; readonly label: InEachLanguage }[];
};

/**
 * What `sliders.ts` in a family's folder exports, by the id of a built-in scenario. They are kept apart from it, so that
 * its old recordings have them too.
 */
export type FamilySliders = { readonly [scenario: string]: readonly Slider[] };

/** Sliders as a scenario file has them: their numbers in the units of these settings. */
export function writtenSliders(sliders: readonly Slider[], settings: readonly TypedRange[]): JsonObject[] {
  return sliders.map(({ setting, from, to, step, ...rest }) => {
    const range = settings.find(({ name }) => name === setting);
    const quantity = range && quantityOfParameter(range);
    const write = (value: number) => (quantity ? writeQuantity(value, quantity) : value);
    return { setting, from: write(from), to: write(to), ...(step !== undefined && { step: write(step) }), ...rest };
  });
}
