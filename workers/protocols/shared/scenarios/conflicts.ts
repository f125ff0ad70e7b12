/** Warnings about conflicting settings, at the start of a run or after a scripted change. */
import type { ProtocolWarning } from '../../../core/model/protocol.ts';
import type { ProcessSpec, Scenario } from '../../../core/model/scenario.ts';
import { defaultsOf, type ConfigOf, type Settings } from '../../../core/model/setting.ts';
import { writeDuration } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';

const INEFFECTIVE = 'warning.setting-ineffective';

/** Checks one configuration. Each method returns its warnings, usually none. */
export class Conflicts<Name extends string> {
  readonly #protocol: string;
  readonly #settings: Settings;
  readonly #config: JsonObject;
  readonly given: JsonObject;

  constructor(protocol: string, settings: Settings, given: JsonObject, config: JsonObject) {
    [this.#protocol, this.#settings, this.given, this.#config] = [protocol, settings, given, config];
  }

  /** Names two settings with their values, in the sentence `warning.CODE`. */
  when(holds: boolean, code: string, name: Name, other: Name): ProtocolWarning[] {
    if (!holds) return [];
    const args = {
      name: `${this.#protocol}.${name}`,
      value: this.#written(name),
      other,
      otherValue: this.#written(other),
    };
    return [{ key: `warning.${code}`, args }];
  }

  /** Warns unless `timeout` is longer than the duration `awaited`. A timeout of 0 is off. */
  outlasts(timeout: Name, awaited: Name): ProtocolWarning[] {
    const time = Number(this.#config[timeout]);
    return this.when(time > 0 && time <= Number(this.#config[awaited]), 'timeout-too-short', timeout, awaited);
  }

  /** Warns of settings that differ from their defaults, unless the configuration `has` their prerequisite (`needs`). */
  needs(names: readonly Name[], needs: string, has: boolean): ProtocolWarning[] {
    if (has) return [];
    const defaults: JsonObject = defaultsOf(this.#settings, this.given);
    return names
      .filter((name) => JSON.stringify(this.#config[name]) !== JSON.stringify(defaults[name]))
      .map((name) => ({ key: INEFFECTIVE, args: { name: `${this.#protocol}.${name}`, needs } }));
  }

  #written(name: Name): string {
    const value = this.#config[name];
    if (this.#settings[name]!.type === 'duration') return writeDuration(Number(value));
    return typeof value === 'string' ? value : JSON.stringify(value);
  }
}

/** The accumulated changes of the process's settings: at the start, and after each instant that changes them. */
function listChanges({ protocol, nodes }: ProcessSpec, { interventions }: Scenario): readonly JsonObject[] {
  const byTime = new Map<number, JsonObject>();
  let set: JsonObject = {};
  for (const { at, do: action } of interventions) {
    if (action.kind !== 'configure' || action.process !== protocol) continue;
    if (action.node !== undefined && nodes !== 'all' && !nodes.includes(action.node)) continue;
    set = { ...set, ...action.set };
    byTime.set(at.time, set);
  }
  return [{}, ...byTime.values()];
}

/** Each warning is given once. A setting that has an effect at any time of the run gives none. */
export function findConflicts<S extends Settings>(
  scenario: Scenario,
  protocol: string,
  settings: S,
  rules: (config: ConfigOf<S>, conflicts: Conflicts<keyof S & string>) => readonly (readonly ProtocolWarning[])[],
): ProtocolWarning[] {
  const found = scenario.processes.flatMap((spec) => {
    if (spec.protocol !== protocol) return [];
    const stages = listChanges(spec, scenario).map((set) => {
      const config = { ...defaultsOf(settings, spec.config), ...spec.config, ...set };
      return rules(config, new Conflicts(protocol, settings, spec.config, config)).flat();
    });
    const isAlways = ({ args }: ProtocolWarning): boolean =>
      stages.every((stage) => stage.some((other) => other.key === INEFFECTIVE && other.args['name'] === args['name']));
    return stages.flat().filter((warning) => warning.key !== INEFFECTIVE || isAlways(warning));
  });
  return [
    ...new Map(
      found.map((warning) => [JSON.stringify([warning.key, warning.args['name'], warning.args['other']]), warning]),
    ).values(),
  ];
}
