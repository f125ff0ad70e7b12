import type { ReactNode } from 'react';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { useText } from '../../base/i18n/text.ts';
import { controlsOf } from '../../run/settings/catalogue.ts';
import { proportionalOffer } from '../../run/settings/proportional.ts';
import { configureIntervention } from '../../run/settings/settings.ts';
import type { Session } from '../../run/state/types.ts';
import { usePolicy } from './usePolicy.ts';
import { useSettings } from './useSettings.ts';

/** Offers proportional values, such as weights by speed, while the policy at the playhead lacks them. */
export function ProportionalButton({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const policy = usePolicy(session);
  const settingsOn = useSettings(session);
  if (!policy) return null;
  const { protocol, control, holder, settings } = policy;
  const controls = controlsOf(session.store.getState().info.scenario, protocol);
  const offer = proportionalOffer(controls, settings[control.setting], settings, (node) => settingsOn(protocol, node));
  if (!offer) return null;
  const action = configureIntervention(offer.control, settings, protocol, holder, offer.value);
  return (
    <button type="button" className="btn primary offer" onClick={() => void session.act(action)}>
      {text(runtimeKey(`setting.${offer.control.setting}.proportional`))}
    </button>
  );
}
