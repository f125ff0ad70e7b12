/** Labels any setting that `--set` accepts as the inspector does: by its own label and its component. */
import { LINKS } from '../../../workers/core/model/parameter.ts';
import type { Parameter, Scenario } from '../../../workers/core/model/scenario.ts';
import type { Json } from '../../../workers/core/util/json.ts';
import { capital } from '../../base/i18n/format.ts';
import { protocolName } from '../../base/i18n/protocol-names.ts';
import { translate, translateOr } from '../../base/i18n/text.ts';
import { partsOf } from '../../stage/editor/system/document.ts';
import { choiceLabel, kindName, settingName } from '../../stage/editor/system/names.ts';
import { describeParameter } from './groups.ts';
import { isNamed, nameOf, valueName } from './names.ts';

/** `component` is null for a setting of the whole run. */
export type SettingLabel = { readonly component: string | null; readonly label: string };

type Labelled = Pick<Scenario, 'parameters' | 'processes' | 'source'>;

type PartSetting = { readonly part: string; readonly kind: string; readonly key: string; readonly label: string };

/** Both a part's name and a setting's key may have dots. */
function partSettingOf({ source }: Labelled, name: string): PartSetting | undefined {
  const [found] = [...partsOf(source?.document ?? {})]
    .filter(([part]) => name.startsWith(`${part}.`))
    .toSorted(([a], [b]) => b.length - a.length);
  if (!found) return undefined;
  const [part, { is }] = found;
  const key = name.slice(part.length + 1);
  return { part, kind: typeof is === 'string' ? kindName(is) : '', key, label: settingName(key) };
}

function labelInLinks(name: string): SettingLabel | undefined {
  const [, scope, key] = /^links\.(?:(within|between)\.)?(\w+)$/.exec(name) ?? [];
  if (key === undefined) return undefined;
  return {
    component: translate(scope === 'within' || scope === 'between' ? `system.links.${scope}` : 'system.links'),
    label: translateOr(`setting-label.links.${key}`, translateOr(`quantity.${key}`, key)),
  };
}

/** `PROTOCOL.KEY` is a setting of that protocol, though the scenario does not declare it. */
function withTarget({ processes }: Labelled, parameter: Parameter): Parameter {
  const { name, sets } = parameter;
  const protocol = processes.find((each) => name.startsWith(`${each.protocol}.`))?.protocol;
  if (sets.length > 0 || protocol === undefined) return parameter;
  const config = name.slice(protocol.length + 1);
  return { ...parameter, name: config, sets: [{ protocol, config }] };
}

function labelOfParameter(scenario: Labelled, parameter: Parameter): SettingLabel {
  const { name, sets, counts } = parameter;
  const shown = describeParameter(scenario, parameter);
  const protocol = (sets[0] ?? counts)?.protocol;
  const label = isNamed(shown)
    ? capital(nameOf(shown, translate))
    : translateOr(`setting-label.${name}`, settingName(name));
  if (protocol === undefined) return { component: null, label };
  return { component: protocol === LINKS ? translate('system.links') : protocolName(protocol), label };
}

export function labelOf(scenario: Labelled, parameter: Parameter): SettingLabel {
  const inPart = partSettingOf(scenario, parameter.name);
  if (inPart) return { component: translate('setting-label.part', inPart), label: inPart.label };
  return labelInLinks(parameter.name) ?? labelOfParameter(scenario, withTarget(scenario, parameter));
}

/** A self-contained label, which includes the part or the links that own the setting. */
export function fullLabelOf(scenario: Labelled, parameter: Parameter): string {
  const { label } = labelOf(scenario, parameter);
  const owner = partSettingOf(scenario, parameter.name)?.part ?? labelInLinks(parameter.name)?.component;
  return owner ? translate('setting-label.full', { owner, label }) : label;
}

/** A setting and one of its values in words, as a comparison names them. */
export function labelChange(
  scenario: Labelled,
  parameter: Parameter,
  value: Json,
): { readonly setting: string; readonly value: string } {
  const shown = describeParameter(scenario, parameter);
  const inPart = partSettingOf(scenario, parameter.name);
  const worded = valueName(shown, value, translate);
  if (inPart) return { setting: translate('setting-label.of-part', inPart), value: choiceLabel(inPart.key, worded) };
  return { setting: isNamed(shown) ? nameOf(shown, translate) : labelOf(scenario, parameter).label, value: worded };
}
