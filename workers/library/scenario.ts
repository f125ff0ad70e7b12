/** Builds the scenario for a protocol and the library's options, by expanding them as a short-form scenario file. */
import type { Registry } from '../core/model/protocol.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { ownProtocolOf } from '../io/code/load.ts';
import { directRunner } from '../io/code/module.ts';
import { expandShort } from '../io/scenarios/short/expand.ts';
import { warningsOf } from '../io/scenarios/warnings.ts';
import { writtenWarning } from '../io/scenarios/written-warning.ts';
import { fileError } from '../io/text/file-error.ts';
import { shown } from '../io/text/input-error.ts';
import { createCatalog } from '../protocols/catalog.ts';
import { familyLoaders } from '../protocols/families.ts';
import { STORE } from '../protocols/shared/layers/served-store.ts';
import type { Options, Runnable, Seeds, Warning } from './types.ts';

const catalog = createCatalog(familyLoaders);
/**
 * The routing protocol that the library always loads, so that messages of the protocol under test can cross several
 * links.
 */
const ROUTING = 'dijkstra';

export type Prepared = {
  readonly scenario: Scenario;
  readonly registry: Registry;
  readonly name: string;
  readonly warnings: readonly Warning[];
  /** The same scenario with more `events`, written as in a short-form scenario file. */
  withEvents(events: readonly object[]): Scenario;
};

async function registryOf<State>(protocol: Runnable<State>): Promise<Registry> {
  if (!('builtin' in protocol)) {
    const below = await catalog.protocols([
      ROUTING,
      ...(protocol.transport ? [protocol.transport] : []),
      ...(protocol.request ? [STORE] : []),
    ]);
    const handlers = Object.values(protocol).filter((value) => typeof value === 'function');
    return [...below, ownProtocolOf({ value: directRunner(protocol) }, null, below, handlers.join('\n'))];
  }
  const [own] = await catalog.protocols([protocol.builtin]);
  const below = await catalog.protocols([ROUTING, ...(own?.lowerLayers ? ['tcp', 'raft', 'gossip', 'mqtt'] : [])]);
  return [...below.filter((entry) => entry !== own), own!];
}

/** @throws InputError for a mistake in the definition or the options */
export async function prepareScenario<State>(
  protocol: Runnable<State>,
  { set = {}, ...keys }: Options,
): Promise<Prepared> {
  const registry = await registryOf(protocol);
  const {
    protocol: { name },
    code,
  } = registry.at(-1)!;
  // An empty `code` key marks the scenario as running a user's own protocol. It is empty because the library receives
  // that protocol as an object, not as source text.
  const document = { ...(code ? { code: '' } : { title: name }), ...keys, run: { [name]: set } };
  const expand = (written: object): Scenario => expandShort(JSON.parse(JSON.stringify(written)), registry).scenario;
  const scenario = expand(document);
  const withEvents = (events: readonly object[]): Scenario =>
    expand({ ...document, events: [keys.events ?? code?.scenario['events'] ?? [], events].flat() });
  return { scenario, registry, name, withEvents, warnings: warningsOf(scenario, registry).map(writtenWarning) };
}

const SEEDS_MAX = 10_000_000;

export function seedsOf(seeds: Seeds): readonly number[] {
  const [, first = '1', last] = /^(?:(\d+)\.\.)?(\d+)$/.exec(String(seeds)) ?? [];
  const length = Number(last) - Number(first) + 1;
  if (!(length >= 1 && length <= SEEDS_MAX)) throw fileError('sweep.seeds', { found: shown(seeds) });
  return Array.from({ length }, (_seed, at) => Number(first) + at);
}
