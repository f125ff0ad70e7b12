/** Which protocols a scenario or a recording refers to. The document need not be valid: it is validated with them. */
import { LINKS } from '../../core/model/parameter.ts';
import type { Registry } from '../../core/model/protocol.ts';
import { isObject, type Json } from '../../core/util/json.ts';
import type { Catalog, Needs } from '../../protocols/catalog.ts';
import { InputError } from '../text/input-error.ts';
import { isOfPartsAlone, runsMaelstrom, valuesAt } from './unvalidated.ts';

const isText = (value: Json): value is string => typeof value === 'string';

function shortFormsIn(document: Json): readonly Json[] {
  const holders = [document, ...valuesAt(document, 'scenario'), ...valuesAt(document, 'branches', 'edit', 'do')];
  return [document, ...valuesAt(holders, 'source', 'document')];
}

/**
 * The algorithm that a short form, a scenario, an edit or a recording's first run brings along as text.
 * @throws InputError for several: all branches would run one of them
 */
export function codeIn(document: Json): string | undefined {
  const sources = valuesAt(shortFormsIn(document), 'code').filter(isText);
  if (new Set(sources).size > 1) throw new InputError('code.several');
  return sources[0];
}

/** Loads the families of the protocols that a scenario or a recording runs, or may run after a change of its settings. */
export async function registryFor(document: Json, catalog: Catalog): Promise<Registry> {
  const code = codeIn(document);
  if (code === undefined) return catalog.registry(needsOf(document));
  const { registryWith } = await import('../code/sources.ts');
  const isNode = shortFormsIn(document).some((form) => isObject(form) && 'code' in form && runsMaelstrom(form));
  return registryWith(code, catalog, isNode ? (await import('../maelstrom/load.ts')).loadNode : undefined);
}

/** The protocols of a recording's second run, where either run has code: the two may differ in it. */
export async function secondRegistryFor(recording: Json, catalog: Catalog): Promise<Registry | undefined> {
  const [second] = valuesAt(recording, 'beside');
  return second === undefined || (codeIn(second) ?? codeIn(recording)) === undefined
    ? undefined
    : registryFor(second, catalog);
}

/**
 * Loads only a scenario's own protocols. An unknown name or family loads more, so that the error can list the known
 * ones. A system's settings and bug switches may add protocols, so changing these needs `registryFor`.
 */
export async function ownRegistryFor(scenario: Json, catalog: Catalog, { isBuiltin = false } = {}): Promise<Registry> {
  // The source of a system or of a built-in scenario expands with the protocols of its processes.
  const sources = valuesAt(scenario, 'source', 'document');
  const expands = isObject(scenario) && sources.some((source) => isBuiltin || isOfPartsAlone(source));
  const needs = needsOf(expands ? { ...scenario, source: [] } : scenario);
  if (!needs || codeIn(scenario) !== undefined) return registryFor(scenario, catalog);
  const [own] = await Promise.all([catalog.protocols(needs.protocols), expands && catalog.loadShortForm?.(isBuiltin)]);
  const isComplete =
    needs.protocols.every((name) => own.some(({ protocol }) => protocol.name === name)) &&
    needs.families.every((id) => own.some(({ family }) => family === id));
  return isComplete ? own : registryFor(scenario, catalog);
}

/** @returns undefined where any protocol may be needed */
function needsOf(document: Json): Needs | undefined {
  const recordings = [document, ...valuesAt(document, 'beside')];
  const scenarios = [document, ...valuesAt(recordings, 'scenario')];
  // Any protocol may be placed on a drawn network, and the short form adds lower layers of any family.
  const placed = [...valuesAt(scenarios, 'runs'), ...valuesAt(recordings, 'branches', 'edit', 'do', 'runs')];
  const sources = [...valuesAt(scenarios, 'source'), ...valuesAt(recordings, 'branches', 'edit', 'do', 'source')];
  if (placed.length > 0 || sources.length > 0) return undefined;
  const parameters = valuesAt(scenarios, 'parameters');
  const exchanging = parameters.filter((parameter) => isObject(parameter) && parameter['exchanges'] === true);
  const protocols = [
    ...valuesAt(scenarios, 'processes', 'protocol'),
    ...valuesAt(parameters, 'sets', 'protocol').filter((protocol) => protocol !== LINKS),
    ...valuesAt(exchanging, 'choices'),
    ...valuesAt(recordings, 'behaviours').flatMap((behaviours) =>
      isObject(behaviours) ? Object.keys(behaviours) : [],
    ),
  ];
  const families = valuesAt(scenarios, 'family');
  return { families: families.filter(isText), protocols: protocols.filter(isText) };
}
