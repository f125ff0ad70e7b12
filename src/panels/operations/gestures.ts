/** Pointer, wheel and keyboard input for the chart of operations. */
import type { KeyboardEvent, PointerEvent, RefObject } from 'react';
import type { Session } from '../../run/state/types.ts';
import { fromX, type Span } from '../timeline/axis.ts';
import { useWheel } from '../timeline/useWheel.ts';

/** Dragging on the chart moves the playhead, the wheel zooms, and scrolling sideways pans. */
export function useGestures(
  session: Session,
  box: RefObject<HTMLElement | null>,
  span: Span,
  width: number,
  zoom: (factor: number, around: number) => void,
  move: (by: number) => void,
) {
  useWheel(box, {
    zoom: (factor, x) => zoom(factor, fromX(span, width, x)),
    move: (by) => move((by / Math.max(1, width)) * (span.end - span.start)),
    // If the rows overflow, the wheel scrolls them.
    scrolls: () => isScrolled(box.current),
  });
  const seek = (event: PointerEvent<HTMLElement>): void =>
    session.player.seekTime(
      Math.round(fromX(span, width, event.clientX - event.currentTarget.getBoundingClientRect().left)),
    );
  return {
    onPointerDown(event: PointerEvent<HTMLElement>): void {
      if (event.button !== 0 || (event.target instanceof Element && event.target.closest('button'))) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      seek(event);
    },
    onPointerMove(event: PointerEvent<HTMLElement>): void {
      if (event.currentTarget.hasPointerCapture(event.pointerId)) seek(event);
    },
  };
}

function isScrolled(element: HTMLElement | null): boolean {
  const scroll = element?.parentElement;
  return scroll ? scroll.scrollHeight > scroll.clientHeight + 1 : false;
}

/** Arrow keys move between the visible operations here, rather than moving the playhead. */
export function walk(press: KeyboardEvent<HTMLElement>): void {
  const by = { ArrowRight: 1, ArrowLeft: -1 }[press.key];
  const row = press.target instanceof HTMLElement ? press.target.closest('.oprow') : null;
  if (!row) return;
  const up = { ArrowDown: 1, ArrowUp: -1 }[press.key];
  if (by === undefined && up === undefined) return;
  press.preventDefault();
  press.stopPropagation();
  const all = [...row.querySelectorAll<HTMLElement>('button')];
  if (by !== undefined) all[all.indexOf(press.target as HTMLElement) + by]?.focus();
  const next = up === 1 ? row.nextElementSibling : row.previousElementSibling;
  if (up !== undefined && next?.classList.contains('oprow')) next.querySelector<HTMLElement>('button')?.focus();
}
