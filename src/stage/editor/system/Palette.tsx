import type { DragEvent, ReactNode } from 'react';
import { useText } from '../../../base/i18n/text.ts';
import {
  connected,
  freeName,
  inRegions,
  isTaken,
  partsOf,
  regionsOf,
  regionsOfPart,
  withRegion,
  withValue,
  type Kinds,
} from './document.ts';
import type { Editing } from './editing.ts';
import { kindName } from './names.ts';
import { PartIcon } from './PartIcon.tsx';

const REGION = 'region';
/** The types of what is dragged: a kind from the palette, or a part of the sheet. */
export const DRAGGED_KIND = 'application/x-netsplit-kind';
export const DRAGGED_PART = 'application/x-netsplit-part';

/**
 * Adds a part or a region, and selects it. A part is put into a region, or behind a part.
 * @param target asked when the edits before this one are done
 */
export function add(editing: Editing, kind: string, target: () => string | undefined): void {
  editing.change((document, { kinds }) => {
    const at = target();
    const name = freeName(kind, (each) => isTaken(document, each));
    editing.select([name]);
    if (kind === REGION) return withRegion(document, name);
    const added = withValue(document, ['parts', name], { is: kind });
    if (at === undefined) return added;
    if (regionsOf(document).includes(at)) return inRegions(added, name, [at]);
    if (!partsOf(document).has(at)) return added;
    const regions = regionsOfPart(document, at).slice(0, 1);
    return connected(regions.length > 0 ? inRegions(added, name, regions) : added, at, name, kinds);
  });
}

export function Palette({ editing, kinds }: { readonly editing: Editing; readonly kinds: Kinds }): ReactNode {
  const text = useText();
  return (
    <section className="partpalette" aria-label={text('system.palette')}>
      <h2 className="only-desk">{text('system.parts')}</h2>
      {[...kinds.map(({ name }) => name), REGION].map((kind) => (
        <button
          key={kind}
          type="button"
          draggable
          aria-label={text('system.add', { kind: kindName(kind) })}
          onDragStart={(event: DragEvent) => event.dataTransfer.setData(DRAGGED_KIND, kind)}
          onClick={() => add(editing, kind, () => editing.store.getState().selected.at(-1))}
        >
          <PartIcon kind={kind} />
          {kindName(kind)}
        </button>
      ))}
    </section>
  );
}
