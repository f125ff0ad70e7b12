/** The key `sliders`: the settings that stand under the picture. */
import { rangeOfSetting } from '../../../core/model/parameter.ts';
import type { Slider } from '../../../core/model/presentation/slider.ts';
import type { ProtocolWarning, Registry } from '../../../core/model/protocol.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Range } from '../../../core/model/setting.ts';
import { isNumeric, type TypedRange } from '../../../core/model/units.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { validated } from '../../text/validate.ts';
import { sliderSchema, slidersSchema } from '../scenario-schema.ts';
import { itemsOf, type Path, type Reader } from './reader.ts';
import { listTargets, type Target } from './setting-targets.ts';
import { readNumber } from './values.ts';

/** What one number of a setting may be; undefined if the setting holds no numbers. */
function rangeOf(target: Target | undefined): TypedRange | undefined {
  const range = target && rangeOfSetting({ shape: target.shape }, 'shape');
  if (!range || !isNumeric(range)) return undefined;
  const { list: _list, orBoolean: _orBoolean, ...one } = range;
  return { ...one, name: target.key };
}

function readSlider(reader: Reader, given: JsonObject, path: Path, range: Range): Slider | undefined {
  const errors = reader.findings.length;
  const { minimum: _minimum, ...anyStep } = range;
  const numbers = ['from', 'to', 'step'].flatMap((key) => {
    const value = readNumber(reader, key === 'step' ? anyStep : range, given[key], [...path, key]);
    return value === undefined ? [] : [[key, value]];
  });
  // A text in one language serves both.
  const texts = ['label', 'unit'].flatMap((key) =>
    typeof given[key] === 'string' ? [[key, { en: given[key], zh: given[key] }]] : [],
  );
  const whole = { ...given, ...Object.fromEntries([...numbers, ...texts]) };
  if (reader.findings.length > errors) return undefined;
  return reader.attempt(path, (name) => validated(sliderSchema, whole, name));
}

/** A slider without its setting is only warned of: an edit of a part may take the setting away. */
export function readSliders(
  reader: Reader,
  document: JsonObject,
  draft: Scenario,
  registry: Registry,
): Pick<Scenario, 'sliders'> & { readonly warnings: readonly ProtocolWarning[] } {
  if (document['sliders'] === undefined || reader.findings.length > 0) return { warnings: [] };
  const targets = listTargets(draft, document, registry);
  const names: string[] = [];
  const sliders = itemsOf(document['sliders'], ['sliders']).flatMap(([item, path]) => {
    const given = reader.object(item, path);
    const setting = reader.name(given['setting'], [...path, 'setting']);
    const range = setting === undefined ? undefined : rangeOf(targets.get(setting));
    if (!range && setting !== undefined) names.push(setting);
    return (range && readSlider(reader, given, path, range)) ?? [];
  });
  reader.attempt(['sliders'], (name) => validated(slidersSchema, sliders, name));
  return { sliders, warnings: names.length > 0 ? [{ key: 'warning.sliders', args: { names } }] : [] };
}
