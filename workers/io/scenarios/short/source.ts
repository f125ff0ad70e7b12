/** A scenario that keeps its short form: settings change that source, which is then expanded again. */
import { inOrder } from '../../../core/model/intervention.ts';
import type { ProtocolWarning, Registry } from '../../../core/model/protocol.ts';
import { withoutSuggestion, type Parameter, type Scenario, type Source } from '../../../core/model/scenario.ts';
import type { Topology } from '../../../core/model/topology.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { isSameJson } from '../../../core/util/canonical.ts';
import { ShortError } from '../../text/short-error.ts';
import { InputError, shown, unlessInvalid } from '../../text/input-error.ts';
import { nearest } from '../../text/nearest.ts';
import { expandShort, plainKeys, type Expanded } from './expand.ts';
import { picked } from './reader.ts';
import { entriesOfRun } from './run.ts';
import { listTargets, targetsAt, type Target } from './setting-targets.ts';
import { listTransportBugs } from './transport.ts';
import { writtenValue } from './values.ts';
import { rangeOfSetting } from '../../../core/model/parameter.ts';
import { generalParameters } from '../general-settings.ts';
import { bottleneckLoad } from '../../../protocols/systems/parts/capacity.ts';
import { numberOf } from '../../../protocols/systems/parts/part.ts';
import { withActionsAgain } from '../instances.ts';

export { partOfInstance, partsByNode } from './part-nodes.ts';
export { withActionsAgain };

function targetsOf(scenario: Scenario, document: JsonObject, registry: Registry): ReadonlyMap<string, Target> {
  return new Map([
    ...listTargets(scenario, document, registry),
    ...targetsAt(
      '',
      { until: plainKeys.until, ...('parts' in document && { transport: plainKeys.transport }) },
      { ...document, until: scenario.horizon },
      (key) => (before, value) => ({ ...before, [key]: value }),
    ),
  ]);
}

/**
 * The expansion of a scenario's source. Null without a source, and where the scenario's network or processes are no
 * longer those of the source: after an edit of the full form, or where another version of Netsplit has expanded it.
 */
export function expansionOf(scenario: Scenario, registry: Registry): Expanded | null {
  const { source } = scenario;
  if (!source) return null;
  return unlessInvalid(() => {
    for (const isLegacy of [false, true]) {
      const expanded = expandShort(source.document, registry, source.text, isLegacy);
      const { topology, processes } = differences(scenario, expanded.scenario);
      if (!topology && !processes) return expanded;
    }
    return null;
  });
}

/** Whether the source has errors, so that the scenario is empty: see `withSource`. */
export function isUnfinished(scenario: Scenario): scenario is Scenario & { readonly source: Source } {
  return scenario.source !== undefined && scenario.topology.nodes.length === 0;
}

export function sourceWarnings(scenario: Scenario, registry: Registry): readonly ProtocolWarning[] {
  const warnings = expansionOf(scenario, registry)?.warnings;
  return warnings ?? (isUnfinished(scenario) ? [{ key: 'warning.unfinished', args: {} }] : []);
}

/**
 * Replaces the source of a scenario that is being edited. A system with errors is kept as an empty scenario: a
 * half-built one, such as a balancer without servers, is normal.
 * @throws InputError for errors in a source without parts
 */
export function withSource(before: Scenario, source: Source, registry: Registry): Scenario {
  const { id, family, text, seed, ttl, horizon } = before;
  try {
    return { ...expandShort(source.document, registry, source.text).scenario, id };
  } catch (error) {
    if (!(error instanceof InputError) || !isObject(source.document['parts'])) throw error;
    return { ...expandShort({ parts: {} }, registry).scenario, id, family, text, seed, ttl, horizon, source };
  }
}

/** Earlier releases wrote no `region` into a node, and no `column` beside a Raft store, and drew such nodes elsewhere. */
function withLayout(saved: Topology, { nodes: expanded }: Topology): Topology {
  const isNew = (key: string) => expanded.some((node) => key in node) && !saved.nodes.some((node) => key in node);
  if (!['region', 'column'].some(isNew)) return saved;
  const layoutOf = (at: number) => picked(expanded[at] ?? {}, ['region', 'column', 'drawn']);
  return { ...saved, nodes: saved.nodes.map((node, at) => ({ ...node, ...layoutOf(at) })) };
}

/** The keys in which a scenario differs from its source, such as another seed, or the interventions of a recording. */
export function differences(scenario: Scenario, expanded: Scenario): Partial<Scenario> {
  const base: JsonObject = expanded;
  const own = { ...scenario, topology: withLayout(scenario.topology, expanded.topology) };
  return Object.fromEntries(Object.entries<Json>(own).filter(([key, value]) => !isSameJson(value, base[key])));
}

function targetOf(name: string, targets: ReadonlyMap<string, Target>): Target {
  const target = targets.get(name);
  if (target) return target;
  const meant = nearest(name, targets.keys());
  if (meant !== null) throw new ShortError('settings.unknown-nearest', { name: shown(name), nearest: meant });
  const prefix = name.slice(0, name.indexOf('.') + 1);
  const related = [...targets.keys()].filter((known) => prefix !== '' && known.startsWith(prefix));
  const dotted = [...targets.keys()].filter((known) => known.includes('.') || ['nodes', 'until'].includes(known));
  const roots = new Set(dotted.map((known) => known.replace(/\..*/, '.…')));
  throw new ShortError('settings.unknown', { name: shown(name), known: related.length > 0 ? related : [...roots] });
}

/**
 * The scenario with a parameter for each of these names, so that typed values can be parsed. A source has far more
 * settings than its scenario declares.
 * @throws InputError for a name that the source does not have
 */
export function declaring(scenario: Scenario, names: readonly string[], registry: Registry): Scenario {
  const known = [...scenario.parameters, ...generalParameters].map(({ name }) => name);
  const missing = names.filter((name) => !known.includes(name));
  const document = missing.length > 0 ? expansionOf(scenario, registry)?.scenario.source?.document : undefined;
  if (!document) return scenario;
  const targets = targetsOf(scenario, document, registry);
  const more = missing.map((name): Parameter => {
    const { shape, usual } = targetOf(name, targets);
    const range = rangeOfSetting({ [name]: shape }, name);
    if (!range) throw new ShortError('short.structured', { name });
    return { ...range, name, default: usual ?? shape.default, sets: [] };
  });
  return { ...scenario, parameters: [...scenario.parameters, ...more] };
}

/** If a setting changes the source's interventions, as a nemesis does, the added ones are kept beside the new ones. */
function mergedInterventions(scenario: Scenario, before: Scenario, after: Scenario): Scenario['interventions'] {
  if (isSameJson(before.interventions, after.interventions)) return scenario.interventions;
  const ofSource = new Set([...before.interventions, ...after.interventions].map(({ id }) => id));
  const added = scenario.interventions.filter(({ id }) => !ofSource.has(id));
  return inOrder([...after.interventions, ...added]);
}

/** The current value of a setting of the source; null if there is no single value. */
export function presentValue(scenario: Scenario, name: string, registry: Registry): Json {
  return (scenario.source && targetsOf(scenario, scenario.source.document, registry).get(name)?.present) ?? null;
}

/**
 * The scenario with values set in its source, by names such as `api.count`, `raft.preVote` or `links.between.latency`.
 * @returns null where the scenario has no source that it still follows
 * @throws InputError for a name that the source does not have, or a value that does not fit
 */
export function withSourceSettings(scenario: Scenario, set: JsonObject, registry: Registry): Scenario | null {
  const before = expansionOf(scenario, registry)?.scenario;
  if (!before?.source) return null;
  const targets = targetsOf(before, before.source.document, registry);
  const document = Object.entries(set).reduce((changed, [name, value]) => {
    const target = targetOf(name, targets);
    return target.set(changed, writtenValue(target.shape, value, target.key));
  }, before.source.document);
  const expanded = expandShort(document, registry, before.source.text).scenario;
  // A setting may take away the node that the suggestion names, which is no fault of the file.
  const after = before.suggestion && !expanded.suggestion ? withoutSuggestion(expanded) : expanded;
  const interventions = withActionsAgain(mergedInterventions(scenario, before, after), [before, after], registry);
  return { ...after, ...differences(scenario, before), interventions, parameters: after.parameters };
}

/** A parameter for every setting of the source that the scenario does not declare, each under its full name. */
export function undeclaredParameters(scenario: Scenario, registry: Registry): readonly Parameter[] {
  const document = expansionOf(scenario, registry)?.scenario.source?.document;
  if (!document) return [];
  const targets = targetsOf(scenario, document, registry);
  const prefixes = entriesOfRun(document['run']).map(([name]) => `${name}.`);
  // On the page, regions are chosen in the diagram.
  const isOffered = ([name, { shape, key }]: readonly [string, Target]): boolean =>
    key !== 'region' &&
    rangeOfSetting({ shape }, 'shape') !== undefined &&
    !prefixes.some((prefix) => targets.has(prefix + name));
  const names = [...targets].filter(isOffered).map(([name]) => name);
  return declaring(scenario, names, registry).parameters.slice(scenario.parameters.length);
}

/** The rates of a system's clients, scaled so that its busiest part has this load. Null where that is not known. */
export function ratesAtLoad(scenario: Scenario, load: number, registry: Registry): JsonObject | null {
  const parts = expansionOf(scenario, registry)?.parts ?? [];
  const now = bottleneckLoad(parts, scenario.topology.links);
  if (now === null) return null;
  const clients = parts.filter(({ is }) => is === 'clients');
  const scaled = (rate: number): number => Number(((rate * load) / now).toPrecision(12));
  return Object.fromEntries(clients.map((part) => [`${part.name}.rate`, scaled(numberOf(part, 'rate'))]));
}

/** The bug switches that would bring TCP into a system. */
export function transportBugsOf({ source }: Scenario, registry: Registry): readonly string[] {
  return source ? listTransportBugs(source.document, registry) : [];
}
