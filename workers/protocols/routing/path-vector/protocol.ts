import type { Loss, Protocol } from '../../../core/model/protocol.ts';
import { emptyTable, tableKeys, tableRemove, tableSet } from '../../../core/util/table.ts';
import { FRAME_CHECK, TCP_HEADERS } from '../../shared/packets/header-sizes.ts';
import { decide, neighbourWith, type Process } from './choosing.ts';
import {
  advertiseAll,
  cease,
  holdExpired,
  isLate,
  keepaliveExpired,
  receiveOpen,
  reset,
  silent,
  withNeighbour,
} from './sessions.ts';
import type { Choice, Config, Message, Neighbour, Offer, State, Timer, Update } from './state.ts';
import { noticesLossAfter, resend } from './transport.ts';

/** Bytes of a message's header; of an Open's body; of a 32-bit prefix; of an error code (4.1 to 4.5). */
const [HEADER, OPEN, PREFIX, ERROR] = [19, 10, 5, 2] as const;
/** Bytes of an Update's two length fields; of origin, path header and next hop; of AIGP (4.3; RFC 7311). */
const [LENGTHS, ATTRIBUTES, AIGP, AS_NUMBER] = [4, 4 + 5 + 7, 14, 2] as const;

function sizeOfOffer({ path, cost }: Offer): number {
  return HEADER + LENGTHS + ATTRIBUTES + (cost === undefined ? 0 : AIGP) + AS_NUMBER * path.length + PREFIX;
}

function sizeOf(message: Message): number {
  if (message.kind === 'Open') return HEADER + OPEN;
  if (message.kind === 'Keepalive') return HEADER;
  if (message.kind === 'Notification') return HEADER + ERROR;
  // Each announcement is a message of its own; all withdrawals share one.
  const taken = message.offers.filter(([, offer]) => offer === null).length;
  const told = message.offers.reduce((sum, [, offer]) => sum + (offer ? sizeOfOffer(offer) : 0), 0);
  return told + (taken > 0 ? HEADER + LENGTHS + PREFIX * taken : 0);
}

function receiveUpdate(self: Process, state: State, neighbour: Neighbour, { number, offers }: Update): State {
  const known = offers.reduce(
    (table, [to, offer]) => (offer ? tableSet(table, to, offer) : tableRemove(table, to)),
    neighbour.offers,
  );
  const next = neighbour.early.find((update) => update.number === number + 1);
  const early = next ? neighbour.early.filter((update) => update.number > next.number) : neighbour.early;
  const sender = neighbourWith(neighbour, { received: number, offers: known, early });
  const after = withNeighbour(state, sender);
  const destinations = offers.map((offer) => offer[0]);
  const changed = decide(self, after, destinations, sender);
  if (changed === after) self.note('path-vector.kept', { node: self.id, from: neighbour.node, offers: offers.length });
  if (!next) return advertiseAll(self, changed);
  return receiveUpdate(
    self,
    changed,
    changed.neighbours.find(({ link }) => link === sender.link)!,
    next,
  );
}

/** A message behind a gap waits. A gap that has outlasted a Keepalive will not be filled, so it ends the session. */
function receiveEarly(self: Process, state: State, sender: Neighbour, message: Message): State {
  const args = { node: self.id, neighbour: sender.node };
  if (message.kind === 'Keepalive' && isLate(self, sender)) {
    self.note('path-vector.gap', args);
    return advertiseAll(self, reset(self, state, sender));
  }
  self.note('path-vector.early', args);
  if (message.kind !== 'Update') return state;
  return withNeighbour(state, neighbourWith(sender, { early: [...sender.early, message] }));
}

function receiveNumbered(
  self: Process,
  state: State,
  sender: Neighbour,
  message: Exclude<Message, { kind: 'Open' }>,
): State {
  if (!sender.open) return state;
  if (message.kind === 'Notification') {
    self.note('path-vector.ceased', { node: self.id, neighbour: sender.node });
    return advertiseAll(self, reset(self, state, sender));
  }
  const neighbour = neighbourWith(sender, { heard: self.monotonic });
  const expected = neighbour.received + (message.kind === 'Update' ? 1 : 0);
  if (message.number > expected) return receiveEarly(self, state, sender, message);
  if (message.kind === 'Update' && message.number === expected) return receiveUpdate(self, state, neighbour, message);
  return withNeighbour(state, neighbour);
}

/** Handles interfaces that were added or removed, gained or lost carrier, or changed their cost. */
function linksChanged(self: Process, state: State): State {
  let after: State = {
    ...state,
    neighbours: self.links.map(
      (face) => state.neighbours.find(({ link }) => link === face.link) ?? { ...silent(face), up: false },
    ),
  };
  const gone = state.neighbours.filter(({ link }) => !self.links.some((face) => face.link === link));
  for (const { offers } of gone) after = decide(self, after, tableKeys(offers));
  for (const { link, up, cost } of self.links) {
    const neighbour = after.neighbours.find((candidate) => candidate.link === link)!;
    const next = { ...neighbour, up, cost };
    if (neighbour.up !== up) {
      self.note(up ? 'path-vector.carrier-back' : 'path-vector.carrier-lost', {
        node: self.id,
        neighbour: neighbour.node,
      });
      after = reset(self, withNeighbour(after, next), next);
    } else if (neighbour.cost !== cost) {
      self.note('path-vector.cost-changed', { node: self.id, neighbour: neighbour.node, was: neighbour.cost, cost });
      after = decide(self, withNeighbour(after, next), tableKeys(neighbour.offers));
    }
  }
  return advertiseAll(self, after);
}

/** Path-vector routing after BGP-4 (RFC 4271): each node is a network of its own, with one router. */
export const pathVector: Protocol<Config, State, Message, Timer, never> = {
  name: 'path-vector',
  behaviour: 3,
  header: TCP_HEADERS - FRAME_CHECK,
  // Silence is checked once an interval, and after one and a half intervals of it the run is not at rest.
  settling: ({ keepaliveInterval }) => 3 * keepaliveInterval,
  size: sizeOf,
  noticesLossAfter,

  start(self, { origins, keepaliveInterval, destination, providers, rankings }) {
    const own: Choice = { path: [self.id], cost: 0, link: null };
    const choices =
      origins.length === 0 || origins.includes(self.id)
        ? tableSet(emptyTable<Choice>(), self.id, own)
        : emptyTable<Choice>();
    const state: State = {
      id: self.id,
      neighbours: self.links.map(silent),
      choices,
      routes: emptyTable(),
      destination,
      providers,
      rankings,
      isReconfigured: false,
    };
    self.installRoutes(state.routes);
    for (const { up, node, link } of state.neighbours) if (up) self.send(node, { kind: 'Open', heard: false }, link);
    self.setTimer('keepalive', keepaliveInterval, true);
    self.note('path-vector.start', { node: self.id, neighbours: state.neighbours.length });
    return state;
  },

  receive(self, state, _from, message, link) {
    const neighbour = state.neighbours.find((candidate) => candidate.link === link);
    if (!neighbour?.up) return state;
    if (message.kind === 'Open') return advertiseAll(self, receiveOpen(self, state, neighbour, message.heard));
    return receiveNumbered(self, state, neighbour, message);
  },

  expire(self, state, timer) {
    if (timer === 'keepalive') return advertiseAll(self, keepaliveExpired(self, state));
    if (timer === 'hold') return advertiseAll(self, holdExpired(self, state));
    const link = timer.slice('advertise:'.length);
    const neighbour = state.neighbours.find((candidate) => candidate.link === link);
    return neighbour ? advertiseAll(self, withNeighbour(state, neighbourWith(neighbour, { heldUntil: null }))) : state;
  },

  told(self, state, layer, data) {
    if (layer === 'connection') return resend(self, state, data as Loss<Message>);
    if (layer !== 'config') return state;
    const every = tableKeys(state.choices);
    // A changed leak changes the exports, so all routes are queued again. Pending withdrawals stay queued.
    const neighbours = state.neighbours.map((neighbour) => ({
      ...neighbour,
      waiting: [...new Set([...neighbour.waiting, ...every])],
    }));
    const { destination, rankings } = self.config;
    return advertiseAll(self, { ...state, neighbours, destination, rankings, isReconfigured: true });
  },
  stop: cease,
  linkChanged: (self, state) => linksChanged(self, state),
};
