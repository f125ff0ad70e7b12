/** Writes any scenario in the short form. Each key gets the shortest spelling that expands to the same run. */
import { listGoals } from '../../../core/model/stated-failures.ts';
import { writtenSliders } from '../../../core/model/presentation/slider.ts';
import { generalParameters } from '../general-settings.ts';
import type { AddressedIntervention, Intervention } from '../../../core/model/intervention.ts';
import type { NamedStep } from '../../../core/model/presentation/key-steps.ts';
import type { LessonAction } from '../../../core/model/presentation/lesson.ts';
import type { Suggestion } from '../../../core/model/presentation/suggestion.ts';
import type { Registry } from '../../../core/model/protocol.ts';
import type { ProcessSpec, Scenario, Source, WorkloadRequest } from '../../../core/model/scenario.ts';
import { DEFAULT_DETECTION, defaultDirection, type LinkSpec, type NodeSpec } from '../../../core/model/topology.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { isSameJson } from '../../../core/util/canonical.ts';
import { unlessInvalid } from '../../text/input-error.ts';
import { clockSettings, eventId } from './events.ts';
import { expandShort, openingKeys, plainKeys, TEXT_KEYS } from './expand.ts';
import { linkValues, SHAPES } from './links.ts';
import { omitted, picked } from './reader.ts';
import { differences, expansionOf, isUnfinished } from './source.ts';
import { writtenSettings, writtenValue } from './values.ts';

/** The entries of `values` that differ from those of `usual`. */
function changed(values: JsonObject, usual: JsonObject): JsonObject {
  return Object.fromEntries(Object.entries(values).filter(([key, value]) => !isSameJson(value, usual[key])));
}

const isEmpty = (object: JsonObject): boolean => Object.keys(object).length === 0;
const duration = (time: number): Json => writtenValue({ type: 'duration' }, time, '');

function textsOf({ text: { en, zh } }: Scenario): JsonObject {
  const written = TEXT_KEYS.filter((key) => key === 'title' || en[key] !== '' || zh[key] !== '');
  return Object.fromEntries(written.map((key) => [key, en[key] === zh[key] ? en[key] : { en: en[key], zh: zh[key] }]));
}

function nodeOf(node: NodeSpec): Json {
  const more = changed(omitted(node, ['id']), { label: node.id });
  return isEmpty(more) ? node.id : { id: node.id, ...more };
}

const valuesOf = ({ directions, detection }: LinkSpec): JsonObject => ({ ...directions[0], detection });

/** The spellings of the links: each shape with the values that all links share, and last every link by itself. */
function linkSpellings(links: readonly LinkSpec[]): readonly Json[] {
  const usual = { ...defaultDirection, detection: DEFAULT_DETECTION };
  const all = links.map(valuesOf);
  const shared = Object.fromEntries(
    Object.entries(all[0] ?? {}).filter(
      ([key, value]) =>
        all.every((values) => values[key] === value) &&
        links.every(({ directions }) => key === 'detection' || key in directions[1]),
    ),
  );
  const common = writtenSettings(linkValues, changed(shared, usual));
  const pairOf = (link: LinkSpec, withId: boolean): Json => {
    const back = writtenSettings(
      linkValues,
      changed({ ...(link.directions[0].reordering && { reordering: 0 }), ...link.directions[1] }, link.directions[0]),
    );
    const more = {
      ...((withId || link.id !== link.ends.join('-')) && { id: link.id }),
      ...writtenSettings(linkValues, changed(valuesOf(link), { ...usual, ...shared })),
      ...(!isEmpty(back) && { back }),
      ...(link.oneWay && { oneWay: true }),
    };
    return isEmpty(more) ? link.ends : { ends: link.ends, ...more };
  };
  const listed = [false, true].map((withId) => ({
    shape: 'none',
    ...common,
    pairs: links.map((link) => pairOf(link, withId)),
  }));
  return [common, ...SHAPES.map((shape) => ({ shape, ...common })), ...listed];
}

/** The spellings of the processes: the highest protocols alone, then more and more, and last the exact list. */
function runSpellings(processes: readonly ProcessSpec[], registry: Registry): readonly Json[] {
  const entries = processes.map(({ protocol, nodes, config, cluster }) => {
    const settings = registry.find((entry) => entry.protocol.name === protocol)?.settings ?? {};
    return [
      protocol,
      { ...(nodes !== 'all' && { on: nodes }), ...(cluster && { cluster }), ...writtenSettings(settings, config) },
    ] as const;
  });
  const highest = entries.length > 4 ? [] : entries.map((_entry, at) => Object.fromEntries(entries.slice(-at - 1)));
  return [...highest, entries.map(([protocol, given]) => ({ [protocol]: given }))];
}

function requestOf({ node, process, request }: Omit<WorkloadRequest, 'time'>, registry: Registry): JsonObject {
  const of = registry.find((entry) => entry.protocol.name === process)?.requests ?? {};
  return { request: writtenValue({ type: 'variant', by: 'kind', of }, request, ''), on: node, process };
}

export function actionOf(action: Intervention, registry: Registry): JsonObject {
  switch (action.kind) {
    case 'crash':
    case 'stop':
    case 'restart':
    case 'resume':
    case 'remove-node':
    case 'set-clock':
      if ('leaves' in action) return { do: action };
      return { [action.kind]: action.node, ...writtenSettings(clockSettings, omitted(action, ['kind', 'node'])) };
    case 'pause':
      return { pause: action.node, ...(action.for !== undefined && { for: duration(action.for) }) };
    case 'cut':
    case 'restore':
    case 'remove-link':
      return { [action.kind]: action.link, ...omitted(action, ['kind', 'link']) };
    case 'set-link':
      return { 'set-link': action.link, ...picked(action, ['from']), ...writtenSettings(linkValues, action.set) };
    case 'heal':
      return { heal: action.links };
    case 'request':
      return requestOf(action, registry);
    case 'configure': {
      if (action.of) return { do: action };
      const settings = registry.find((entry) => entry.protocol.name === action.process)?.settings ?? {};
      const on = action.node === undefined ? {} : { on: action.node };
      return { configure: action.process, ...on, set: writtenSettings(settings, action.set) };
    }
    default:
      return { do: action };
  }
}

export function eventsOf(
  interventions: readonly AddressedIntervention[],
  write: (action: Intervention) => JsonObject,
): Json {
  const nextOrder = new Map<number, number>();
  return interventions.map(({ id, at: { time, done, order }, do: action, target }, index) => {
    const usual = { id: eventId(index), done: 0, order: nextOrder.get(time) ?? 0 };
    nextOrder.set(time, order + 1);
    return { at: duration(time), ...write(action), ...(target && { target }), ...changed({ id, done, order }, usual) };
  });
}

function expandsTo(
  document: JsonObject,
  scenario: Scenario,
  keys: readonly (keyof Scenario)[],
  registry: Registry,
): boolean {
  const expanded = unlessInvalid(() => expandShort(document, registry).scenario);
  return expanded !== null && keys.every((key) => isSameJson(expanded[key], scenario[key]));
}

/** `until` would keep a run going that otherwise ends at quiescence. */
function writtenEnd({ horizon, source }: Scenario): JsonObject {
  return { [source?.document['until'] === undefined ? 'horizon' : 'until']: duration(horizon) };
}

const writtenStep = (step: NamedStep): JsonObject => ({
  ...step,
  ...(step.time !== undefined && { time: duration(step.time) }),
});

/** The short form has no second run, so of a suggestion that needs two runs only the action is left. */
function writtenSuggestion(suggestion: Suggestion, { parameters }: Scenario, registry: Registry): JsonObject {
  const { at, within, set, do: actions, steps, stepsBefore } = suggestion;
  const needsSecondRun = suggestion.in === 'B' || suggestion.compares;
  const ofAnswer = needsSecondRun ? ['expect', 'answer', 'figures'] : [];
  const settings = Object.fromEntries(parameters.map((parameter) => [parameter.name, parameter]));
  const write = (action: LessonAction): JsonObject =>
    action.kind === 'drop-message' ? { 'drop-message': action.message } : actionOf(action, registry);
  return {
    ...omitted(suggestion, ['in', 'compares', 'steps', 'stepsBefore', ...ofAnswer]),
    ...(steps && !needsSecondRun && { steps: steps.map(writtenStep) }),
    ...(stepsBefore && !needsSecondRun && { stepsBefore: stepsBefore.map(writtenStep) }),
    ...(set && { set: writtenSettings(settings, set) }),
    ...(typeof at === 'number' && { at: duration(at) }),
    ...(within !== undefined && { within: duration(within) }),
    ...(actions && { do: actions.map(write) }),
  };
}

function writtenWorkload({ workload }: Scenario, registry: Registry): Json {
  return workload.map((each) => ({ at: duration(each.time), ...requestOf(each, registry) }));
}

function fromFullForm(scenario: Scenario, registry: Registry): JsonObject {
  const { topology, processes, interventions, bugs, opening } = scenario;
  let document: JsonObject = { ...textsOf(scenario), nodes: topology.nodes.map(nodeOf), links: 'none', run: [] };
  /** Takes the first spelling that gives the scenario's value, or else the last one. Undefined leaves the key out. */
  const spell = (key: string, spellings: readonly (Json | undefined)[], gives: keyof Scenario): void => {
    const documents = spellings.map((value) =>
      value === undefined || (key === 'links' && isObject(value) && isEmpty(value))
        ? omitted(document, [key])
        : { ...document, [key]: value },
    );
    document = documents.slice(0, -1).find((each) => expandsTo(each, scenario, [gives], registry)) ?? documents.at(-1)!;
  };
  spell('links', linkSpellings(topology.links), 'topology');
  spell('run', runSpellings(processes, registry), 'processes');
  const spellings = [(action: Intervention) => actionOf(action, registry), (action: Intervention) => ({ do: action })];
  spell('events', [undefined, ...spellings.map((write) => eventsOf(interventions, write))], 'interventions');
  spell('workload', [undefined, writtenWorkload(scenario, registry)], 'workload');
  spell('family', [undefined, scenario.family], 'family');
  const shown = writtenSettings(openingKeys, changed(omitted(opening, ['beside']), { time: 0 }));
  spell('opening', [undefined, shown], 'opening');
  return {
    ...document,
    ...writtenEnd(scenario),
    ...changed(
      { seed: scenario.seed, ttl: scenario.ttl, bugs },
      { seed: plainKeys.seed.default, ttl: plainKeys.ttl.default, bugs: [] },
    ),
    ...(scenario.overdueAfter !== undefined && { overdueAfter: duration(scenario.overdueAfter) }),
    ...picked(scenario, ['expect', 'allows', 'view']),
    ...(scenario.sliders && {
      sliders: writtenSliders(scenario.sliders, [...scenario.parameters, ...generalParameters]),
    }),
    ...(scenario.suggestion && { suggestion: writtenSuggestion(scenario.suggestion, scenario, registry) }),
  };
}

/** The keys that may change when a network is redrawn. */
const REDRAWN_KEYS = [
  'nodes',
  'regions',
  'links',
  'run',
  'events',
  'workload',
  'opening',
  'seed',
  'bugs',
  'suggestion',
];

/** The earlier source with the redrawn network. Each key that still gives the same run stays as it was written. */
function redrawnSource(earlier: Source, scenario: Scenario, registry: Registry): Source {
  const full = fromFullForm(scenario, registry);
  const run = ['topology', 'processes', 'interventions', 'workload', 'seed', 'bugs', 'horizon'] as const;
  const fits = (document: JsonObject): boolean => expandsTo(document, scenario, run, registry);
  const redrawn = { ...omitted(earlier.document, REDRAWN_KEYS), ...picked(full, REDRAWN_KEYS) };
  const document = REDRAWN_KEYS.reduce((before, key) => {
    const kept = { ...omitted(before, [key]), ...picked(earlier.document, [key]) };
    return fits(kept) ? kept : before;
  }, redrawn);
  return { ...earlier, document: fits(document) ? document : full };
}

/**
 * A scenario in the short form: its source where it has one, with the text in which that was written.
 * @param earlier the source that the scenario had before its network was redrawn
 */
export function shortened(scenario: Scenario, registry: Registry, earlier?: Source): Source {
  if (isUnfinished(scenario)) return scenario.source;
  if (!scenario.source && earlier?.text !== undefined) return redrawnSource(earlier, scenario, registry);
  const expanded = expansionOf(scenario, registry)?.scenario;
  if (!expanded?.source) return { document: fromFullForm(scenario, registry) };
  const { seed, bugs, horizon, interventions, expect, ...others } = differences(scenario, expanded);
  if (!isEmpty(omitted(others, ['id', 'revision', 'runs', 'parameters', 'opening']))) {
    return { document: fromFullForm(scenario, registry) };
  }
  const document = {
    ...expanded.source.document,
    ...(seed !== undefined && { seed }),
    ...(bugs && { bugs }),
    ...(expect && { expect: [...expect, ...listGoals(expanded.source.document)] }),
    ...(interventions && { events: eventsOf(interventions, (action) => ({ do: action })) }),
    ...((horizon !== undefined || interventions) && writtenEnd(scenario)),
  };
  // A request among the events replaces the default workload, so that workload has to be written out.
  const keepsWorkload = !interventions || expandsTo(document, scenario, ['workload'], registry);
  const workload = keepsWorkload ? {} : { workload: writtenWorkload(scenario, registry) };
  return { ...expanded.source, document: { ...document, ...workload } };
}
