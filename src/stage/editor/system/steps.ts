/** Reads and edits a part's steps, and the clients' mix, in the document. */
import { isSameJson } from '../../../../workers/core/util/canonical.ts';
import { isObject, type Json, type JsonObject } from '../../../../workers/core/util/json.ts';
import { readSettingNumber } from '../../../../workers/core/model/units.ts';

/** Maps an arrow's end to a new one; undefined removes the arrow. */
export type ChangeEnd = (end: string) => string | undefined;

const listed = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? value : [value ?? []].flat());

/** A step that is only a part's name is a call. */
export const stepAsObject = (step: Json): JsonObject => (isObject(step) ? step : { call: step });

/** The steps of each endpoint. `steps` are those of an endpoint without a name. */
export function listEndpoints({ endpoints, steps }: JsonObject): ReadonlyMap<string, readonly Json[]> {
  const entries = isObject(endpoints) ? Object.entries(endpoints) : steps === undefined ? [] : [['', steps] as const];
  return new Map(entries.map(([name, own]) => [name, listed(own)]));
}

export function withEndpoints(part: JsonObject, endpoints: ReadonlyMap<string, readonly Json[]>): JsonObject {
  const { endpoints: before, steps: stepsBefore, ...rest } = part;
  // A single step may be written without a list.
  const spelled = (own: readonly Json[], old: Json = own): Json => (isSameJson(listed(old), own) ? old : own);
  const steps = endpoints.get('');
  if (steps) return { ...rest, steps: spelled(steps, stepsBefore) };
  const named = [...endpoints].map(([name, own]) => [name, spelled(own, isObject(before) ? before[name] : own)]);
  return { ...rest, ...(named.length > 0 && { endpoints: Object.fromEntries(named) }) };
}

/** Rewrites a part's `work`, `calls` and `publishes` as equivalent steps. */
export function withWorkAsSteps(part: JsonObject, usualWork: Json): JsonObject {
  const { work = usualWork, calls, publishes, parallel, callShares, ...rest } = part;
  const shared = listed(calls).map((call, at) => ({
    call,
    ...(listed(callShares)[at] !== undefined && { share: listed(callShares)[at]! }),
  }));
  const calling = parallel === true && shared.length > 0 ? [{ parallel: shared }] : shared;
  return { ...rest, steps: [{ work }, ...calling, ...listed(publishes).map((publish) => ({ publish }))] };
}

function changeSteps(steps: readonly Json[], key: 'call' | 'publish', change: ChangeEnd): readonly Json[] {
  return steps.flatMap((step): readonly Json[] => {
    const { otherwise, undo, ...own } = stepAsObject(step);
    if ('parallel' in own) {
      const parallel = changeSteps(listed(own['parallel']), key, change);
      return parallel.length > 0 ? [{ ...own, parallel }] : [];
    }
    const before = own[key];
    if (typeof before !== 'string') return [step];
    const end = change(before);
    const [instead] = changeSteps(listed(otherwise), key, change);
    if (end === undefined) return listed(instead);
    const [back] = changeSteps(listed(undo), key, change);
    const further = { ...(instead && { otherwise: instead }), ...(back && { undo: back }) };
    return [isObject(step) ? { ...own, [key]: end, ...further } : end];
  });
}

/** Scales the shares to add up to 100% again. @param fixed the end that keeps its share */
export function balanceMix(percents: ReadonlyMap<string, number>, fixed?: string): JsonObject {
  const kept = percents.get(fixed ?? '') ?? 0;
  const others = [...percents].filter(([end]) => end !== fixed);
  const sum = others.reduce((total, [, percent]) => total + percent, 0);
  const scaled = (end: string, percent: number): number =>
    others.length === 0 ? 100 : end === fixed ? kept : (100 - kept) * (sum === 0 ? 1 / others.length : percent / sum);
  return Object.fromEntries(
    [...percents].map(([end, percent]) => [end, `${Number(scaled(end, percent).toFixed(2))}%`]),
  );
}

export function readMix(mix: JsonObject): ReadonlyMap<string, number> {
  const percent = (share: Json): number => {
    const fraction = typeof share === 'string' ? readSettingNumber({ type: 'number', unit: 'share' }, share) : share;
    return Number((100 * Number(fraction)).toPrecision(12));
  };
  return new Map(Object.entries(mix).map(([end, share]) => [end, percent(share)]));
}

/** Whether a part's arrows of one kind are declared in its steps or its mix, rather than in a list. */
export function hasEndsInSteps(part: JsonObject, kind: string): boolean {
  return listEndpoints(part).size > 0
    ? kind === 'calls' || kind === 'publishes'
    : kind === 'calls' && isObject(part[kind]);
}

/** @param added ends that become further steps of the first endpoint, or join the mix */
export function changeEndsInSteps(
  part: JsonObject,
  kind: string,
  change: ChangeEnd,
  added: readonly string[] = [],
): JsonObject {
  const { calls: mix, ...rest } = part;
  if (isObject(mix)) {
    const before = [...readMix(mix)];
    const kept = before.flatMap(([end, percent]) =>
      [change(end) ?? []].flat().map((after) => [after, percent] as const),
    );
    const percents = new Map<string, number>(added.map((end) => [end, 100 / Math.max(1, before.length)]));
    for (const [end, percent] of kept) percents.set(end, percent + (percents.get(end) ?? 0));
    const keepsShares = added.length === 0 && percents.size === before.length;
    const renamed = Object.fromEntries(Object.entries(mix).map(([end, share]) => [change(end) ?? end, share]));
    return percents.size === 0 ? rest : { ...part, calls: keepsShares ? renamed : balanceMix(percents) };
  }
  const key = kind === 'calls' ? 'call' : 'publish';
  const entries = [...listEndpoints(part)].map(
    ([name, steps], at) =>
      [name, [...changeSteps(steps, key, change), ...(at === 0 ? added.map((end) => ({ [key]: end })) : [])]] as const,
  );
  return withEndpoints(part, new Map(entries));
}

export function listEndsInSteps(part: JsonObject, kind: string): readonly string[] {
  const ends = new Set<string>();
  changeEndsInSteps(part, kind, (end) => ends.add(end) && end);
  return [...ends];
}
