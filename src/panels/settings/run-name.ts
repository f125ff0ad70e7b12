/** Names two side-by-side runs by their difference. */
import type { Json, JsonObject } from '../../../workers/core/util/json.ts';
import type { Parameter, Scenario } from '../../../workers/core/model/scenario.ts';
import { hasText, type Translate } from '../../base/i18n/text.ts';
import { knownByIdentifiers, namingControl } from '../../run/settings/catalogue.ts';
import { differingParameters } from '../../run/settings/compared.ts';
import { showSetting } from '../controls/values.ts';
import { labelChange } from './labels.ts';
import { protocolName } from '../../base/i18n/protocol-names.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';

/** A longer name (characters) has no room in the strip of metrics. */
const LONGEST = 28;
/** The minimum length of an abbreviated identifier. */
const STEM = 7;

/** Strips the explanation after a colon or in brackets from a name or value. */
export function shortly(name: string): string {
  return name.split(/: |[：(（]/)[0]!.trim();
}

/** Adds the meaning of 0 from the brackets in the setting's name: a bare "timeout 0" would read as "at once". */
export function withMeaningOfZero(setting: string, value: string): string {
  const meaning = value === '0' ? /[(（]0(?:: |：| 为| 表示)([^;，)）]+)/.exec(setting)?.[1] : undefined;
  return meaning ? `0 (${meaning})` : value;
}

/**
 * A run's name, from the first parameter in which the runs differ; a policy comes before all others.
 * @param values of the run's parameters, and of the other run's
 * @returns null where no parameter differs
 */
export function runName(scenario: Scenario, values: readonly [JsonObject, JsonObject], text: Translate): string | null {
  const differing = differingParameters(scenario, values);
  const policy = namingControl(scenario)?.control.setting;
  const parameter = differing.find(({ sets }) => sets[0]?.config === policy) ?? differing[0];
  if (!parameter) return null;
  const [own = [], other = []] = values.map((each) => namesOf(scenario, parameter, each[parameter.name] ?? null, text));
  // Both runs are named in the same manner.
  const differs = (at: number): boolean => own[at] !== other[at];
  const fits = (name: string, at: number): boolean => Math.max(name.length, other[at]?.length ?? 0) <= LONGEST;
  return own.find((name, at) => differs(at) && fits(name, at)) ?? own.findLast((_name, at) => differs(at)) ?? null;
}

/** The ways to name a run by a parameter's value, the best first. */
function namesOf(scenario: Scenario, parameter: Parameter, value: Json, text: Translate): readonly string[] {
  const label = labelChange(scenario, parameter, value);
  const typed = showSetting(parameter, value) || '""';
  const assignment = `${parameter.name}=${typed}`;
  const abbreviated = `${parameter.name.slice(0, Math.max(STEM, LONGEST - 2 - typed.length))}…=${typed}`;
  const last = abbreviated.length < assignment.length ? abbreviated : assignment;
  const { protocol, config } = parameter.sets[0] ?? {};
  const shortKey = [`${protocol}.${config}.${typed}`, `${config}.${typed}`, config]
    .map((name) => `setting.${name}.short`)
    .find(hasText);
  const worded = shortly(label.value) || '–';
  const inWords = `${shortly(label.setting)} ${worded}`;
  if (shortKey !== undefined) return [text(shortKey, { value: typed }), assignment, last];
  if (parameter.sets.some((set) => knownByIdentifiers.has(set.protocol))) {
    return [assignment, parameter.choices ? typed : inWords, last];
  }
  // A choice in words speaks for itself; a number needs the name of its setting.
  if (parameter.choices && /\p{L}/u.test(worded)) return [appearanceOf(worded) ? protocolName(worded) : worded];
  // The identifier of a part's setting is generated, so the bare value is more useful.
  return scenario.source?.document['parts'] ? [inWords, worded] : [inWords, assignment, last];
}
