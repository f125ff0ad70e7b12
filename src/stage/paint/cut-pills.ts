/** The labels of cuts, each with a button that restores its links. */
import { select } from 'd3-selection';
import { translate } from '../../base/i18n/text.ts';
import { around, measureText } from '../labels/forms.ts';
import type { LabelForm, Label, LabelPlace } from '../labels/place.ts';
import { distance, type Extent, type Point } from '../layout/geometry.ts';
import { pointsAlong, type SheetCrack } from '../scene/crack.ts';
import type { CutGroup } from '../scene/cuts.ts';
import { endsOf } from '../scene/link-appearance.ts';
import type { LinkMark } from '../scene/scene.ts';
import { ownPart, type Splits } from '../scene/split.ts';
import { SCISSORS } from './overlay.ts';

/** More labels would hide the cuts themselves. */
const PILLS_MAX = 3;
/** The width of a button without its word, and of the scissors without theirs (px). */
const BUTTON = 22;
const ICON = 33;

/** A cut's label. A line leads from it to the cut at `pointsAt`; null if it lies on the crack across its links. */
type Pill = Label & { readonly group: CutGroup; readonly link: LinkMark; readonly pointsAt: Point | null };
type PlacedPill = Pill & LabelPlace;

function formOnCrack(crack: SheetCrack, size: Extent, near: Point): LabelForm {
  return {
    ...size,
    places: () => [near, ...pointsAlong(crack).toSorted((a, b) => distance(a, near) - distance(b, near))],
  };
}

/**
 * The labels of the newest cuts, and of the selected link's. The shortest form is the button alone, and only that may lie on a link.
 * @param gaps where each link is cut
 */
export function pillLabels(
  splits: Splits,
  gaps: ReadonlyMap<LinkMark, Point>,
  selected: string | null,
  isSmall: boolean,
): Pill[] {
  const buttonWidth = BUTTON + measureText(translate('stage.heal'), 12, true);
  const fullWidth = buttonWidth + ICON + measureText(translate('stage.cut'), 12);
  return splits.list.flatMap(({ group, crack, links }, rank): Pill[] => {
    const chosen = links.find(({ spec }) => spec.id === selected);
    const isPartition = crack !== null || (rank === 0 && links.length > 1);
    if (!chosen && ((isSmall && !isPartition) || rank >= PILLS_MAX)) return [];
    const link = chosen ?? links[Math.floor(links.length / 2)];
    const gap = link && gaps.get(link);
    if (!gap) return [];
    const formOf = (width: number): LabelForm => {
      const size = { halfWidth: width / 2, halfHeight: 13 };
      if (crack) return formOnCrack(crack, size, ownPart(splits, rank) ?? crack.line.at(-1) ?? gap);
      return around({ ...gap, halfWidth: 16, halfHeight: 28 }, size, [8, 40, 80, 120]);
    };
    const widths = isSmall || group.time === null ? [buttonWidth] : [fullWidth, buttonWidth];
    const forms = [...widths.map((width) => ({ ...formOf(width), mustClearLines: true })), formOf(buttonWidth)];
    const id = `cut ${group.key} ${link.spec.id}`;
    return [{ id, priority: 'cut', forms, on: group.key, group, link, pointsAt: crack ? null : gap }];
  });
}

export function drawPills(parent: HTMLElement, placed: readonly PlacedPill[], heal: (group: CutGroup) => void): void {
  const joined = select(parent)
    .selectAll<HTMLDivElement, PlacedPill>('div.cutpill')
    .data(placed, ({ group }) => group.key)
    .join((enter) => {
      const pill = enter.append('div').attr('class', 'cutpill');
      const icon = pill
        .append('svg')
        .attr('class', 'i cutword')
        .attr('width', 14)
        .attr('height', 14)
        .attr('viewBox', '0 0 16 16')
        .attr('aria-hidden', 'true');
      icon.append('path').attr('d', SCISSORS);
      pill.append('span').attr('class', 'cutword');
      pill.append('button').attr('type', 'button');
      return pill;
    });
  joined.style(
    'transform',
    ({ box }) => `translate(${(box.x - box.halfWidth).toFixed(1)}px, ${(box.y - box.halfHeight).toFixed(1)}px)`,
  );
  const isShortest = ({ forms, box }: PlacedPill): boolean => forms.every((form) => form.halfWidth >= box.halfWidth);
  joined.select('span').text((pill) => (isShortest(pill) ? '' : translate('stage.cut')));
  joined
    .select('button')
    .text(translate('stage.heal'))
    .attr('aria-label', ({ group, link }) =>
      group.links.length === 1
        ? translate('stage.heal.link', { ends: endsOf(link) })
        : translate('stage.heal.links', { links: group.links.length }),
    )
    .on('click', (_, { group }) => heal(group));
}
