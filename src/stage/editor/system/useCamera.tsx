import { select } from 'd3-selection';
import { zoom, ZoomTransform, type D3ZoomEvent } from 'd3-zoom';
import { useEffect, useState, type RefObject } from 'react';
import type { Box, Point } from '../../../../workers/analysis/diagram/boxes.ts';
import { isWithin } from '../../../base/ui/keys.ts';
import { useMeasured } from '../../../base/ui/useMeasured.ts';
import { useWidth } from '../../../base/ui/useWidth.ts';
import { identity, unproject, type Transform } from '../../layout/transform.ts';
import { isMousePan } from '../../gestures/press.ts';

export type Camera = Transform & {
  readonly fit: () => void;
  /** Stops fitting, so that the picture stays still under a dragged card. */
  readonly hold: () => void;
  readonly zoomBy: (factor: number) => void;
};

export const ZOOM_STEP = 1.4;
const SCALE = { min: 0.1, fitted: 1.8, max: 4 };
const MARGIN = 14;

const heightOf = (box: HTMLElement): number => box.offsetHeight;
/** The tools take the padding above and below. */
const paddingOf = (box: HTMLElement): number => Number.parseFloat(getComputedStyle(box).paddingTop);

/** Pan and zoom. The diagram is fitted until the user moves it, and again when `content` or the sheet's width changes. */
export function useCamera(sheet: RefObject<HTMLElement | null>, bounds: Box, content: string): Camera {
  const [width, height] = [useWidth(sheet), useMeasured(sheet, heightOf, 400)];
  const padding = useMeasured(sheet, paddingOf, 0);
  const [chosen, choose] = useState<{ readonly transform: Transform; readonly key: string } | null>(null);
  const key = `${width} ${content}`;
  const fitting = Math.min((width - 2 * MARGIN) / bounds.width, (height - 2 * padding) / bounds.height);
  const centre = (point: Point, scale: number): Transform => {
    const k = Math.max(SCALE.min, Math.min(SCALE.max, scale));
    return { k, x: width / 2 - k * point.x, y: height / 2 - k * point.y };
  };
  const middle = { x: bounds.x + bounds.width / 2, y: bounds.y + bounds.height / 2 };
  // An empty diagram has no bounds.
  const fitted = Number.isFinite(middle.x) ? centre(middle, Math.min(SCALE.fitted, fitting)) : identity;
  const { k, x, y } = chosen?.key === key ? chosen.transform : fitted;
  useEffect(() => {
    const behaviour = zoom<HTMLElement, unknown>()
      .scaleExtent([SCALE.min, SCALE.max])
      .filter(
        (event: Event) =>
          event.type === 'wheel' ||
          (event instanceof MouseEvent ? isMousePan(sheet.current!, event) : !isWithin(event.target, 'button, input')),
      )
      .on('zoom', ({ transform }: D3ZoomEvent<HTMLElement, unknown>) => choose({ transform, key }));
    const target = select(sheet.current!).call(behaviour).on('dblclick.zoom', null);
    return () => void target.on('.zoom', null);
  }, [sheet, key]);
  // D3 keeps a transform of its own, from which each gesture starts.
  useEffect(() => void select(sheet.current).property('__zoom', new ZoomTransform(k, x, y)), [sheet, k, x, y]);
  return {
    k,
    x,
    y,
    fit: () => choose(null),
    hold: () => choose({ transform: { k, x, y }, key }),
    zoomBy: (factor) =>
      choose({ transform: centre(unproject({ k, x, y }, { x: width / 2, y: height / 2 }), k * factor), key }),
  };
}
