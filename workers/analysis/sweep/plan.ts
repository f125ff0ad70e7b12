/** Turns the user's options into the points of a sweep. Invalid options throw an InputError. */
import { checkExpectation } from '../../io/scenarios/expectations.ts';
import type { SweepAxis, SweepPlan, SweepRequest, Variable, Varied, WarmUp } from '../../core/contract/sweep.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Parameter, Scenario } from '../../core/model/scenario.ts';
import { parseDuration, TIME_MAX, type Nanoseconds } from '../../core/model/time.ts';
import type { Json } from '../../core/util/json.ts';
import { generalParameters, knowsCapacity, loadParameter } from '../../io/scenarios/general-settings.ts';
import { commonUnit, tidy } from '../../io/scenarios/setting-units.ts';
import { applySettings, checkParameterNames, findParameter } from '../../io/scenarios/settings.ts';
import { readSetting } from '../../io/scenarios/read-setting.ts';
import { fileError } from '../../io/text/file-error.ts';
import { shown } from '../../io/text/input-error.ts';
import { pointsOf } from './report/points.ts';
import { declaring, ratesAtLoad, undeclaredParameters } from '../../io/scenarios/short/source.ts';
import { isNumeric } from '../../core/model/units.ts';
import { readQuantity, readQuantityOrZero } from '../../core/model/quantity.ts';

export const VALUES_MAX = 100;
export const RUNS_MAX = 100_000;
/** The number of values in a range without a step. */
const VALUES_USUAL = 10;

/** `FROM..TO:STEP`. A number without a unit has that of the others: `10..100ms:10`. */
function readRange(scenario: Scenario, parameter: Parameter, text: string): readonly number[] {
  const { name, type } = parameter;
  const wrong = fileError('sweep.range', { name, found: shown(text) });
  const [, ...matched] = /^([^:]+?)\.\.([^:]+)(?::([^:]+))?$/.exec(text) ?? [];
  const parts = matched.filter((part) => part !== undefined).map((part) => part.trim());
  const unit = parts.map((part) => /[^\d.]*$/.exec(part)![0]).find((symbol) => symbol !== '') ?? '';
  const read = parts.flatMap((part) => readSetting(scenario, name, /\d$/.test(part) ? part + unit : part));
  const [from, to, given] = read.filter((value) => typeof value === 'number');
  if (from === undefined || to === undefined || read.some((value) => !Number.isFinite(value))) throw wrong;
  const even = (to - from) / (VALUES_USUAL - 1);
  const step = given ?? (type === 'number' ? even : Math.max(1, Math.floor(even)));
  if (to <= from || step <= 0) throw wrong;
  const count = Math.floor(tidy((to - from) / step)) + 1;
  if (count > VALUES_MAX) throw fileError('sweep.values', { name, count, maximum: VALUES_MAX });
  return Array.from({ length: count }, (_, index) => tidy(from + index * step));
}

/** Semicolons separate values that are lists themselves. */
function readValues(scenario: Scenario, parameter: Parameter, text: string): readonly Json[] {
  return text
    .split(text.includes(';') ? ';' : ',')
    .map((item) => item.trim())
    .filter((item) => item !== '')
    .flatMap((item) =>
      isNumeric(parameter) && item.includes('..')
        ? readRange(scenario, parameter, item).map((value): Json => (parameter.list ? [value] : value))
        : [readSetting(scenario, parameter.name, item)],
    );
}

/** The values in the syntax of `--set`, with all numbers in one unit. */
function labelsOf(parameter: Parameter, values: readonly Json[]): readonly string[] {
  const itemsOf = (value: Json): readonly Json[] => (Array.isArray(value) ? value : [value]);
  const numbers = values.flatMap(itemsOf).filter((item) => typeof item === 'number');
  const [symbol, size] = commonUnit(parameter, numbers);
  const written = (item: Json): string => {
    if (typeof item === 'number') return `${tidy(item / size)}${symbol}`;
    return typeof item === 'string' ? item : JSON.stringify(item);
  };
  return values.map((value) => itemsOf(value).map(written).join(','));
}

function readAxis(scenario: Scenario, { name, values: text }: Varied): SweepAxis {
  const parameter = findParameter(scenario, name);
  if (parameter.type === 'trace') throw fileError('sweep.trace', { name });
  // Bare numbers such as `10,20` would be nanoseconds, which is surely a mistake.
  const bare = text.split(/[,;]/).find((item) => /^[\d\s.:]+$/.test(item) && /[1-9]/.test(item));
  if (parameter.type === 'duration' && bare) {
    throw fileError('settings.duration', { name, found: shown(bare.trim()) });
  }
  const values = [
    ...new Map(readValues(scenario, parameter, text).map((each) => [JSON.stringify(each), each])).values(),
  ];
  if (values.length === 0 || values.length > VALUES_MAX) {
    throw fileError('sweep.values', { name, count: values.length, maximum: VALUES_MAX });
  }
  const ordered = values.every((value) => typeof value === 'number') ? values.toSorted((a, b) => a - b) : values;
  const labels = labelsOf(parameter, ordered);
  return { name, values: ordered.map((value, index) => ({ value, label: labels[index]! })) };
}

/** @param seeds the number of seeds */
export function readAxes(
  scenario: Scenario,
  vary: readonly Varied[],
  seeds: number,
  registry: Registry,
): readonly SweepAxis[] {
  const names = vary.map(({ name }) => name);
  if (names.length === 0 || names.length > 2 || names[0] === names[1]) throw fileError('sweep.settings');
  checkParameterNames(scenario, names, registry);
  const declared = declaring(scenario, names, registry);
  const axes = vary.map((varied) => readAxis(declared, varied));
  const count = axes.reduce((product, { values }) => product * values.length, seeds);
  if (count > RUNS_MAX) throw fileError('sweep.runs', { count, maximum: RUNS_MAX });
  return axes;
}

/** The one point of a sweep that varies nothing but the seed. */
export function seedsAlone({ id }: Scenario, seeds: number): readonly SweepAxis[] {
  if (seeds > RUNS_MAX) throw fileError('sweep.runs', { count: seeds, maximum: RUNS_MAX });
  return [{ name: 'scenario', values: [{ value: id, label: id, set: {} }] }];
}

/** `10%`, `2s` or `0`. */
export function readWarmUp(text: string): WarmUp {
  const share = readQuantity(text, 'share');
  if (share !== null && share >= 0 && share < 1) return { share };
  const time = readTime(text);
  if (time === null) throw fileError('sweep.warm-up', { found: shown(text) });
  return time === 0 ? { share: 0 } : { time };
}

export function readUntil(text: string): Nanoseconds {
  const until = readTime(text);
  if ((parseDuration(text, Infinity) ?? 0) > TIME_MAX) throw fileError('settings.too-long', { name: 'until' });
  if (!until) throw fileError('sweep.until', { found: shown(text) });
  return until;
}

/** A duration needs its unit: a bare `30` would be 30 ns. */
function readTime(text: string): Nanoseconds | null {
  return readQuantityOrZero(text, 'duration') === null ? null : parseDuration(text);
}

/** Reads the page's form, and checks every point. */
export function planSweep(scenario: Scenario, request: Omit<SweepRequest, 'scenario'>, registry: Registry): SweepPlan {
  const { vary, seeds } = request;
  if (!Number.isInteger(seeds) || seeds < 1) throw fileError('sweep.seeds', { found: shown(seeds) });
  const axes = readAxes(scenario, vary, seeds, registry);
  for (const { settings } of pointsOf(axes)) applySettings(scenario, { set: settings }, registry);
  for (const text of request.expect ?? []) checkExpectation(text, scenario, registry, 'expect');
  const until = request.until.trim() === '' ? null : readUntil(request.until);
  return { axes, until, warmUp: readWarmUp(request.warmUp), firstSeed: 1 };
}

const suggestions: { readonly [name: string]: string } = {
  'links.latency': '1ms, 5ms, 10ms, 20ms, 50ms, 100ms',
  'links.jitter': '0ms..50ms:10ms',
  'links.loss': '0%..5%:1%',
  'links.bandwidth': '1Mbit/s, 2Mbit/s, 5Mbit/s, 10Mbit/s, 20Mbit/s',
};

/** Values around the present one, or the present choice and another. */
function suggestedFor(parameter: Parameter): string {
  const { name, type, choices, default: now, minimum = 0, maximum = Infinity } = parameter;
  if (parameter === loadParameter) return '50%..95%:5%';
  if (Object.hasOwn(suggestions, name)) return suggestions[name]!;
  if (type === 'boolean') return 'false, true';
  if (choices) return [...new Set([...choices.filter((choice) => choice === now), ...choices])].slice(0, 2).join(', ');
  if (typeof now !== 'number') return Array.isArray(now) ? `${labelsOf(parameter, [now]).join('')};` : '';
  const scaled = [0.25, 0.5, 1, 1.5, 2, 3].map((factor) => tidy(now * factor));
  const values = new Set(type === 'number' ? scaled : scaled.map(Math.round));
  const fitting = [...values].filter((value) => value >= minimum && value <= maximum && (value > 0 || now === 0));
  return labelsOf(parameter, fitting).join(', ');
}

/** The settings that a sweep can vary in a scenario, the load first. */
export function variablesOf(scenario: Scenario, registry: Registry): readonly Variable[] {
  const hasLoad = knowsCapacity(scenario, registry) || ratesAtLoad(scenario, 1, registry) !== null;
  const general = generalParameters.filter(({ name }) => !scenario.parameters.some((own) => own.name === name));
  const links = general.filter((parameter) => parameter !== loadParameter);
  return [
    ...(hasLoad ? [loadParameter] : []),
    ...scenario.parameters,
    ...links,
    ...undeclaredParameters(scenario, registry),
  ]
    .filter(({ type }) => type !== 'trace')
    .map((parameter) => ({ parameter, suggested: suggestedFor(parameter) }));
}

/** The setting whose limit is searched: by default the load of all clients. @throws InputError unless it is one number */
export function findLimited(scenario: Scenario, name: string | undefined, registry: Registry): Parameter {
  const chosen =
    name ?? (undeclaredParameters(scenario, registry).some((each) => each.name === 'scale') ? 'scale' : 'load');
  checkParameterNames(scenario, [chosen], registry);
  const parameter = findParameter(declaring(scenario, [chosen], registry), chosen);
  if (!isNumeric(parameter) || parameter.list) throw fileError('sweep.limit', { name: chosen });
  return parameter;
}
