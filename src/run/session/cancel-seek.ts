/** Lets the user stop a seek that takes long to compute, and resume it later. Covers side-by-side runs too. */
import type { TapeIndex } from '../../../workers/service/contract.ts';
import type { OpenSession } from './session.ts';
import { currentStop, type Stop } from '../playback/shared-clock.ts';

type Computed = { readonly run: OpenSession; readonly index: TapeIndex; readonly sought: Stop | undefined };

/**
 * Stops the worker's computing, shows the runs as far as they are computed, and keeps the seek targets for resuming.
 */
export async function cancelSeek(runs: readonly OpenSession[]): Promise<void> {
  const [first] = runs;
  if (!first) return;
  first.player.pause();
  first.simulator.stop('run').catch(() => {});
  const computed = await Promise.all(runs.map(computedOf));
  const isFar = computed.some(({ sought, index }) => isBeyond(sought, index));
  // Stopping itself starts a short seek. If the user presses Stop again during that seek, do nothing.
  if (!isFar && first.store.getState().interrupted) return;
  const refuge = fallbackOf(computed, isFar);
  if (!refuge) return;
  const interrupted = { event: Math.max(0, refuge.stop.event ?? 0), resume: () => resume(computed) };
  for (const { store, player, simulator } of runs) {
    player.screen.chunks.giveUp();
    simulator.interrupt(store.getState().info.run).catch(() => {});
    store.setState({ interrupted });
  }
  refuge.run.player.goTo(refuge.stop.branch, refuge.stop.event, refuge.stop.time);
}

function resume(computed: readonly Computed[]): void {
  for (const { run } of computed) run.store.setState({ interrupted: null });
  // One of two side-by-side runs may have been closed since the seek was stopped.
  const open = computed.filter(({ run }) => !run.closed);
  const stops = new Map(open.flatMap(({ run, sought }) => (sought ? [[run.player.screen, sought] as const] : [])));
  if (stops.size > 0) open[0]?.run.player.playback.goTo(stops);
}

async function computedOf(run: OpenSession): Promise<Computed> {
  const { info, branch } = run.store.getState();
  // Ask the worker how far the run is computed: the copy in the store may be out of date.
  const index = await run.simulator.index(info.run, branch);
  return { run, index, sought: run.player.playback.target?.stopOf(run.player.screen) };
}

function isBeyond(sought: Stop | undefined, index: TapeIndex): boolean {
  if (!sought) return false;
  return sought.event === null ? (sought.time ?? 0) > index.time : sought.event >= index.events;
}

/**
 * Where to put the playhead after the user cancels a seek: a position in one run, which a side-by-side run then
 * follows. Null if no run is seeking, or the first frame has not arrived yet.
 */
function fallbackOf(
  computed: readonly Computed[],
  isFar: boolean,
): { readonly run: OpenSession; readonly stop: Stop } | null {
  // With two side-by-side runs, stop where the one that is behind has been simulated to, so that neither run needs more
  // computing.
  const [behind] = computed.toSorted((a, b) => a.index.time - b.index.time);
  if (!behind || computed.every(({ sought }) => !sought)) return null;
  const { run, index } = behind;
  if (isFar) return { run, stop: { branch: index.branch, event: index.events - 1, time: null } };
  // The seek's target is already computed, so stay at the current position, if that is in the same branch.
  return run.player.screen.branch === index.branch ? { run, stop: currentStop(run.player.screen) } : null;
}
