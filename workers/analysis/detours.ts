/**
 * Where traffic would go if a link were cut. The protocols themselves decide: the run continues in a separate branch,
 * without its later interventions, until it is at rest, and then the forwarding tables are read.
 */
import type { Detours } from '../core/contract/types.ts';
import { seedKey } from '../core/kernel/draws.ts';
import { linksOfFlow } from '../core/kernel/network.ts';
import { PAUSE_EVENTS, type Pausable, type Tape } from '../core/tape/tape.ts';
import { findNode, type World } from '../core/kernel/world.ts';
import type { DataStream } from '../core/model/presentation/chart.ts';
import type { Intervention } from '../core/model/intervention.ts';
import type { LinkId } from '../core/model/topology.ts';
import { listStreams } from './paths.ts';
import { forkKernel } from './runs/run.ts';

/** A run that has not come to rest after so many events is given up: some policies never settle. */
const EVENTS_MAX = 300_000;

/** The smallest share of the traffic that is reported. */
const PART_MIN = 0.005;

/** The world at quiescence after this action alone. */
function* restOf({ setup }: Tape, world: World, action: Intervention | null): Pausable<World | null> {
  const done = setup.interventions.slice(0, world.intervention);
  const interventions = action
    ? [...done, { id: 'detours', at: { time: world.time, done: world.done, order: done.length }, do: action }]
    : done;
  const kernel = forkKernel({ setup, world }, { interventions, folds: 'none' });
  for (let count = 1; !kernel.settled || kernel.world.intervention < interventions.length; count++) {
    if (!kernel.step() && !kernel.settled) return null;
    if (count > EVENTS_MAX) return null;
    if (count % PAUSE_EVENTS === 0) yield;
  }
  return kernel.world;
}

/** Each link's share of all traffic, and the share that has no route. */
function carried(
  world: World,
  seed: number,
  streams: readonly DataStream[],
): { readonly links: ReadonlyMap<LinkId, number>; readonly stranded: number } {
  const links = new Map<LinkId, number>();
  let stranded = 0;
  for (const { from, to, part } of streams) {
    const way = linksOfFlow(world, seedKey(seed), { source: findNode(world, from), destination: findNode(world, to) });
    if (!way) stranded += part;
    for (const link of way ?? []) links.set(link, (links.get(link) ?? 0) + part);
  }
  return { links, stranded };
}

export function* detoursOf(tape: Tape, event: number, link: LinkId): Pausable<Detours | null> {
  const kernel = yield* tape.kernelAt(event + 1);
  if (!kernel) return null;
  const { world } = kernel;
  const streams = listStreams(kernel);
  tape.leave(world);
  if (streams.length === 0) return null;
  const whole = yield* restOf(tape, world, null);
  const cut = whole && (yield* restOf(tape, world, { kind: 'cut', link }));
  if (!whole || !cut) return null;
  const before = carried(whole, tape.setup.seed, streams);
  const after = carried(cut, tape.setup.seed, streams);
  const gains = [...after.links]
    .map(([id, part]) => ({ link: id, more: part - (before.links.get(id) ?? 0) }))
    .filter(({ more }) => more >= PART_MIN);
  return { gains: gains.toSorted((a, b) => b.more - a.more), stranded: Math.max(0, after.stranded - before.stranded) };
}
