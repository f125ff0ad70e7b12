/** Reads and changes the settings behind sliders. */
import type { Slider } from '../../../workers/core/model/presentation/slider.ts';
import type { Parameter } from '../../../workers/core/model/scenario.ts';
import type { BranchId } from '../../../workers/service/contract.ts';
import type { Values } from '../../run/session/slide.ts';
import { factsOfBranch, interventionsOf } from '../../run/state/branches.ts';
import type { Session } from '../../run/state/types.ts';
import { parametersSet } from '../settings/live-changes.ts';
import { readValue, writeValue } from './values.ts';

/** The declared settings of a branch. The `default` of each is its value, or what the user has made of it. */
export function declaredSettings({ store }: Session, branch: BranchId): readonly Parameter[] {
  const { branches, info } = store.getState();
  const { scenario } = factsOfBranch(branches, branch) ?? info;
  const live = parametersSet(scenario, interventionsOf({ branches, branch }));
  return scenario.parameters.map((each) => ({ ...each, default: live[each.name] ?? each.default }));
}

/** Of two runs side by side, a slider moves both, unless they differ in its value: that is what they compare. */
export function valuesWith(focused: Session, slider: Slider, parameter: Parameter, value: number): Values {
  const { name } = parameter;
  return (starts) => {
    const before = starts.map(({ run, info }) => declaredSettings(run, info.branch).find((each) => each.name === name));
    const numbers = before.map((setting) => setting && readValue(slider, setting.default));
    const own = numbers[starts.findIndex(({ run }) => run === focused)];
    return before.map((setting = parameter, at) =>
      own === value || numbers[at] !== own ? null : { [name]: writeValue(slider, setting.default, value) },
    );
  };
}
