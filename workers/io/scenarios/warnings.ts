/** Warnings about a scenario that can still run. The page and the command line show the same list. */
import { splitIntoClusters } from '../../core/kernel/clusters.ts';
import type { NoteArgs } from '../../core/model/event.ts';
import { protocolsOf } from '../../core/kernel/protocols.ts';
import type { ProtocolWarning, Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { isNumeric } from '../../core/model/units.ts';
import { isObject, type Json } from '../../core/util/json.ts';
import type { ProblemKey } from '../text/input-error.ts';
import { generalParameters } from './general-settings.ts';
import { sizeWarnings } from './size.ts';
import type { texts as ofScenarios } from '../text/scenario-warnings/text.en.ts';
import { sourceWarnings } from './short/source.ts';

export const PREFIX = 'warning.';

/** `key` names the sentence in `text.en.ts` and `text.zh.ts`. */
export type Warning = {
  readonly key: Extract<ProblemKey, `${typeof PREFIX}${string}`> | keyof typeof ofScenarios;
  readonly args: NoteArgs;
};

/** A new kind of warning is one more function here, and its sentence `warning.CODE`. */
const checks: readonly ((scenario: Scenario, registry: Registry) => readonly Warning[])[] = [
  sizeWarnings,
  protocolWarnings,
  captureWarnings,
  oneWayWarnings,
  sliderWarnings,
];

const hasPrefix = (warning: ProtocolWarning): warning is Warning => warning.key.startsWith(PREFIX);

/** The warning keys of the readers of recorded traffic, listed here because the worker does not load the texts. */
export const RECORDED_KEY =
  /^warning\.(capture-(cut-off|read|data|unused-ports|guessed|gaps|truncated|incomplete|unfinished|malformed|fragments|tunnels|duplicates|not-ip|pauses|selected|estimated|saved-whole)|har-(read|masked|no-traffic|no-delay|sizes)|log-(read|executions|lines|missing|steps)|spans-(read|latest|left-out|unended|no-status|unit|orphans|skewed|masked)|pauses)$/;

const isWarning = (value: Json): value is Warning =>
  isObject(value) && typeof value['key'] === 'string' && RECORDED_KEY.test(value['key']) && isObject(value['args']);

/** The report of a capture's reader. It is saved with the capture, so it may have keys of another version. */
function captureWarnings({ processes }: Scenario): Warning[] {
  return processes.flatMap(({ protocol, config: { warnings } }) =>
    protocol === 'capture' && Array.isArray(warnings) ? warnings.filter(isWarning) : [],
  );
}

function oneWayWarnings(scenario: Scenario, registry: Registry): Warning[] {
  const count = scenario.topology.links.filter(({ oneWay }) => oneWay).length;
  if (count === 0) return [];
  const names = protocolsOf(scenario, registry)
    .filter(({ placements = [] }) => !placements.some(({ routes }) => routes?.directed))
    .map(({ protocol }) => protocol.name);
  return names.length === 0 ? [] : [{ key: 'warning.one-way-ignored', args: { count, names } }];
}

/** The sliders of a short form are checked as it is expanded. */
function sliderWarnings({ sliders = [], parameters, source }: Scenario): Warning[] {
  const known = [...parameters, ...generalParameters].filter(isNumeric).map(({ name }) => name);
  const names = sliders.map(({ setting }) => setting).filter((name) => !known.includes(name));
  return source || names.length === 0 ? [] : [{ key: 'warning.sliders', args: { names } }];
}

function protocolWarnings(scenario: Scenario, registry: Registry): Warning[] {
  const ofProtocols = splitIntoClusters(scenario, protocolsOf(scenario, registry)).flatMap(
    (entry) => entry.warnings?.(scenario) ?? [],
  );
  const warnings = [...sourceWarnings(scenario, registry), ...ofProtocols];
  return warnings.map((warning) => {
    if (hasPrefix(warning)) return warning;
    throw new Error(`The key ${warning.key} is not that of a warning`);
  });
}

export function warningsOf(scenario: Scenario, registry: Registry): Warning[] {
  return checks.flatMap((check) => check(scenario, registry));
}

/** Whether a warning says that the scenario ends too soon. */
export const isAboutEnd = ({ key }: Warning): boolean => ['warning.late-events', 'warning.late-load'].includes(key);
