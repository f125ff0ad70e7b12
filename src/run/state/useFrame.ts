import { startTransition, useEffect, useState } from 'react';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { Frame, Session } from './types.ts';

/** The minimum interval between React renders during playback (ms). Only the network view is drawn in every frame. */
const INTERVAL = 100;

/** Above this number of nodes, panels are rendered in a React transition. */
const LARGE = 100;

/**
 * The frame under the playhead, for captions and panels. The frame is updated when the event, the chunk or the watched
 * node's panels change; at most every 100 ms while playing.
 */
export function useFrame(session: Session, interval = INTERVAL): Frame | null {
  const [frame, setFrame] = useState<Frame | null>(() => session.player.frame());
  useEffect(() => {
    let shown: Frame | null = null;
    let shownChunk = session.player.chunk();
    let last = -Infinity;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const show = (): void => {
      timer = undefined;
      last = performance.now();
      shown = session.player.frame();
      shownChunk = session.player.chunk();
      const next = shown;
      // The panels of a large network are costly, so they render in a transition that never blocks the drawing.
      if (next && next.nodes.length > LARGE) startTransition(() => setFrame(next));
      else setFrame(next);
    };
    const changed = (next: Frame): boolean =>
      shown === null ||
      next.playhead.event !== shown.playhead.event ||
      next.topology !== shown.topology ||
      next.panels !== shown.panels ||
      session.player.chunk() !== shownChunk;
    show();
    const stop = session.player.onFrame((next) => {
      if (timer !== undefined || !changed(next)) return;
      const wait = session.store.getState().playing ? last + interval - performance.now() : 0;
      if (wait <= 0) show();
      else timer = setTimeout(show, wait);
    });
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [session, interval]);
  return frame;
}

/** The time under the playhead. Unlike a frame, it is also updated between two events. */
export function usePlayheadTime(session: Session): Nanoseconds {
  const [time, setTime] = useState(session.player.playhead.time);
  useEffect(() => followSlowly(session, () => setTime(session.player.playhead.time)), [session]);
  return time;
}

/**
 * Calls `show` at once and after each move of the playhead; while the run plays, throttled so that text stays readable.
 * @returns a function that unsubscribes
 */
export function followSlowly({ player, store }: Session, show: () => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const showLater = (): void => {
    timer = undefined;
    show();
  };
  show();
  const stop = player.onFrame(() => {
    if (store.getState().playing) timer ??= setTimeout(showLater, INTERVAL);
    else show();
  });
  return () => {
    stop();
    clearTimeout(timer);
  };
}
