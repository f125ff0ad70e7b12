import type { DragEvent, ReactNode } from 'react';
import type { Point } from '../../../../workers/analysis/diagram/boxes.ts';
import { nameInRegion } from '../../../../workers/core/util/names.ts';
import { useText } from '../../../base/i18n/text.ts';
import {
  arrowBetween,
  connectAsMeant,
  connected,
  freeName,
  inRegions,
  isTaken,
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
/** The drag-and-drop data type of a kind from the palette. */
export const DRAGGED_KIND = 'application/x-netsplit-kind';

/**
 * Adds a part or a region, and selects it. A part is put into a region, or behind a part.
 * @param dropped what the part was dropped on; absent for a click, which means the selection
 */
export function add(
  editing: Editing,
  kind: string,
  dropped?: { readonly on: string | undefined; readonly point?: Point },
): void {
  editing.change((document, form, selection) => {
    const { kinds } = form;
    const at = dropped ? dropped.on : selection.names.at(-1);
    const name = freeName(kind, (each) => isTaken(document, each));
    selection.names = [name];
    if (kind === REGION) return withRegion(document, name);
    const added = withValue(document, ['parts', name], { is: kind });
    const regions = at === undefined ? [] : regionsOf(document).includes(at) ? [at] : regionsOfPart(document, at);
    const placed = regions.length > 0 ? inRegions(added, name, regions.slice(0, 1), form) : added;
    const card = nameInRegion(name, at ?? null);
    if (dropped?.point) editing.pinCards({ [card]: [dropped.point.x - 50, dropped.point.y - 30] });
    if (!dropped) return connectAsMeant(placed, name, at, kinds);
    if (at === undefined) return placed;
    // No arrow can end at clients, so clients that are dropped on a part call that part.
    return arrowBetween(placed, at, name, kinds)
      ? connected(placed, at, name, kinds)
      : connected(placed, name, at, kinds);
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
          onClick={() => add(editing, kind)}
        >
          <PartIcon icon={kinds.find(({ name }) => name === kind)?.icon} />
          {kindName(kind)}
        </button>
      ))}
    </section>
  );
}
