import { useEffect, useRef, type MouseEvent } from 'react';

/** The delay before a held button repeats, and the interval between repeats (ms). */
const HOLD = 450;
const INTERVAL = 130;

type Handlers = {
  readonly onClick: (event: MouseEvent) => void;
  readonly onPointerDown: () => void;
  readonly onPointerUp: () => void;
  readonly onPointerLeave: () => void;
  readonly onPointerCancel: () => void;
};

/** A button that acts when pressed, and repeats while held. */
export function useRepeat(callback: () => void): Handlers {
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  const repeated = useRef(false);
  const stop = (): void => clearTimeout(timer.current);
  useEffect(() => () => clearTimeout(timer.current), []);
  const again = (): void => {
    repeated.current = true;
    callback();
    timer.current = setTimeout(again, INTERVAL);
  };
  return {
    onClick: () => {
      // The click that ends a long press must not repeat the action.
      if (!repeated.current) callback();
      repeated.current = false;
    },
    onPointerDown: () => {
      repeated.current = false;
      timer.current = setTimeout(again, HOLD);
    },
    onPointerUp: stop,
    onPointerLeave: stop,
    onPointerCancel: stop,
  };
}
