import { useRef, type PointerEvent, type RefObject } from 'react';
import type { Mark } from '../../../workers/service/contract.ts';
import type { Session } from '../../run/state/types.ts';
import { fromX, snapTo, type AxisKind, type Span } from './axis.ts';
import type { PlacedStep } from './KeyStepMarks.tsx';
import { useWheel } from './useWheel.ts';
import { pointIn } from '../../base/ui/scale.ts';

/** Within this distance (px), dragging snaps to a mark. */
const SNAP = 8;

/** A mark on the rail, and the run that it belongs to. */
export type PlacedMark = { readonly mark: Mark; readonly x: number; readonly session: Session };

export type RailView = {
  readonly session: Session;
  readonly kind: AxisKind;
  readonly span: Span;
  readonly width: number;
  readonly marks: readonly PlacedMark[];
  readonly steps: readonly PlacedStep[];
  /** Zooms by a factor (below 1 zooms in) around a position on the rail (px). */
  readonly zoom: (factor: number, x: number) => void;
  /** Pans by a fraction of the visible span. */
  readonly move: (by: number) => void;
};

type Handlers = {
  readonly [handler in 'onPointerDown' | 'onPointerMove' | 'onPointerUp' | 'onPointerCancel']: (
    event: PointerEvent<SVGSVGElement>,
  ) => void;
};

/**
 * Dragging anywhere on the rail moves the playhead, and playback resumes on release, except after a key step.
 * Pinching and the wheel zoom, and scrolling sideways pans.
 */
export function useRailGestures(
  box: RefObject<HTMLElement | null>,
  { session, kind, span, width, marks, steps, zoom, move }: RailView,
): Handlers {
  /** Where each finger is (px). */
  const fingers = useRef(new Map<number, number>());
  const played = useRef(false);
  const { player, store } = session;

  useWheel(box, { zoom, move: (by) => move(by / Math.max(1, width)) });

  const seek = (x: number, snap: boolean): void => {
    const step = snap ? snapTo(steps, x, SNAP) : null;
    const mark = snap ? snapTo(marks, x, SNAP) : null;
    const value = Math.round(fromX(span, width, x));
    if (step) {
      played.current = false;
      store.getState().keySteps?.controls.goTo(step.at, true);
    } else if (mark) mark.session.player.seekEvent(mark.mark.event);
    else if (kind === 'events') player.seekEvent(value);
    else player.seekTime(value);
  };
  const placeOf = (event: PointerEvent<SVGSVGElement>): number => pointIn(event.currentTarget, event.clientX, 0).x;
  const lift = (event: PointerEvent<SVGSVGElement>): void => {
    const last = fingers.current.delete(event.pointerId) && fingers.current.size === 0;
    if (last && played.current) player.play();
  };
  return {
    onPointerDown: (event) => {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      const x = placeOf(event);
      if (fingers.current.size === 0) played.current = store.getState().playing;
      fingers.current.set(event.pointerId, x);
      player.pause();
      if (fingers.current.size === 1) seek(x, !event.shiftKey);
    },
    onPointerMove: (event) => {
      const before = fingers.current.get(event.pointerId);
      if (before === undefined) return;
      const x = placeOf(event);
      fingers.current.set(event.pointerId, x);
      const other = [...fingers.current].find(([pointer]) => pointer !== event.pointerId)?.[1];
      if (other === undefined) seek(x, !event.shiftKey);
      else zoom(Math.max(1, Math.abs(before - other)) / Math.max(1, Math.abs(x - other)), (x + other) / 2);
    },
    onPointerUp: lift,
    onPointerCancel: lift,
  };
}
