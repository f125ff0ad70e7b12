import { select } from 'd3-selection';
import { zoom, ZoomTransform, type D3ZoomEvent } from 'd3-zoom';
import { useEffect, useState, type RefObject } from 'react';
import { enclose, GRID, isNear, type Box, type Point } from '../../../../workers/analysis/diagram/boxes.ts';
import { isWithin } from '../../../base/ui/keys.ts';
import { useHeight, useMeasured } from '../../../base/ui/useMeasured.ts';
import { useWidth } from '../../../base/ui/useWidth.ts';
import { identity, project, unproject, type Transform } from '../../layout/transform.ts';
import { isMousePan } from '../../gestures/press.ts';
import { scaleOf } from '../../../base/ui/scale.ts';

export type Camera = Transform & {
  readonly fit: () => void;
  /** Stops fitting, so that the picture stays still under a dragged card, or under one that is added `at` a point. */
  readonly hold: (at?: Point) => void;
  readonly zoomBy: (factor: number) => void;
};

export const ZOOM_STEP = 1.4;
const SCALE = { min: 0.1, fitted: 1.8, max: 4 };
const MARGIN = 14;

/** The tools take the padding above and below. */
const paddingOf = (box: HTMLElement): number => Number.parseFloat(getComputedStyle(box).paddingTop);

/** `drops` are the points at which cards were put. Several may come before the first card is drawn. */
type View = { readonly transform: Transform; readonly key: string; readonly drops?: readonly Point[] };

/** Whether the view can stay: it shows the new cards beside old ones, or one of them is where the user has put it. */
function showsAdded(
  { transform, drops = [] }: View,
  room: Box,
  before: readonly Box[],
  cards: readonly Box[],
): boolean {
  const added = cards.filter((card) => !before.some(({ x, y }) => x === card.x && y === card.y));
  if (drops.some((at) => added.some((card) => isNear(card, enclose([at]), GRID)))) return true;
  const corners = added.flatMap((card) => [card, { x: card.x + card.width, y: card.y + card.height }]);
  return added.length < cards.length && corners.every((each) => isNear(room, enclose([project(transform, each)]), 1));
}

/**
 * Pan and zoom. The diagram is fitted until the user moves it, or adds or removes a card. It is fitted again when a new
 * card would be out of view, and when `subject` or the sheet's width changes.
 */
export function useCamera(
  sheet: RefObject<HTMLElement | null>,
  bounds: Box,
  cards: readonly Box[],
  subject: string,
): Camera {
  const width = useWidth(sheet);
  const height = useHeight(sheet, 400);
  const padding = useMeasured(sheet, paddingOf, 0);
  const [chosen, choose] = useState<View | null>(null);
  const [drawn, setDrawn] = useState({ cards, bounds });
  const key = `${width} ${subject}`;
  const room = { x: 0, y: padding, width, height: height - 2 * padding };
  const centre = (point: Point, scale: number): Transform => {
    const k = Math.max(SCALE.min, Math.min(SCALE.max, scale));
    return { k, x: width / 2 - k * point.x, y: height / 2 - k * point.y };
  };
  const viewOf = (box: Box): View => {
    const scale = Math.min(SCALE.fitted, (width - 2 * MARGIN) / box.width, room.height / box.height);
    const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    // An empty diagram has no bounds.
    return chosen?.key === key
      ? chosen
      : { key, transform: Number.isFinite(middle.x) ? centre(middle, scale) : identity };
  };
  if (cards !== drawn.cards) setDrawn({ cards, bounds });
  if (cards.length !== drawn.cards.length) {
    const view = viewOf(drawn.bounds);
    choose(showsAdded(view, room, drawn.cards, cards) ? view : null);
  }
  const { k, x, y } = viewOf(bounds).transform;
  useEffect(() => {
    const behaviour = zoom<HTMLElement, unknown>()
      .scaleExtent([SCALE.min, SCALE.max])
      .filter(
        (event: Event) =>
          event.type === 'wheel' ||
          (event instanceof MouseEvent ? isMousePan(sheet.current!, event) : !isWithin(event.target, 'button, input')),
      )
      .on('zoom', ({ transform: to }: D3ZoomEvent<HTMLElement, unknown>) => {
        const scale = scaleOf(sheet.current!);
        choose({ transform: { k: to.k, x: to.x / scale, y: to.y / scale }, key });
      });
    const target = select(sheet.current!).call(behaviour).on('dblclick.zoom', null);
    return () => void target.on('.zoom', null);
  }, [sheet, key]);
  // D3 keeps a transform of its own, in pixels of the window, from which each gesture starts.
  useEffect(() => {
    const scale = scaleOf(sheet.current!);
    select(sheet.current).property('__zoom', new ZoomTransform(k, x * scale, y * scale));
  });
  return {
    k,
    x,
    y,
    fit: () => choose(null),
    hold: (at) => choose((view) => ({ transform: { k, x, y }, key, drops: [view?.drops ?? [], at ?? []].flat() })),
    zoomBy: (factor) =>
      choose({ transform: centre(unproject({ k, x, y }, { x: width / 2, y: height / 2 }), k * factor), key }),
  };
}
