import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { RunOnPage } from '../../run/state/runs.ts';
import { standsAtOpening } from '../../run/state/opening.ts';
import { chooseWeightiest, isCarried, weigh } from './choose.ts';
import { isStep } from '../../run/frames/hidden.ts';

/** The first thing to try stays for so long while a scenario plays from its opening (ms). */
const STAY = 12_000;
/**
 * It gives way to what weighs so much once it could be read, in so many ms: some 25 words, and a first look at the
 * stage.
 */
const WEIGHTY = 65;
const READ = 8_000;

/**
 * Whether the scenario has just been opened, and nobody has done anything yet. Who pauses to read it keeps it until the
 * next step. It comes back at the very beginning. A recording shows what its maker looked at. Of two runs the first one
 * counts. Who asks for it again keeps it while it plays.
 * @param wrong Something is wrong at the playhead, which is said before anything that nobody has asked for.
 */
export function useOpening(
  [first, second]: readonly RunOnPage[],
  wrong: boolean,
): {
  readonly shown: boolean;
  /** Somebody has asked for it. */
  readonly reading: boolean;
  /** Puts it away, or brings it back. */
  readonly toggle: () => void;
} {
  const session = first!.session;
  const beside = second?.session ?? null;
  const [over, setOver] = useState(session.store.getState().skipsOpening ?? false);
  const reading = useStore(session.store, (state) => state.reading ?? false);
  useEffect(() => {
    const sessions = beside ? [session, beside] : [session];
    const branches = sessions.map(({ store }) => store.getState().branch);
    const opened = performance.now();
    let last = session.player.playhead.event;
    let paused: number | null = null;
    let weighty = false;
    let wasBeforeFirst = false;
    const end = (): void => {
      setOver(true);
      if (session.store.getState().reading) session.store.setState({ reading: false });
    };
    const passed = (event: number): boolean => {
      const chunk = session.player.chunk();
      const state = session.store.getState();
      const weightiest =
        chunk && event > last
          ? chooseWeightiest(chunk, last + 1, event, isCarried(state.info.scenario), (each) =>
              isStep(chunk, each, state),
            )
          : null;
      last = event;
      return weightiest !== null && weigh(weightiest) >= WEIGHTY;
    };
    const update = (): void => {
      const { event } = session.player.playhead;
      if (event === -1) setOver(false);
      weighty = passed(event) || weighty;
      if (!session.store.getState().playing) {
        const here = sessions.reduce((sum, { player }) => sum + player.playhead.event, 0);
        const arrives = wasBeforeFirst && standsAtOpening(session);
        if (paused !== null && here !== paused && event !== -1 && !arrives) end();
        wasBeforeFirst = sessions.some(({ player }) => player.playhead.event === -1);
        paused = here;
        return;
      }
      paused = null;
      const since = performance.now() - opened;
      // The first screen keeps its story until somebody acts.
      if (session.store.getState().calm) return;
      if (since > STAY || (since > READ && weighty)) setOver(true);
    };
    const stops = sessions.flatMap(({ player, store }, at) => [
      player.onFrame(update),
      store.subscribe(({ branch, playing }, before) => {
        // Pausing draws no frame, and the place must be known before the first jump from it.
        if (before.playing && !playing) update();
        if (branch === branches[at]) return;
        // Who asks for it afterwards reads it in this branch as well.
        branches[at] = branch;
        end();
      }),
    ]);
    // A paused run may have had its only frame before the caption came.
    if (sessions.every(({ player }) => player.frame())) update();
    return () => {
      for (const stop of stops) stop();
    };
  }, [session, beside]);
  const shown = reading || (!wrong && !over && session.store.getState().info.recorded === undefined);
  const toggle = (): void => {
    setOver(true);
    session.store.setState({ reading: !shown });
  };
  return { shown, reading, toggle };
}
