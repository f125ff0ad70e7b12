/** Pins a part's setting under the picture, as a slider. Pure. */
import { SLIDERS_MAX, writtenSliders, type Slider } from '../../../../workers/core/model/presentation/slider.ts';
import { SECOND } from '../../../../workers/core/model/time.ts';
import { quantityOfParameter, type TypedRange } from '../../../../workers/core/model/units.ts';
import { objectIn, type JsonObject } from '../../../../workers/core/util/json.ts';
import { listOf } from './document.ts';

/** A count up to this is moved one by one. */
const FEW = 10;

/** A range around a setting's value, in which half of it and twice as much can be tried. */
export function suggestRange(range: TypedRange, value: number): Pick<Slider, 'from' | 'to' | 'step'> {
  const { minimum = 0, maximum = Infinity, type } = range;
  const quantity = quantityOfParameter(range);
  const linear = (to: number, step: number) => ({ from: minimum, to: Math.min(to, maximum), step });
  if (quantity === 'share' && maximum <= 1) return value > 0 && value < 0.1 ? linear(0.2, 0.01) : linear(1, 0.05);
  if (type === 'duration' && value <= 0) return linear(Math.max(10 * SECOND, 2 * minimum), SECOND / 2);
  if (value <= 0 || (type === 'integer' && value <= FEW)) return linear(Math.max(FEW, 2 * value, 2 * minimum), 1);
  // The highest value stands for "unlimited".
  if (type === 'integer' && value === maximum) return { from: Math.max(1, minimum), to: Math.min(200, maximum) };
  const round = (end: number): number => Number((type === 'number' ? end : Math.ceil(end)).toPrecision(2));
  return { from: Math.max(minimum, round(value / 10)), to: Math.min(maximum, round(value * 5)) };
}

/**
 * Adds a setting's slider, for which the oldest gives way if there is no room, or removes it.
 * @param sliders those that the page shows, which a built-in scenario does not have in its document
 * @param settings all that these sliders name
 */
export function togglePin(
  document: JsonObject,
  sliders: readonly Slider[],
  settings: readonly TypedRange[],
  slider: Slider,
): JsonObject {
  const written = 'sliders' in document ? listOf(document['sliders']) : writtenSliders(sliders, settings);
  const others = written.filter((each) => objectIn(each)['setting'] !== slider.setting);
  const added = others.length === written.length ? writtenSliders([slider], settings) : [];
  return { ...document, sliders: [...others, ...added].slice(-SLIDERS_MAX) };
}
