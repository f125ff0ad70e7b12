/** Translates a part's calls and steps into the settings `calls` and `endpoints` of its processes. */
import type { JsonObject } from '../../../core/util/json.ts';
import { CACHE_GET, CACHE_SET } from '../service/cache.ts';
import { topicOf } from './brokers.ts';
import { ownKeys } from './keys.ts';
import {
  endOf,
  endsOf,
  instancesOf,
  numberOf,
  settingOf,
  shareOf,
  type Part,
  type PartCall,
  type PartStep,
} from './part.ts';

export const withFallbacks = (call: PartCall | undefined): readonly PartCall[] =>
  call ? [call, ...withFallbacks(call.otherwise)] : [];

const withUndo = (call: PartCall): readonly PartCall[] => [call, ...withFallbacks(call.undo)];

export const listCallsInSteps = (steps: readonly PartStep[]): readonly PartCall[] =>
  steps.flatMap((step) => ('calls' in step ? step.calls.flatMap(withFallbacks).flatMap(withUndo) : []));

/** All calls of a part, whether its steps name them or its arrows. */
export function listCalls(part: Part): readonly PartCall[] {
  if (part.endpoints) return part.endpoints.flatMap(({ steps }) => listCallsInSteps(steps));
  return (part.calls ?? []).map((to, at) => ({
    to,
    options: shareOf(part, at) < 1 ? { share: shareOf(part, at) } : {},
  }));
}

/** Whether a part publishes after a call to a database. */
export function mayWriteAndPublish(parts: readonly Part[], part: Part): boolean {
  const isToDatabase = ({ to }: PartCall) => parts.some(({ name, is }) => name === endOf(to).part && is === 'database');
  if (!part.endpoints) return Boolean(part.publishes?.length) && listCalls(part).some(isToDatabase);
  return part.endpoints.some(({ steps }) =>
    steps.some((step, at) => 'publish' in step && listCallsInSteps(steps.slice(0, at)).some(isToDatabase)),
  );
}

/** The parts that do the work of a call to this one: the part itself, or those behind a balancer. */
export function listServing(parts: readonly Part[], called: Part): readonly Part[] {
  const reached = new Set([called]);
  for (const part of reached) {
    if (part.is === 'balancer') endsOf(parts, part, 'calls').forEach((next) => reached.add(next));
  }
  return [...reached].filter(({ is }) => is !== 'balancer');
}

/** The endpoints that a call to this part can name. */
export function listEndpointNames(parts: readonly Part[], called: Part): readonly string[] {
  const lists = listServing(parts, called).flatMap(({ endpoints }) =>
    endpoints?.[0]?.name ? [endpoints.map(({ name }) => name)] : [],
  );
  return (lists[0] ?? []).filter((name) => lists.every((list) => list.includes(name)));
}

function routeTo(parts: readonly Part[], caller: Part, part: Part): JsonObject {
  const target = { part: part.name, nodes: instancesOf(part) };
  const { hashing } = part.settings;
  if (part.is === 'cache') return { ...target, route: 'key', ...ownKeys(parts, part), ...(hashing && { hashing }) };
  if (settingOf(part, 'perConnection')) return { ...target, route: 'random', perConnection: true };
  if (part.is !== 'database') return { ...target, route: part.is === 'raft' ? 'kv' : 'random' };
  const [shards, pool] = [numberOf(part, 'shards'), numberOf(caller, 'pool')];
  const route = settingOf(part, 'readFrom') === 'replicas' ? 'replicas' : 'primary';
  return { ...target, route, ...(shards > 1 && { shards }), ...(pool > 0 && { pool }) };
}

/** Collects the entries of `calls`. Steps and other entries refer to an entry by its index. */
class Targets {
  readonly all: JsonObject[] = [];
  readonly #parts: readonly Part[];
  readonly #caller: Part;

  constructor(parts: readonly Part[], caller: Part) {
    this.#parts = parts;
    this.#caller = caller;
  }

  /**
   * @param fills the calls that fill the caches which have missed before this call
   * @param inherited the options of the first call in a chain of fallbacks, which apply to the whole chain
   */
  add({ to, options, otherwise, undo }: PartCall, fills: readonly number[] = [], inherited: JsonObject = {}): number {
    const { part: name, topic } = endOf(to);
    const part = this.#parts.find((other) => other.name === name)!;
    const route = routeTo(this.#parts, this.#caller, part);
    // A saga waits for its undos, also in a part whose calls are asynchronous.
    const undoing = undo && { undo: this.add({ ...undo, options: { ...undo.options, async: false } }) };
    const { optional, ...own }: JsonObject = { ...inherited, ...options, ...undoing };
    const isAside = part.is === 'cache' && otherwise !== undefined && !part.calls?.length;
    const endpoint = isAside ? { endpoint: CACHE_GET } : this.#endpointAt(part, topic);
    const place = this.#push({ ...route, ...own, ...endpoint, ...(fills.length > 0 && { afterwards: fills }) });
    const ending: JsonObject = optional === undefined ? {} : { optional };
    const passedOn = { ...ending, ...('undo' in own && { undo: own['undo'] }) };
    const fill = isAside
      ? [
          this.#push({
            ...route,
            endpoint: CACHE_SET,
            retries: 0,
            hedge: 0,
            ...('timeout' in own && { timeout: own['timeout'] }),
          }),
        ]
      : [];
    this.all[place] = {
      ...this.all[place],
      ...(otherwise ? { otherwise: this.add(otherwise, [...fills, ...fill], passedOn) } : ending),
    };
    return place;
  }

  #endpointAt(part: Part, named: string | null): JsonObject {
    const endpoint = named ?? listEndpointNames(this.#parts, part)[0];
    const [only, ...others] = listServing(this.#parts, part);
    return endpoint === undefined
      ? {}
      : { endpoint, group: `${(others.length === 0 && only ? only : part).name}/${endpoint}` };
  }

  #push(target: JsonObject): number {
    const peer = this.#caller.endpoints ? this.all.findIndex(({ part }) => part === target['part']) : -1;
    return this.all.push(peer < 0 ? target : { ...target, peer }) - 1;
  }
}

export function callSettings(parts: readonly Part[], part: Part): JsonObject {
  const targets = new Targets(parts, part);
  if (!part.endpoints) {
    for (const call of listCalls(part)) targets.add(call);
    return { calls: targets.all };
  }
  const written = (step: PartStep): JsonObject => {
    if ('work' in step) return step.work;
    if ('calls' in step) return { calls: step.calls.map((call) => targets.add(call)) };
    const broker = parts.find(({ name }) => name === endOf(step.publish).part)!;
    return { publish: topicOf(broker, step.publish), broker: broker.is };
  };
  const endpoints = part.endpoints.map((endpoint) => ({ ...endpoint, steps: endpoint.steps.map(written) }));
  return { calls: targets.all, endpoints };
}
