import { useStore } from 'zustand';
import type { Control } from '../../../workers/core/model/presentation/control.ts';
import type { JsonObject } from '../../../workers/core/util/json.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { useText } from '../../base/i18n/text.ts';
import type { Session } from '../../run/state/types.ts';
import { namingControl } from '../../run/settings/catalogue.ts';
import { named } from '../../run/settings/settings.ts';
import { useSettings } from './useSettings.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';

/** The setting that names a run, and what is set at the playhead where it is. */
export type CurrentPolicy = {
  readonly protocol: string;
  readonly control: Control;
  readonly holder: NodeId;
  readonly settings: JsonObject;
};

/** The policy of a run; null where its scenario has none. */
export function usePolicy(session: Session): CurrentPolicy | null {
  const scenario = useStore(session.store, ({ info }) => info.scenario);
  const settingsOn = useSettings(session);
  const naming = namingControl(scenario);
  const holder = naming ? named(settingsOn(naming.protocol, null), naming.control.at ?? '')[0] : undefined;
  return naming && holder !== undefined ? { ...naming, holder, settings: settingsOn(naming.protocol, holder) } : null;
}

/** What the policy that holds at the playhead is called; null where the scenario has none. */
export function usePolicyName(session: Session): string | null {
  const text = useText();
  const policy = usePolicy(session);
  const value = policy?.settings[policy.control.setting];
  return policy && typeof value === 'string' ? text(runtimeKey(`setting.${policy.control.setting}.${value}`)) : null;
}
