/** The endpoints of a part with their steps, and the mix of endpoints that clients call. */
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { callOptions } from '../../../protocols/systems/parts/kinds.ts';
import type { PartCall, PartEndpoint, PartStep } from '../../../protocols/systems/parts/part.ts';
import { shown } from '../../text/input-error.ts';
import { readWork } from './part-values.ts';
import { itemsOf, type Path, type Reader } from './reader.ts';
import { readNumber, readValue } from './values.ts';

const ENDPOINTS_MAX = 200;
const STEPS_MAX = 200;
const FALLBACKS_MAX = 8;
const STEP_KINDS = ['work', 'call', 'parallel', 'publish'];
/** These options hold for a call with all its fallbacks. */
const OF_WHOLE_STEP = ['share', 'async', 'fanOut'];
/** An undo is always made and awaited, its failure counts, and nothing undoes it. */
const NOT_OF_UNDO = ['share', 'async', 'optional', 'undo'];
const share = { type: 'number', minimum: 0, maximum: 1 } as const;

/** Reads the name of a part, with its endpoint or topic. */
export type ReadEnd = (value: Json | undefined, path: Path) => string | undefined;

function limited<Item>(reader: Reader, items: readonly Item[], maximum: number, path: Path): readonly Item[] {
  return items.length > maximum
    ? (reader.report(path, 'value.too-many', { count: items.length, maximum }) ?? [])
    : items;
}

/** A part's name, or `{ call: NAME }` with options. @param barred the keys that make no sense in this place */
function readCall(
  reader: Reader,
  value: Json,
  path: Path,
  readEnd: ReadEnd,
  barred: readonly string[] = [],
  depth = 0,
): PartCall | undefined {
  if (depth > FALLBACKS_MAX) return reader.report(path, 'value.too-many', { count: depth, maximum: FALLBACKS_MAX });
  const known = ['call', 'otherwise', 'undo', ...Object.keys(callOptions)].filter((key) => !barred.includes(key));
  const {
    call,
    otherwise: instead,
    undo: back,
    ...given
  } = isObject(value) ? reader.fields(value, path, known) : { call: value };
  const to = readEnd(call, isObject(value) ? [...path, 'call'] : path);
  const options = readValue(reader, { type: 'object', fields: callOptions }, given, path, null);
  const readFurther = (key: string, further: Json | undefined, more: readonly string[]) =>
    further ? readCall(reader, further, [...path, key], readEnd, [...barred, ...more], depth + 1) : undefined;
  const otherwise = readFurther('otherwise', instead, OF_WHOLE_STEP);
  const undo = readFurther('undo', back, NOT_OF_UNDO);
  if (to === undefined || !isObject(options)) return undefined;
  return { to, options, ...(otherwise && { otherwise }), ...(undo && { undo }) };
}

function readStep(reader: Reader, value: Json, path: Path, readEnd: ReadEnd): PartStep | undefined {
  const kind = isObject(value) ? STEP_KINDS.find((key) => key in value) : 'call';
  if (kind === undefined) return reader.report(path, 'short.no-step', { found: shown(value), known: STEP_KINDS });
  if (kind === 'call') return { calls: [readCall(reader, value, path, readEnd) ?? []].flat() };
  const given = reader.fields(value, path, kind === 'work' ? [kind, 'errors'] : [kind]);
  const [subject, at] = [given[kind]!, [...path, kind]];
  if (kind === 'parallel') {
    const items = limited(reader, itemsOf(subject, at), STEPS_MAX, at);
    return { calls: items.flatMap(([item, place]) => readCall(reader, item, place, readEnd) ?? []) };
  }
  if (kind === 'publish') {
    const publish = readEnd(subject, at);
    return publish === undefined ? undefined : { publish };
  }
  const errors = readNumber(reader, share, given['errors'], [...path, 'errors']);
  return { work: { ...readWork(reader, subject, at), ...(errors !== undefined && { errors }) } };
}

/** Any step can mark its endpoint as `idempotent`. */
function readSteps(reader: Reader, value: Json | undefined, path: Path, readEnd: ReadEnd): Omit<PartEndpoint, 'name'> {
  const read = limited(reader, itemsOf(value, path), STEPS_MAX, path).map(([item, at]) => {
    const { idempotent = false, ...rest } = isObject(item) ? item : {};
    const marks = readValue(reader, { type: 'boolean' }, idempotent, [...at, 'idempotent'], null);
    return { marks, step: readStep(reader, isObject(item) ? rest : item, at, readEnd) };
  });
  return {
    steps: read.flatMap(({ step }) => step ?? []),
    ...(read.some(({ marks }) => marks) && { idempotent: true }),
  };
}

/** `endpoints`, or `steps` for a part that has one endpoint without a name. */
export function readEndpoints(reader: Reader, part: JsonObject, path: Path, readEnd: ReadEnd): readonly PartEndpoint[] {
  const key = 'endpoints' in part ? 'endpoints' : 'steps';
  const replaced = ['steps', 'work', 'calls', 'publishes', 'parallel', 'callShares'].filter(
    (name) => name !== key && name in part,
  );
  for (const name of replaced) reader.report([...path, name], 'short.beside-steps', { key });
  const at = [...path, key];
  if (key === 'steps') return [{ name: '', ...readSteps(reader, part[key], at, readEnd) }];
  const entries = Object.entries(reader.object(part[key], at));
  if (entries.length === 0) reader.report(at, 'value.too-few');
  return limited(reader, entries, ENDPOINTS_MAX, at).map(([name, steps]) => ({
    name,
    ...readSteps(reader, steps, [...at, name], readEnd),
  }));
}

/** Shares may miss 100% by this much, as three times 33% do. */
const ROUNDING = 0.011;

/** `{ shop/browse: 80%, shop/buy: 20% }`: each request makes one of these calls. */
export function readMix(
  reader: Reader,
  mix: JsonObject,
  path: Path,
  readEnd: ReadEnd,
  after: readonly PartStep[],
): readonly PartEndpoint[] {
  const errors = reader.findings.length;
  const calls = limited(reader, Object.entries(mix), ENDPOINTS_MAX, path).map(([to, value]) => ({
    to: readEnd(to, [...path, to]) ?? '',
    weight: readNumber(reader, share, value, [...path, to]) ?? 0,
  }));
  const sum = calls.reduce((total, { weight }) => total + weight, 0);
  if (reader.findings.length === errors && Math.abs(sum - 1) > ROUNDING) {
    reader.report(path, 'short.mix', { percent: Math.round(1000 * sum) / 10 });
  }
  return calls.map(({ to, weight }) => ({
    name: to,
    share: weight / (sum || 1),
    steps: [{ calls: [{ to, options: {} }] }, ...after],
  }));
}
