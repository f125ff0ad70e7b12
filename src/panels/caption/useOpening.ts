import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { RunOnPage } from '../../run/state/runs.ts';
import { standsAtOpening } from '../../run/state/opening.ts';

/**
 * Whether the caption shows the scenario's description: until the first step of a run that opens paused, and while a
 * run without interventions plays. A recording opens on its author's view. Of two runs, the first decides.
 * @param wrong a violation at the playhead, which hides the description unless the user has asked for it
 */
export function useOpening(
  [first, second]: readonly RunOnPage[],
  wrong: boolean,
): {
  readonly shown: boolean;
  /** Whether the user has opened the description. */
  readonly reading: boolean;
  /** Hides or shows the description. */
  readonly toggle: () => void;
} {
  const session = first!.session;
  const beside = second?.session ?? null;
  const [over, setOver] = useState(session.store.getState().skipsOpening ?? false);
  const reading = useStore(session.store, (state) => state.reading ?? false);
  const playing = useStore(session.store, (state) => state.playing);
  const isUntouched = useStore(session.store, (state) => state.branch === 0);
  useEffect(() => {
    const sessions = beside ? [session, beside] : [session];
    let paused: number | null = null;
    let wasBeforeFirst = false;
    const { runs, opening } = session.store.getState().info.scenario;
    // A run that opens at its first event may be drawn before it. Getting there is no step of the user's.
    let awaitsFirst = opening.time === 0 && !(runs && opening.paused);
    const end = (): void => {
      setOver(true);
      if (session.store.getState().reading) session.store.setState({ reading: false });
    };
    const update = (): void => {
      const { event } = session.player.playhead;
      const here = sessions.reduce((sum, { player }) => sum + player.playhead.event, 0);
      const arrives = wasBeforeFirst && (standsAtOpening(session) || (awaitsFirst && event === 0));
      awaitsFirst &&= event === -1;
      const isPlaying = session.store.getState().playing;
      if (event === -1 || isPlaying) setOver(event !== -1);
      else if (paused !== null && here !== paused && !arrives) end();
      wasBeforeFirst = sessions.some(({ player }) => player.playhead.event === -1);
      paused = isPlaying ? null : here;
    };
    const stops = sessions.flatMap(({ player, store }) => [
      player.onFrame(update),
      store.subscribe(({ branch, playing: plays }, before) => {
        // Pausing draws no frame, but the position must be recorded before the next seek.
        if (before.playing && !plays) update();
        if (branch !== before.branch) end();
      }),
    ]);
    // A paused run may have drawn its only frame before the caption mounted.
    if (sessions.every(({ player }) => player.frame())) update();
    return () => {
      for (const stop of stops) stop();
    };
  }, [session, beside]);
  const isDue = playing ? isUntouched : !over && session.store.getState().info.recorded === undefined;
  const shown = reading || (!wrong && isDue);
  const toggle = (): void => {
    setOver(true);
    session.store.setState({ reading: !reading && (playing || !shown) });
  };
  return { shown, reading, toggle };
}
