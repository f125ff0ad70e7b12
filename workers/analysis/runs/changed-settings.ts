/** What steps and answers say about a change of settings during a run. */
import type { Setup } from '../../core/kernel/world.ts';
import { compareAddresses, type AddressedIntervention } from '../../core/model/intervention.ts';
import type { Settings } from '../../core/model/setting.ts';
import { writeDuration } from '../../core/model/time.ts';
import type { Json, JsonObject } from '../../core/util/json.ts';

function writeValue(value: Json, isDuration: boolean): string {
  if (Array.isArray(value)) return `[${value.map((item) => writeValue(item, isDuration)).join(', ')}]`;
  if (typeof value === 'object' && value !== null) return '…';
  return isDuration && typeof value === 'number' ? writeDuration(value) : String(value);
}

/** Each setting as `timeout = 2s`. */
export function writeSettings(set: JsonObject, declared: Settings = {}): string[] {
  return Object.entries(set).map(([name, to]) => `${name} = ${writeValue(to, declared[name]?.type === 'duration')}`);
}

/** What a changed setting needs to have an effect, such as `policy: smooth-wrr`, by its protocol's own warnings. */
export function findUnmetNeed({ at, do: change }: AddressedIntervention, setup: Setup): string | null {
  if (change.kind !== 'configure') return null;
  const { process, node } = change;
  const sets = setup.interventions
    .filter((each) => compareAddresses(each.at, at) <= 0)
    .flatMap((each) => (each.do.kind === 'configure' ? each.do : []))
    .flatMap((each) => (each.process === process && (each.node ?? node) === node ? each.set : []));
  const processes = setup.scenario.processes.map((spec) =>
    spec.protocol === process ? { ...spec, config: Object.assign({}, spec.config, ...sets) } : spec,
  );
  const entry = setup.registry.find(({ protocol }) => protocol.name === process);
  const warnings = entry?.warnings?.({ ...setup.scenario, processes, interventions: [] }) ?? [];
  const names = Object.keys(change.set).map((name) => `${process}.${name}`);
  const unmet = warnings.find(({ args }) => 'needs' in args && names.includes(String(args['name'])));
  return unmet ? String(unmet.args['needs']) : null;
}
