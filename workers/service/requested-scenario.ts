import type { Scenario } from '../core/model/scenario.ts';
import type { JsonObject } from '../core/util/json.ts';
import { lookUp } from '../core/util/names.ts';
import { ownRegistryFor, registryFor } from '../io/scenarios/needs.ts';
import { readScenario } from '../io/scenarios/scenario.ts';
import { applySettings } from '../io/scenarios/settings.ts';
import { InputError } from '../io/text/input-error.ts';
import type { Catalog } from '../protocols/catalog.ts';
import type { OpenRequest } from './contract.ts';
import type { Runnable } from '../analysis/runs/run.ts';

const loadDrawn = () => import('../io/scenarios/drawn.ts');
const loadRevisions = () => import('../io/recordings/revisions.ts');

/**
 * The scenario that a request names or holds, with the request's settings applied.
 * @throws InputError where the scenario or a setting is wrong
 */
export async function requestedScenario(request: OpenRequest, catalog: Catalog): Promise<Runnable> {
  const { runs } = request;
  const named = await namedScenario(request, catalog);
  // A setting or a bug switch expands a scenario's source again, and the result may need any protocol.
  const isRebuilt = named.scenario.source && Object.keys(request.set ?? {}).length + (request.bugs?.length ?? 0) > 0;
  const rebuilt = isRebuilt ? await registryFor(named.scenario, catalog) : named.registry;
  const registry = runs ? await catalog.registry() : rebuilt;
  const placed = runs
    ? (await loadDrawn()).drawn(named.scenario, { kind: 'run', runs, changes: [] }, registry)
    : named.scenario;
  const set = await withTracesRead(placed, request.set ?? {});
  return { scenario: applySettings(placed, { ...request, set }, registry), registry };
}

/**
 * Parses the settings of type `trace` (request arrivals) that are given as text. The parser is loaded lazily, to keep
 * it out of the worker's initial bundle.
 */
async function withTracesRead({ parameters }: Scenario, set: JsonObject): Promise<JsonObject> {
  const read = { ...set };
  for (const { name, type } of parameters) {
    const value = lookUp(set, name);
    if (type !== 'trace' || typeof value !== 'string') continue;
    read[name] = (await import('../io/scenarios/trace.ts')).readTrace(value);
  }
  return read;
}

async function namedScenario({ scenario, revision }: OpenRequest, catalog: Catalog): Promise<Runnable> {
  if (typeof scenario !== 'string') {
    const registry = await ownRegistryFor(scenario, catalog);
    return { scenario: readScenario(scenario, registry), registry };
  }
  const builtin = await catalog.scenario(scenario);
  if (!builtin) throw new InputError('scenario.unknown', { id: scenario });
  const earlier = revision !== undefined && (await (await loadRevisions()).definitionAt(builtin, revision));
  if (earlier) return namedScenario({ scenario: earlier }, catalog);
  return { scenario: builtin, registry: await ownRegistryFor(builtin, catalog, { isBuiltin: true }) };
}
