import type { Interface } from '../../../core/model/protocol.ts';
import { tableForEach } from '../../../core/util/table.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { Process } from './entries.ts';
import { routesIn } from './given.ts';
import type { Request, State, AdvertisedRoute } from './state.ts';

/** Entries in a packet (RFC 2453, section 4). */
const ENTRIES_MAX = 25;

/** The routes advertised to a neighbour. Split horizon hides the metric of routes through that neighbour (3.4.3). */
function toldOver(
  self: Process,
  state: State,
  { link }: Interface,
  only: ReadonlySet<string> | null,
): AdvertisedRoute[] {
  const { infinity, splitHorizon } = self.config;
  const horizon = self.bug('no-split-horizon') ? 'off' : splitHorizon;
  const told: AdvertisedRoute[] = only === null || only.has(self.id) ? [[self.id, 0]] : [];
  tableForEach(state.entries, ({ metric, ways }, to) => {
    if (only !== null && !only.has(to)) return;
    const isBack = horizon !== 'off' && ways.some((way) => way.link === link);
    if (!isBack) told.push([to, metric]);
    else if (horizon === 'poisoned') told.push([to, infinity]);
  });
  return told;
}

/** Sends a neighbour the whole table, or only the changed routes. */
export function tell(
  self: Process,
  state: State,
  face: Interface,
  only: ReadonlySet<string> | null,
  background: boolean,
): void {
  const told = toldOver(self, state, face, only);
  for (let at = 0; at < told.length; at += ENTRIES_MAX) {
    self.send(
      face.neighbour,
      { kind: 'Response', routes: told.slice(at, at + ENTRIES_MAX), triggered: only !== null },
      face.link,
      background,
    );
  }
}

function facesOf(self: Process): readonly Interface[] {
  return self.links.filter(({ up }) => up);
}

/** A random time from `minimum` to `maximum`, in whole milliseconds above the minimum. */
function between(self: Process, minimum: Nanoseconds, maximum: Nanoseconds): Nanoseconds {
  return minimum + self.random(Math.floor(Math.max(0, maximum - minimum) / MILLISECOND) + 1) * MILLISECOND;
}

/** The update that a scenario asks for. */
export function advertise(self: Process, state: State, { to, routes }: Request): State {
  const face = facesOf(self).find(({ neighbour }) => neighbour === to);
  if (!face) return state;
  const told =
    routes === undefined
      ? toldOver(self, state, face, null).filter(([destination]) => destination !== self.id)
      : routesIn(routes).map((route): AdvertisedRoute => [route.to, Math.min(route.metric, self.config.infinity)]);
  self.send(to, { kind: 'Response', routes: told, triggered: false }, face.link);
  self.note('distance-vector.advertised', { node: self.id, to, entries: told.length });
  return state;
}

/** The regular update: all neighbours get the whole table (3.8). */
export function updateExpired(self: Process, state: State): State {
  const { updateInterval, updateJitter } = self.config;
  const faces = facesOf(self);
  for (const face of faces) tell(self, state, face, null, state.untold.length === 0);
  const wait = Math.max(MILLISECOND, between(self, updateInterval - updateJitter, updateInterval + updateJitter));
  self.setTimer('update', wait, true);
  self.note('distance-vector.update', { node: self.id, neighbours: faces.length, entries: state.entries.size + 1 });
  return { ...state, untold: [], updateAt: self.monotonic + wait };
}

/** Sends a triggered update, rate-limited (3.10.1). Without triggered updates, changes wait for the regular one. */
export function announce(self: Process, state: State): State {
  if (state.untold.length === 0) return state;
  const now = self.monotonic;
  if (!self.config.triggeredUpdates) {
    // A change now waits for the regular update, so the run is not at rest.
    self.setTimer('update', Math.max(0, state.updateAt - now));
    return state;
  }
  if (state.heldUntil !== null) {
    self.setTimer('trigger', Math.max(0, state.heldUntil - now));
    return state;
  }
  const only = new Set(state.untold);
  const faces = facesOf(self);
  for (const face of faces) tell(self, state, face, only, false);
  const wait = between(self, self.config.triggeredWaitMin, self.config.triggeredWaitMax);
  self.setTimer('trigger', wait, true);
  self.note('distance-vector.triggered', { node: self.id, neighbours: faces.length, entries: only.size });
  return { ...state, untold: [], heldUntil: now + wait };
}

export function triggerExpired(self: Process, state: State): State {
  return announce(self, { ...state, heldUntil: null });
}
