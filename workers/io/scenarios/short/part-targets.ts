/** A part's settable names: its settings, and the values inside its work time, its count and its steps. */
import { listCallPools } from '../../../core/model/recorded.ts';
import { defaultsOf, UNLIMITED, type Setting, type Settings } from '../../../core/model/setting.ts';
import { isObject, objectIn, type Json, type JsonObject } from '../../../core/util/json.ts';
import { autoscalingSettings, callOptions, kindNames, partKinds } from '../../../protocols/systems/parts/kinds.ts';
import { rateRange, shareOfPercentile, workRange } from './part-values.ts';
import { isList } from './reader.ts';
import { hasSteps, meanWorkOfSteps } from './step-settings.ts';

/** A nested value of a part as written. `path` leads to it, and `name` is the suffix after the part's name. */
export type PartValue = { readonly name: string; readonly path: readonly (string | number)[]; readonly shape: Setting };

const inside = (name: string, path: PartValue['path'], values: readonly PartValue[]): readonly PartValue[] =>
  values.map((value) => ({ name: `${name}.${value.name}`, path: [...path, ...value.path], shape: value.shape }));

function listSettings(settings: Settings, given: JsonObject = {}): readonly PartValue[] {
  const defaults = defaultsOf(settings, given);
  return Object.entries(settings).map(([name, shape]) => ({
    name,
    path: [name],
    shape: { ...shape, default: defaults[name]! },
  }));
}

function listPercentiles(work: Json | undefined): readonly PartValue[] {
  const keys = Object.keys(objectIn(work)).filter((key) => shareOfPercentile(key) !== undefined);
  return inside(
    'work',
    ['work'],
    listSettings(Object.fromEntries(keys.map((key) => [key, { ...workRange, default: 0 }]))),
  );
}

const callValues = listSettings(
  Object.fromEntries(
    Object.entries(callOptions).map(([key, { optional: _optional, ...range }]) => [
      key,
      { ...range, default: range.type === 'boolean' ? false : key === 'share' ? 1 : key === 'fanOut' ? 1 : 0 },
    ]),
  ),
);

function listCallValues(call: JsonObject): readonly PartValue[] {
  const further = ['otherwise', 'undo'].flatMap((key) =>
    call[key]
      ? inside(key, [key], listCallValues(objectIn(call[key])))
      : listSettings({ [key]: { type: 'text', default: '' } }),
  );
  return [...callValues, ...further];
}

/** Steps count from 1, and so do the calls of a parallel step. */
function listStepValues(steps: Json | undefined): readonly PartValue[] {
  return (isList(steps) ? steps : []).flatMap((step, at) => {
    const given = isObject(step) ? step : { call: step };
    const own = [
      ...('call' in given ? listCallValues(given) : []),
      ...('work' in given
        ? [...listSettings({ work: { ...workRange, default: 0 } }), ...listPercentiles(given['work'])]
        : []),
      ...listStepValues(given['parallel']).map((value) => ({ ...value, path: ['parallel', ...value.path] })),
    ];
    return inside(String(at + 1), [at], own);
  });
}

export function listPartValues(part: JsonObject): readonly PartValue[] {
  const is = kindNames.find((kind) => kind === part['is']);
  const { work, count, endpoints, steps } = part;
  const { target } = objectIn(count);
  const rate = typeof target === 'string' && target.includes('/') && { target: { ...rateRange, default: 1 } };
  const ofSteps = hasSteps(part) && { work: { ...workRange, default: meanWorkOfSteps(part) } };
  const pools = listCallPools(part).map(
    ([name, size]) =>
      [name, { type: 'integer', minimum: 1, maximum: UNLIMITED, default: Number(size) || UNLIMITED }] as const,
  );
  return [
    ...listSettings({ ...(is && partKinds[is].settings), ...ofSteps, ...Object.fromEntries(pools) }, part),
    ...listPercentiles(work),
    ...(isObject(count) ? inside('count', ['count'], listSettings({ ...autoscalingSettings, ...rate })) : []),
    ...inside('steps', ['steps'], listStepValues(steps)),
    ...Object.entries(objectIn(endpoints)).flatMap(([name, own]) =>
      inside(name, ['endpoints', name], listStepValues(own)),
    ),
  ];
}

/** A step that is only a part's name becomes `{ call: NAME }` when it gets an option. */
export function withPartValue(written: Json | undefined, [key, ...rest]: PartValue['path'], value: Json): Json {
  if (key === undefined) return value;
  if (isList(written)) return written.with(Number(key), withPartValue(written[Number(key)], rest, value));
  const object = typeof written === 'string' ? { call: written } : objectIn(written);
  return { ...object, [key]: withPartValue(object[key], rest, value) };
}

export function readPartValue(written: Json | undefined, [key, ...rest]: PartValue['path']): Json | undefined {
  if (key === undefined) return written;
  return readPartValue(isList(written) ? written[Number(key)] : objectIn(written)[key], rest);
}
