import { useEffect, useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { formatCount, formatInstant } from '../../base/i18n/format.ts';
import { useText } from '../../base/i18n/text.ts';
import type { Session } from '../../run/state/types.ts';
import { showsDetails } from '../../run/state/details.ts';
import { stepCountOf } from './step-count.ts';
import { shownName } from './StepBy.tsx';

/** The least interval between updates during playback (ms). Each update lays out the bar again. */
const INTERVAL = 80;

const withTotal = { all: 'timeline.step', layers: 'timeline.step.of-layers', short: 'timeline.step.short' } as const;
/** Hide the total until the run's end is known: it would only show how far the worker has computed. */
const withoutTotal = {
  all: 'timeline.endless',
  layers: 'timeline.endless.of-layers',
  short: 'timeline.endless',
} as const;

/** The playhead's virtual time, and under "Details" its step. It bypasses React, since it changes in every frame. */
export function Clock({ session, goTo }: { readonly session: Session; readonly goTo?: () => void }): ReactNode {
  const text = useText();
  const seconds = useRef<HTMLSpanElement>(null);
  const long = useRef<HTMLSpanElement>(null);
  const short = useRef<HTMLSpanElement>(null);
  const index = useStore(session.store, (state) => state.index);
  const hidden = useStore(session.store, (state) => state.hidden);
  const isDetailed = useStore(session.store, showsDetails);
  useEffect(() => {
    let shown = NaN;
    let written = -Infinity;
    const write = (): void => {
      written = performance.now();
      const { event, time } = session.player.playhead;
      setText(seconds.current, formatInstant(time).replace(' s', ''));
      if (event === shown) return;
      shown = event;
      const { step, last, layers } = stepCountOf(session);
      const places = {
        step: event < 0 ? '–' : formatCount(step),
        last: formatCount(Math.max(0, step, last)),
        layers: layers && shownName(layers),
      };
      const keys = index?.ended ? withTotal : withoutTotal;
      const key = layers === null ? keys.all : keys.layers;
      setText(long.current, event < 0 ? text('timeline.step.start') : text(key, places));
      setText(short.current, text(keys.short, places));
    };
    write();
    // Update together with a frame, so that the page is laid out once for both.
    const stopFrames = session.player.onFrame(() => {
      if (!session.store.getState().playing || performance.now() - written >= INTERVAL) write();
    });
    // No frame follows where the run is paused or waits for the worker.
    const stopStore = session.store.subscribe(({ playing, idle }, before) => {
      if (playing !== before.playing || idle !== before.idle) write();
    });
    return () => {
      stopFrames();
      stopStore();
    };
  }, [session, text, index, hidden, isDetailed]);
  const time = (
    <b>
      <span ref={seconds} />
      <small> s</small>
    </b>
  );
  if (!isDetailed || !goTo) return <div className="clock">{time}</div>;
  return (
    <button
      type="button"
      className="clock"
      title={`${text('timeline.go-to')} (G)`}
      aria-label={text('timeline.go-to')}
      onClick={goTo}
    >
      {time}
      <span ref={long} className="only-desk" />
      <span ref={short} className="only-phone" />
    </button>
  );
}

/** The text node is kept: with a new one the browser would match selectors anew, up to the root. */
function setText(element: HTMLElement | null, text: string): void {
  const written = element?.firstChild;
  if (!written) element?.append(text);
  else if (written.nodeValue !== text) written.nodeValue = text;
}
