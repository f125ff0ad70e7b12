import { use, useEffect, useMemo, useRef, useState, type KeyboardEvent } from 'react';
import type { Slider } from '../../../workers/core/model/presentation/slider.ts';
import type { Parameter } from '../../../workers/core/model/scenario.ts';
import { CompareContext } from '../../run/session/compare-context.ts';
import { Slide } from '../../run/session/slide.ts';
import type { Session } from '../../run/state/types.ts';
import { samePlace } from './same-place.ts';
import { valuesWith } from './settings.ts';

/** The keys that move a slider. All others stay the page's, such as a clicker's PageDown. */
const OWN_KEYS = /^(Arrow\w+|Home|End)$/;

/** A drag lasts while a pointer or a key is down. `held` is the value under the hand, which the run has yet to reach. */
export function useDrag(session: Session, slider: Slider, parameter: Parameter) {
  const { session: first, pair } = use(CompareContext);
  const run = pair?.runs.find((each) => each === session) ?? first!;
  const slide = useMemo(() => new Slide(run, samePlace), [run]);
  const [held, setHeld] = useState<{ readonly value: number } | null>(null);
  const moved = useRef<typeof held>(null);
  const isDown = useRef(false);
  const release = (): void => {
    const last = moved.current;
    isDown.current = false;
    moved.current = null;
    if (last) void slide.end().finally(() => setHeld((now) => (now === last ? null : now)));
  };
  useEffect(() => () => void (moved.current && slide.end()), [slide]);
  const move = (value: number): void => {
    moved.current = { value };
    setHeld(moved.current);
    void slide.move(valuesWith(run, slider, parameter, value));
    // Assistive technology sets a value without pressing anything.
    if (!isDown.current) release();
  };
  const handlers = {
    onPointerDown: (): void => void (isDown.current = true),
    onKeyDown(press: KeyboardEvent): void {
      if (!OWN_KEYS.test(press.key)) return;
      press.stopPropagation();
      isDown.current = true;
    },
    onPointerUp: release,
    onPointerCancel: release,
    onKeyUp: release,
    onBlur: release,
  };
  return { held: held?.value, move, handlers };
}
