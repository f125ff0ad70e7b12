import type { Control } from '../../../workers/core/model/presentation/control.ts';
import type { Parameter, Scenario } from '../../../workers/core/model/scenario.ts';
import { controlsOf, declared } from '../../run/settings/catalogue.ts';
import { parameterOfControl } from '../../run/settings/settings.ts';
import type { FormValues } from './form-values.ts';
import { showValue } from '../../run/settings/values.ts';

/** A parameter, with the name and the control of its setting. */
export type DescribedParameter = {
  readonly parameter: Parameter;
  /** The setting's name, if the protocol has a text `setting.NAME` for it. */
  readonly setting: string | null;
  readonly control: Control | undefined;
};

/** A group of parameters. `id` is null for those that no protocol has put into a group. */
export type ParameterSection = { readonly id: string | null; readonly shown: readonly DescribedParameter[] };

/**
 * The parameters of a scenario in groups, in the order in which their settings are declared; those without a group come
 * last.
 */
export function groupsOf(scenario: Pick<Scenario, 'parameters'>): readonly ParameterSection[] {
  const all = scenario.parameters.map((parameter) => describeParameter(scenario, parameter));
  const groups = new Map<string, DescribedParameter[]>();
  for (const [protocol, settings] of declared) {
    for (const [setting, { group }] of Object.entries(settings)) {
      if (group === undefined) continue;
      const shown = all.filter((each) => each.setting === setting && each.parameter.sets[0]?.protocol === protocol);
      groups.set(group, [...(groups.get(group) ?? []), ...shown]);
    }
  }
  return [
    ...[...groups].map(([id, shown]) => ({ id, shown })),
    { id: null, shown: all.filter(({ setting }) => setting === null) },
  ].filter(({ shown }) => shown.length > 0);
}

export function describeParameter(scenario: Pick<Scenario, 'parameters'>, parameter: Parameter): DescribedParameter {
  const [goes] = parameter.sets;
  const setting = goes && declared.get(goes.protocol)?.[goes.config]?.group !== undefined ? goes.config : null;
  const control = goes && controlsOf(scenario, goes.protocol).find((each) => each.setting === goes.config);
  return { parameter, setting, control };
}

/** Whether a setting has any effect, given the typed values of the other settings. */
export function meaningful(
  { parameter, control }: DescribedParameter,
  scenario: Pick<Scenario, 'parameters'>,
  typed: FormValues,
): boolean {
  const when = control?.when;
  const protocol = parameter.sets[0]?.protocol;
  const other = when && protocol !== undefined ? parameterOfControl(scenario, protocol, when) : undefined;
  return !when || !other || typed[other.name] === showValue(other, when.is);
}
