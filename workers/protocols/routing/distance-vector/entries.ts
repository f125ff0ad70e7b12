import type { Self } from '../../../core/model/protocol.ts';
import { emptyTable, tableForEach, tableGet, tableRemove, tableSet } from '../../../core/util/table.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { LinkId, NodeId } from '../../../core/model/topology.ts';
import type { Config, Entry, Message, State, Timer, AdvertisedRoute, Way } from './state.ts';
import { givenTable } from './given.ts';

export type Process = Self<Config, Message, Timer>;

/** A changed route. `was` is null for a new route, and `metric` is infinity for a lost one. */
export type Change = {
  readonly to: NodeId;
  readonly was: number | null;
  readonly metric: number;
  readonly told?: number;
};

export type Changed = { readonly state: State; readonly changes: readonly Change[] };

function goneEntry({ config, monotonic }: Process): Entry {
  return { metric: config.infinity, ways: [], forgottenAt: monotonic + config.garbageCollection };
}

/** Updates an entry from a neighbour's advertisement of the same destination (3.9.2). */
function heardOf(self: Process, entry: Entry | undefined, way: Way, metric: number): Entry | undefined {
  const { infinity, equalPaths, routeTimeout, tables } = self.config;
  const taken: Entry = { metric, ways: [way], forgottenAt: null };
  if (!entry || metric < entry.metric) return metric < infinity ? taken : entry;
  const at = entry.ways.findIndex(({ link }) => link === way.link);
  if (at >= 0) {
    if (metric === entry.metric) return { ...entry, ways: entry.ways.with(at, way) };
    if (self.bug('only-better-believed')) return { ...entry, ways: entry.ways.with(at, way) };
    // The neighbour is a current next hop, so its metric must be accepted although it is worse.
    if (entry.ways.length > 1) return { ...entry, ways: entry.ways.toSpliced(at, 1) };
    return metric < infinity ? taken : goneEntry(self);
  }
  if (metric > entry.metric || metric >= infinity || tables !== null) return entry;
  if (equalPaths) return { ...entry, ways: [...entry.ways, way] };
  // An equal-cost route replaces one that has passed half of its timeout.
  return entry.ways.every(({ heard }) => self.monotonic - heard >= routeTimeout / 2) ? taken : entry;
}

function sameWays(a: readonly Way[], b: readonly Way[]): boolean {
  return a.length === b.length && a.every(({ link }, index) => link === b[index]!.link);
}

/** Replaces entries of the routing table, and updates the forwarding table to match. */
class Revision {
  readonly #before: State;
  #state: State;
  readonly #changes: Change[] = [];

  constructor(state: State) {
    this.#before = state;
    this.#state = state;
  }

  set(to: NodeId, entry: Entry, told?: number): void {
    const before = tableGet(this.#before.entries, to);
    const entries = tableSet(this.#state.entries, to, entry);
    this.#state = { ...this.#state, entries };
    if (before && before.metric === entry.metric && sameWays(before.ways, entry.ways)) return;
    const next = entry.ways.map(({ link, node }) => ({ link, node }));
    const { routes } = this.#state;
    this.#state = {
      ...this.#state,
      routes: next.length === 0 ? tableRemove(routes, to) : tableSet(routes, to, { cost: entry.metric, next }),
    };
    this.#changes.push({
      to,
      was: before && before.ways.length > 0 ? before.metric : null,
      metric: entry.metric,
      ...(told !== undefined && { told }),
    });
  }

  finish(self: Process): Changed {
    const [before, state, changes] = [this.#before, this.#state, this.#changes];
    if (changes.length === 0) return { state, changes };
    self.installRoutes(state.routes);
    const followed = changes.findLast(({ to }) => to === self.config.destination);
    if (followed) self.note('distance-vector.distance', { node: self.id, to: followed.to, metric: followed.metric });
    const added = changes.map(({ to }) => to).filter((to) => !before.untold.includes(to));
    return { state: { ...state, previous: before.routes, untold: [...before.untold, ...added] }, changes };
  }
}

/** Applies a neighbour's update. */
export function learn(
  self: Process,
  state: State,
  from: { readonly link: LinkId; readonly neighbour: NodeId; readonly cost: number },
  told: readonly AdvertisedRoute[],
): Changed {
  const revision = new Revision(state);
  const way: Way = { link: from.link, node: from.neighbour, heard: self.monotonic };
  for (const [to, metric] of told) {
    if (to === self.id) continue;
    const before = tableGet(state.entries, to);
    const entry = heardOf(self, before, way, Math.min(metric + from.cost, self.config.infinity));
    if (entry && entry !== before) revision.set(to, entry, metric);
  }
  return revision.finish(self);
}

/** Loads the table from the setting `tables`. A route to an attached network has no link. */
export function learnGiven(self: Process, state: State): State {
  const revision = new Revision(state);
  for (const { to, metric, via } of givenTable(self.config.tables, self.id)) {
    const link = via === null ? '' : self.links.find(({ neighbour }) => neighbour === via)?.link;
    if (link === undefined || to === self.id) continue;
    const ways = [{ link, node: via ?? self.id, heard: self.monotonic }];
    revision.set(to, metric < self.config.infinity ? { metric, ways, forgottenAt: null } : goneEntry(self));
  }
  return revision.finish(self).state;
}

/** Removes the next hops for which `isLost` holds. */
export function giveUp(self: Process, state: State, isLost: (way: Way) => boolean): Changed {
  const revision = new Revision(state);
  tableForEach(state.entries, (entry, to) => {
    const ways = entry.ways.filter((way) => !isLost(way));
    if (ways.length < entry.ways.length) revision.set(to, ways.length > 0 ? { ...entry, ways } : goneEntry(self));
  });
  return revision.finish(self);
}

/** Deletes the entries whose garbage-collection time is over. */
export function forget(state: State, now: Nanoseconds): State {
  let { entries } = state;
  tableForEach(entries, ({ forgottenAt }, to) => {
    if (forgottenAt !== null && forgottenAt <= now) entries = tableRemove(entries, to);
  });
  return entries === state.entries ? state : { ...state, entries };
}

export const noEntries = emptyTable<Entry>();
