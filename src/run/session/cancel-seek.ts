/** Cancels a long seek of the runs on one clock, and resumes the seek later. */
import type { TapeIndex } from '../../../workers/service/contract.ts';
import type { OpenSession } from './session.ts';
import { currentStop, type Stop } from '../playback/shared-clock.ts';

type Computed = { readonly run: OpenSession; readonly index: TapeIndex; readonly sought: Stop | undefined };

/** Stops computing, shows the runs as far as they have got, and remembers their destinations. */
export async function cancelSeek(runs: readonly OpenSession[]): Promise<void> {
  const [first] = runs;
  if (!first) return;
  first.player.pause();
  first.simulator.stop('run').catch(() => {});
  const computed = await Promise.all(runs.map(computedOf));
  const isFar = computed.some(({ sought, index }) => isBeyond(sought, index));
  // A second Stop, during the short seek that the first Stop began, changes nothing.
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
  // One of two runs may have been closed since.
  const open = computed.filter(({ run }) => !run.closed);
  const stops = new Map(open.flatMap(({ run, sought }) => (sought ? [[run.player.screen, sought] as const] : [])));
  if (stops.size > 0) open[0]?.run.player.playback.goTo(stops);
}

async function computedOf(run: OpenSession): Promise<Computed> {
  const { info, branch } = run.store.getState();
  // The index in the store may be older than the picture.
  const index = await run.simulator.index(info.run, branch);
  return { run, index, sought: run.player.playback.sought(run.player.screen) };
}

function isBeyond(sought: Stop | undefined, index: TapeIndex): boolean {
  if (!sought) return false;
  return sought.event === null ? (sought.time ?? 0) > index.time : sought.event >= index.events;
}

/**
 * The position at which one run stops after a cancelled seek; the other run moves to the same time. Null if no run is
 * seeking, or the first frame has not arrived yet.
 */
function fallbackOf(
  computed: readonly Computed[],
  isFar: boolean,
): { readonly run: OpenSession; readonly stop: Stop } | null {
  // The run with fewer computed events sets the position, so that neither run has to compute more.
  const [behind] = computed.toSorted((a, b) => a.index.time - b.index.time);
  if (!behind || computed.every(({ sought }) => !sought)) return null;
  const { run, index } = behind;
  if (isFar) return { run, stop: { branch: index.branch, event: index.events - 1, time: null } };
  // The seek leads back to events that have already been computed.
  return run.player.screen.branch === index.branch ? { run, stop: currentStop(run.player.screen) } : null;
}
