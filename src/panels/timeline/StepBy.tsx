import { useState, type ReactNode } from 'react';
import { layerName } from '../../base/i18n/protocol-names.ts';
import { useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { Menu, type MenuItem } from '../../base/ui/Menu.tsx';
import { useMedia } from '../../base/ui/useMedia.ts';
import type { Session } from '../../run/state/types.ts';
import { useLayers, type Layers } from '../shared/useLayers.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';

/** Below this width the rail needs the room. */
const NARROW = '(max-width: 1099px)';

/** Chooses the layers that are shown and stepped through. A run with one layer has no choice. */
export function StepBy({ session }: { readonly session: Session }): ReactNode {
  const layers = useLayers(session);
  const narrow = useMedia(NARROW);
  if (layers.all.length < 2) return null;
  return narrow ? <LayerMenu {...layers} /> : <LayerChips {...layers} />;
}

/** The main visible layer, and the number of others: `Kafka +1`. */
export function shownName(shown: readonly string[]): string {
  const subject = layerName(shown.find((layer) => !appearanceOf(layer)?.workload) ?? shown[0] ?? '');
  return shown.length > 1 ? `${subject} +${shown.length - 1}` : subject;
}

function LayerChips({ all, shown, toggle }: Layers): ReactNode {
  const text = useText();
  return (
    <fieldset className="stepby indetails" aria-label={text('timeline.step-by')}>
      <span aria-hidden="true">{text('timeline.step-by')}</span>
      {all.map((layer) => {
        const isShown = shown.includes(layer);
        const isLast = isShown && shown.length === 1;
        return (
          <button
            key={layer}
            type="button"
            aria-pressed={isShown}
            title={isLast ? text('timeline.step-by.last') : undefined}
            onClick={() => toggle(layer)}
          >
            <Icon name={isShown ? 'check' : 'plus'} size={12} />
            {layerName(layer)}
          </button>
        );
      })}
    </fieldset>
  );
}

function LayerMenu({ all, shown, toggle }: Layers): ReactNode {
  const text = useText();
  const [at, setAt] = useState<{ readonly x: number; readonly y: number } | null>(null);
  const items = all.map((layer): MenuItem => ({
    id: layer,
    name: layerName(layer),
    checked: shown.includes(layer),
    isCheckbox: true,
    onSelect: () => toggle(layer),
  }));
  return (
    <>
      <button
        type="button"
        className="stepbymenu indetails"
        aria-haspopup="menu"
        aria-expanded={at !== null}
        onClick={({ currentTarget }) => setAt(currentTarget.getBoundingClientRect())}
      >
        <small>{text('timeline.step-by')}</small> <b>{shownName(shown)}</b>
      </button>
      {at ? <Menu title={text('timeline.step-by')} items={items} at={at} close={() => setAt(null)} /> : null}
    </>
  );
}
