import { useEffect, useRef, useState, type KeyboardEvent, type PointerEvent, type ReactNode } from 'react';
import { useText } from '../../base/i18n/text.ts';
import { setPreference, usePreference } from '../../base/preferences/preferences.ts';

/** Heights (px). */
const HEIGHT_MIN = 160;
const STEP = 40;

/** Sets the drawer's height, by dragging or with ↑ and ↓. A double click brings the usual height back. */
export function ResizeHandle(): ReactNode {
  const text = useText();
  const handle = useRef<HTMLDivElement>(null);
  const preferred = usePreference('drawerHeight');
  const [size, setSize] = useState({ now: HEIGHT_MIN, max: HEIGHT_MIN });
  useEffect(() => {
    const drawer = handle.current!.parentElement!;
    const observer = new ResizeObserver(() =>
      setSize({ now: drawer.offsetHeight, max: drawer.parentElement?.offsetHeight ?? HEIGHT_MIN }),
    );
    observer.observe(drawer);
    return () => observer.disconnect();
  }, []);
  const resize = (height: number): void =>
    setPreference('drawerHeight', Math.round(Math.max(HEIGHT_MIN, Math.min(size.max, height))));
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
    event.preventDefault();
    event.stopPropagation();
    resize((preferred ?? size.now) + (event.key === 'ArrowUp' ? STEP : -STEP));
  };
  const onPointerMove = ({ currentTarget, pointerId, clientY }: PointerEvent<HTMLElement>): void => {
    if (!currentTarget.hasPointerCapture(pointerId)) return;
    resize(currentTarget.parentElement!.getBoundingClientRect().bottom - clientY + currentTarget.offsetHeight / 2);
  };
  return (
    <div
      ref={handle}
      className="resizehandle"
      // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- a range input has a track, and this handle moves itself
      role="slider"
      tabIndex={0}
      aria-label={text('drawer.height')}
      aria-orientation="vertical"
      aria-valuemin={HEIGHT_MIN}
      aria-valuemax={size.max}
      aria-valuenow={size.now}
      onKeyDown={onKeyDown}
      onPointerDown={({ currentTarget, pointerId }) => currentTarget.setPointerCapture(pointerId)}
      onPointerMove={onPointerMove}
      onDoubleClick={() => setPreference('drawerHeight', null)}
    />
  );
}
