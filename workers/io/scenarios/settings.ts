import type { Json } from '../../core/util/json.ts';
import { LINKS } from '../../core/model/parameter.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Parameter, ProcessSpec, Scenario } from '../../core/model/scenario.ts';
import { defaultsOf } from '../../core/model/setting.ts';
import type { LinkDirection, LinkSpec, NodeId, Topology } from '../../core/model/topology.ts';
import { endOfLoad } from '../../core/model/trace.ts';
import { horizonAfter } from './horizon.ts';
import { checkConfiguration, checkSimulated } from './configuration.ts';
import { exchanged } from './exchange.ts';
import { costParameter, generalParameters, linkOfCost, loadParameter, showing, withLoad } from './general-settings.ts';
import { grown } from './grown.ts';
import { InputError, shown } from '../text/input-error.ts';
import { nearest } from '../text/nearest.ts';
import { checkParameterValue } from './parameter.ts';
import { bugsOf } from './scenario.ts';
import { expansionOf, ratesAtLoad, transportBugsOf, withSourceSettings } from './short/source.ts';
import type { OpenRequest } from '../../core/contract/types.ts';

/** The user's overrides of a scenario. */
export type Overrides = Pick<OpenRequest, 'seed' | 'set' | 'bugs'>;

/** @throws InputError for a name that is neither a parameter of the scenario nor a general one */
export function findParameter(scenario: Scenario, name: string): Parameter {
  const all = [...scenario.parameters, ...generalParameters];
  const parameter = all.find((candidate) => candidate.name === name) ?? costParameter(scenario.topology, name);
  if (parameter) return parameter;
  const known = scenario.parameters.map((candidate) => candidate.name);
  const meant = nearest(
    name,
    all.map((candidate) => candidate.name),
  );
  if (meant !== null) throw new InputError('settings.unknown-nearest', { name: shown(name), nearest: meant });
  if (known.length === 0) throw new InputError('settings.none', { name: shown(name) });
  throw new InputError('settings.unknown', { name: shown(name), known });
}

/** @throws InputError for a setting of the real system that is not simulated, and so is no typo */
export function checkParameterNames(
  { parameters, processes }: Scenario,
  names: readonly string[],
  registry: Registry,
): void {
  const entries = registry.filter(({ protocol }) => processes.some((spec) => spec.protocol === protocol.name));
  checkSimulated(
    names.filter((name) => !parameters.some((parameter) => parameter.name === name)),
    entries,
    shown,
  );
}

/** Whether a value may also come from a file. */
export function isFromFile(scenario: Scenario, name: string): boolean {
  return findParameter(scenario, name).type === 'trace';
}

/** The processes with a parameter's value in the configurations that it goes to, and on the nodes that it names. */
function configured(processes: readonly ProcessSpec[], parameter: Parameter, value: Json): readonly ProcessSpec[] {
  return processes.map((spec) => {
    const set = parameter.sets
      .filter(({ protocol }) => protocol === spec.protocol)
      .map(({ config }) => [config, value] as const);
    const named = [value].flat().filter((item) => typeof item === 'string');
    const nodes = parameter.places?.protocol === spec.protocol && named.length > 0 ? named : spec.nodes;
    return { ...spec, nodes, config: { ...spec.config, ...Object.fromEntries(set) } };
  });
}

function withParameter(scenario: Scenario, name: string, value: Json, registry: Registry): Scenario {
  const parameter = findParameter(scenario, name);
  checkParameterValue(parameter, value, new Set(scenario.topology.nodes.map(({ id }) => id)), name);
  if (parameter === loadParameter) return withLoad(scenario, Number(value), registry);
  const link = linkOfCost(scenario.topology, name);
  if (link) {
    const links = scenario.topology.links.with(
      scenario.topology.links.indexOf(link),
      withDirections(link, { cost: Number(value) }),
    );
    return { ...scenario, topology: { ...scenario.topology, links } };
  }
  if (generalParameters.includes(parameter)) {
    const parameters = showing(scenario.parameters, LINKS, { [parameter.sets[0]!.config]: value });
    return { ...scenario, parameters, topology: linked(scenario.topology, parameter, value) };
  }
  const count = Array.isArray(value) ? value.length : value;
  const sized = parameter.counts && typeof count === 'number' ? grown(scenario, parameter.counts, count) : scenario;
  const running =
    parameter.exchanges && typeof value === 'string'
      ? exchanged(sized, value, parameter.choices ?? [], registry)
      : sized;
  const processes = configured(running.processes, parameter, value);
  const parameters = scenario.parameters.map((other) => (other === parameter ? { ...other, default: value } : other));
  return {
    ...running,
    ...(parameter.type === 'trace' && { horizon: horizonAfter([endOfLoad(processes)], scenario.horizon) }),
    topology: linked(sized.topology, parameter, value),
    processes,
    parameters: showingPresets(parameters, parameter, processes, registry),
    opening: openingOf(scenario, parameter, value),
  };
}

/** The other parameters show the defaults that a new value brings, by `presets` or `follows`. */
function showingPresets(
  parameters: readonly Parameter[],
  { sets: [choice] }: Parameter,
  processes: readonly ProcessSpec[],
  registry: Registry,
): readonly Parameter[] {
  const settings = registry.find(({ protocol }) => protocol.name === choice?.protocol)?.settings;
  const spec = processes.find(({ protocol }) => protocol === choice?.protocol);
  if (!choice || !spec || !settings) return parameters;
  if (!settings[choice.config]?.presets && !Object.values(settings).some(({ follows }) => follows)) return parameters;
  return showing(parameters, spec.protocol, { ...defaultsOf(settings, spec.config), ...spec.config });
}

/** @param from only the direction that leaves this end changes */
export function withDirections(link: LinkSpec, set: Partial<LinkDirection>, from?: NodeId): LinkSpec {
  const changed = (side: 0 | 1) =>
    from === link.ends[1 - side] ? link.directions[side] : { ...link.directions[side], ...set };
  return { ...link, directions: [changed(0), changed(1)] };
}

/** The links, where the parameter sets them. */
function linked(topology: Topology, { sets }: Parameter, value: Json): Topology {
  const set = Object.fromEntries(
    sets.filter(({ protocol }) => protocol === LINKS).map(({ config }) => [config, value]),
  );
  if (Object.keys(set).length === 0) return topology;
  return { ...topology, links: topology.links.map((link) => withDirections(link, set)) };
}

/** The opening selects the process's new node, if it selected its default node before. */
function openingOf({ opening }: Scenario, parameter: Parameter, value: Json): Scenario['opening'] {
  const moved = parameter.places && opening.select !== undefined && opening.select === parameter.default;
  return moved && typeof value === 'string' ? { ...opening, select: value } : opening;
}

/** The bug switches that can be turned on: those of the scenario's protocols, and those that bring TCP into a system. */
export function listBugs(scenario: Scenario, registry: Registry): readonly string[] {
  return [...new Set([...transportBugsOf(scenario, registry), ...bugsOf(scenario, registry)])];
}

function withBug(scenario: Scenario, name: string, registry: Registry): Scenario {
  const known = listBugs(scenario, registry);
  if (known.includes(name)) {
    const isOwn = bugsOf(scenario, registry).includes(name);
    const fit = isOwn ? scenario : withSourceSettings(scenario, { transport: 'tcp' }, registry);
    if (!fit) throw new InputError('settings.bug', { name: shown(name), known: bugsOf(scenario, registry) });
    return { ...fit, bugs: [...scenario.bugs.filter((bug) => bug !== name), name] };
  }
  const meant = nearest(name, known);
  if (meant !== null) throw new InputError('settings.bug-nearest', { name: shown(name), nearest: meant });
  if (known.length === 0) throw new InputError('settings.bug-none', { name: shown(name) });
  throw new InputError('settings.bug', { name: shown(name), known });
}

/** @throws InputError where a general setting has replaced a value that was given too, as `load` does with `rate` */
function checkNotOverridden({ parameters }: Scenario, set: NonNullable<Overrides['set']>): void {
  const general = generalParameters.filter(({ name }) => name in set && !parameters.some((own) => own.name === name));
  const replaced = parameters.find(({ name, default: now }) => typeof set[name] === 'number' && set[name] !== now);
  if (!replaced || general.length === 0) return;
  const by = general.find(({ sets }) => sets.some(({ config }) => config === replaced.sets[0]?.config));
  throw new InputError('settings.overridden', { name: replaced.name, by: (by ?? loadParameter).name });
}

/** A value that its parameter allows may still be invalid for the protocol, or conflict with other values. */
function checkTogether({ processes, parameters, topology }: Scenario, registry: Registry): void {
  const nodes = new Set(topology.nodes.map(({ id }) => id));
  for (const { protocol, config } of processes) {
    const settings = registry.find((entry) => entry.protocol.name === protocol)?.settings ?? {};
    const nameOf = (key: string): string =>
      parameters.find(({ sets }) => sets.some((set) => set.protocol === protocol && set.config === key))?.name ?? key;
    checkConfiguration(config, settings, nodes, nameOf);
  }
}

/**
 * Applies overrides to a scenario. The result runs the same without them.
 * @throws InputError for a parameter or bug switch that it does not have, or a value that does not fit
 */
export function applySettings(scenario: Scenario, settings: Overrides, registry: Registry): Scenario {
  const { seed = scenario.seed, set = {}, bugs = [] } = settings;
  if (!Number.isSafeInteger(seed) || seed < 0) throw new InputError('settings.seed', { found: shown(seed) });
  const seeded: Scenario = { ...scenario, seed };
  checkParameterNames(scenario, Object.keys(set), registry);
  const isOfSource = Object.keys(set).length > 0 && expansionOf(seeded, registry) !== null;
  const parametrized = isOfSource ? withSettingsOfSource(seeded, set, registry) : withParameters(seeded, set, registry);
  return bugs.reduce((before, name) => withBug(before, name, registry), parametrized);
}

/** The load comes last: the capacity depends on the other settings. */
function withSettingsOfSource(scenario: Scenario, set: NonNullable<Overrides['set']>, registry: Registry): Scenario {
  const { load, ...others } = set;
  const expanded = withSourceSettings(scenario, others, registry) ?? scenario;
  if (load === undefined) return expanded;
  const rate = Object.keys(others).find((name) => /(^|\.)rate$/.test(name));
  if (rate) throw new InputError('settings.overridden', { name: rate, by: 'load' });
  checkParameterValue(loadParameter, load, null, 'load');
  const rates = ratesAtLoad(expanded, Number(load), registry);
  return (rates && withSourceSettings(expanded, rates, registry)) ?? withLoad(expanded, Number(load), registry);
}

function withParameters(scenario: Scenario, set: NonNullable<Overrides['set']>, registry: Registry): Scenario {
  const implied = Object.keys(set).map((name) => findParameter(scenario, name).implies ?? {});
  const all: { readonly [name: string]: Json } = Object.assign({}, ...implied, set);
  // The protocol is chosen first: a setting goes only to a protocol that runs. General settings go last: they depend on
  // the links and the servers that the others leave.
  const rank = ([name]: readonly [string, Json]): number => {
    const parameter = findParameter(scenario, name);
    return parameter.exchanges ? -1 : Number(generalParameters.includes(parameter));
  };
  const ordered = Object.entries(all).toSorted((a, b) => rank(a) - rank(b));
  const parametrized = ordered.reduce(
    (before, [name, value]) => withParameter(before, name, value, registry),
    scenario,
  );
  checkNotOverridden(parametrized, set);
  checkTogether(parametrized, registry);
  return parametrized;
}
