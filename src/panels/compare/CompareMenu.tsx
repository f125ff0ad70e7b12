import type { ReactNode } from 'react';
import type { JsonObject } from '../../../workers/core/util/json.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { namingControl } from '../../run/settings/catalogue.ts';
import { choiceItems } from '../controls/PolicyButton.tsx';
import { parameterOfControl } from '../../run/settings/settings.ts';
import { useSettings } from '../controls/useSettings.ts';
import { useText, type Translate } from '../../base/i18n/text.ts';
import { Menu, type MenuItem } from '../../base/ui/Menu.tsx';
import { setByHand } from '../settings/live-changes.ts';
import { labelChange } from '../settings/labels.ts';
import type { Session } from '../../run/state/types.ts';
import { parameterValues } from '../../run/settings/compared.ts';

type Props = {
  readonly session: Session;
  readonly at: { readonly x: number; readonly y: number };
  readonly compare: (set: JsonObject) => void;
  readonly close: () => void;
};

/**
 * What a second run is to be beside this one: with another policy, or the same, so that any other setting can be
 * changed in one of them.
 */
export function CompareMenu({ session, at, compare, close }: Props): ReactNode {
  const text = useText();
  const settingsOn = useSettings(session);
  const { scenario } = session.store.getState().info;
  const naming = namingControl(scenario);
  const parameter = naming && parameterOfControl(scenario, naming.protocol, naming.control);
  const same: MenuItem = {
    id: 'same',
    name: text('beside.itself'),
    about: text('beside.itself.how'),
    onSelect: () => compare({}),
  };
  const others = parameter
    ? choiceItems(
        naming.control,
        settingsOn(naming.protocol, null)[naming.control.setting],
        (value) => compare({ [parameter.name]: value }),
        text,
      )
    : otherValues(scenario, { ...parameterValues(scenario), ...setByHand(session) }, compare, text);
  return <Menu title={text('beside.compare')} items={[same, ...others]} at={at} close={close} />;
}

/** Each setting that is on or off, or one of a few, as it is not now. */
function otherValues(
  scenario: Scenario,
  now: JsonObject,
  compare: Props['compare'],
  text: Translate,
): readonly MenuItem[] {
  return scenario.parameters.flatMap((parameter) => {
    const { name, type, list, choices = [] } = parameter;
    const values: readonly (boolean | string)[] = list ? [] : type === 'boolean' ? [true, false] : choices;
    return values
      .filter((value) => value !== now[name])
      .map((value): MenuItem => ({
        id: `${name}:${String(value)}`,
        name: text('beside.value', labelChange(scenario, parameter, value)),
        onSelect: () => compare({ [name]: value }),
      }));
  });
}
