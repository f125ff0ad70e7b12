import type { Protocol } from '../../../core/model/protocol.ts';
import { emptyTable } from '../../../core/util/table.ts';
import { UDP_HEADERS } from '../../shared/packets/header-sizes.ts';
import { ageExpired, watch } from './ageing.ts';
import { giveUp, learn, learnGiven, noEntries, type Changed, type Process } from './entries.ts';
import { advertise, announce, tell, triggerExpired, updateExpired } from './updates.ts';
import type { Config, Message, Request, State, Timer } from './state.ts';

/** The bytes of the header (command, version and zeros), and of one entry (RFC 2453, section 4). */
const [HEADER, ENTRY] = [4, 20];

/** Notes the most important route change: to the followed destination, else a lost, longer, new or shorter route. */
function noteChange(self: Process, { changes }: Changed, entries: number, from: string, cost: number): void {
  const { infinity, destination } = self.config;
  const formOf = ({ was, metric }: Changed['changes'][number]) =>
    metric >= infinity ? 'lost' : was === null ? 'first' : metric > was ? 'longer' : metric < was ? 'shorter' : 'other';
  const order = ['lost', 'longer', 'first', 'shorter', 'other'];
  const rank = (change: Changed['changes'][number]): number =>
    change.to === destination ? -1 : order.indexOf(formOf(change));
  const [first] = changes.toSorted((a, b) => rank(a) - rank(b));
  if (!first) return self.note('distance-vector.same', { node: self.id, from, entries });
  const { to, was, metric, told = 0 } = first;
  self.note(`distance-vector.${formOf(first)}`, {
    node: self.id,
    from,
    to,
    was,
    metric,
    told,
    cost,
    infinity,
    changed: changes.length,
  });
}

/** Advertises the changes, and sets the route timeout timer. With given tables, a router does neither. */
function followUp(self: Process, state: State): State {
  return self.config.tables === null ? watch(self, announce(self, state)) : state;
}

/** Handles interfaces that were added or removed, or gained or lost carrier. A new cost applies at the next update. */
function linksChanged(self: Process, state: State): State {
  const carried = self.links.filter(({ up }) => up).map(({ link }) => link);
  const lost = state.carried.filter((link) => !carried.includes(link));
  let after: State = { ...state, carried };
  if (lost.length > 0) {
    const changed = giveUp(self, after, ({ link }) => lost.includes(link));
    after = changed.state;
    self.note('distance-vector.carrier-lost', { node: self.id, link: lost[0]!, changed: changed.changes.length });
  }
  for (const face of self.links) {
    if (!face.up || state.carried.includes(face.link) || self.config.tables !== null) continue;
    self.send(face.neighbour, { kind: 'Request' }, face.link);
    self.note('distance-vector.carrier-back', { node: self.id, neighbour: face.neighbour });
  }
  if (lost.length === 0 && carried.length === state.carried.length) {
    self.note('distance-vector.cost-changed', { node: self.id });
  }
  return followUp(self, after);
}

/**
 * Distance-vector routing after RIP version 2 (RFC 2453), between routers instead of subnets: a router's distance to
 * itself is 0, and each link adds its cost.
 */
export const distanceVector: Protocol<Config, State, Message, Timer, Request> = {
  name: 'distance-vector',
  behaviour: 1,
  header: UDP_HEADERS,
  // A silent neighbour is noticed after one and a half intervals; from then on the run is not at rest.
  settling: ({ updateInterval, updateJitter }) => 2 * (updateInterval + updateJitter),
  size: (message) => HEADER + ENTRY * (message.kind === 'Request' ? 1 : message.routes.length),

  start(self, { destination, tables }) {
    const routes = emptyTable<never>();
    self.installRoutes(routes);
    const carried = self.links.filter(({ up }) => up);
    const state: State = {
      id: self.id,
      entries: noEntries,
      untold: [self.id],
      updateAt: self.monotonic,
      heldUntil: null,
      agesAt: null,
      carried: carried.map(({ link }) => link),
      routes,
      previous: routes,
      destination,
    };
    if (tables !== null) return learnGiven(self, { ...state, destination: '' });
    for (const { neighbour, link } of carried) self.send(neighbour, { kind: 'Request' }, link);
    return updateExpired(self, state);
  },

  receive(self, state, from, message, link) {
    const face = self.links.find((candidate) => candidate.link === link);
    if (!face) return state;
    if (message.kind === 'Request') {
      tell(self, state, face, null, false);
      self.note('distance-vector.asked', { node: self.id, from, entries: state.entries.size + 1 });
      return state;
    }
    const changed = learn(self, state, face, message.routes);
    noteChange(self, changed, message.routes.length, from, face.cost);
    return followUp(self, changed.state);
  },

  expire(self, state, timer) {
    switch (timer) {
      case 'update':
        return updateExpired(self, state);
      case 'trigger':
        return triggerExpired(self, state);
      case 'age':
        return ageExpired(self, state);
    }
  },

  request: advertise,
  told: (self, state, layer) => (layer === 'config' ? { ...state, destination: self.config.destination } : state),
  linkChanged: (self, state) => linksChanged(self, state),
};
