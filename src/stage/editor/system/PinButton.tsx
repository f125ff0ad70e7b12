import { createContext, use, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../../base/i18n/text.ts';
import { IconButton } from '../../../base/ui/IconButton.tsx';
import { slidersOf } from '../../../run/settings/sliders.ts';
import { placeOf } from '../../../run/state/branches.ts';
import type { Editing } from './editing.ts';
import { settingName } from './names.ts';
import { suggestRange, togglePin } from './pins.ts';

/** The part whose settings are shown, and the keys of those that can be pinned. */
export const PinContext = createContext<{
  readonly editing: Editing;
  readonly part: string;
  readonly keys: readonly string[];
} | null>(null);

/** Puts a setting under the picture as a slider, or takes it away. */
export function PinButton({ id }: { readonly id: string }): ReactNode {
  const pinned = use(PinContext);
  return pinned?.keys.includes(id) ? <Pin editing={pinned.editing} setting={`${pinned.part}.${id}`} id={id} /> : null;
}

type Props = { readonly editing: Editing; readonly setting: string; readonly id: string };

function Pin({ editing, setting, id }: Props): ReactNode {
  const text = useText();
  const { session } = editing;
  const sliders = useStore(session.store, ({ info }) => slidersOf(info.scenario));
  const toggle = async (): Promise<void> => {
    const names = [setting, ...sliders.map((each) => each.setting)];
    const settings = await session.simulator.settings(placeOf(session), names);
    const own = settings.find(({ name }) => name === setting);
    if (!own) return session.store.setState({ problem: { key: 'system.pin.unfinished', args: {} } });
    const slider = { setting, ...suggestRange(own, Number(own.default)) };
    editing.change((document) => togglePin(document, sliders, settings, slider));
  };
  return (
    <IconButton
      icon="pin"
      className="pin"
      name={text('system.pin', { name: settingName(id) })}
      aria-pressed={sliders.some((each) => each.setting === setting)}
      onClick={() => void toggle()}
    />
  );
}
