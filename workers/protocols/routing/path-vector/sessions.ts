import { isSameSequence } from '../../../core/util/counts.ts';
import type { Interface } from '../../../core/model/protocol.ts';
import { emptyTable, tableGet, tableKeys, tableRemove, tableSet } from '../../../core/util/table.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { decide, neighbourWith, type Process } from './choosing.ts';
import { exports } from './policy.ts';
import type { Choice, Neighbour, Offer, State } from './state.ts';

export function silent({ link, neighbour, cost, up }: Interface): Neighbour {
  return {
    link,
    node: neighbour,
    cost,
    up,
    open: false,
    openedAt: 0,
    heard: 0,
    sent: 0,
    received: 0,
    early: [],
    offers: emptyTable(),
    told: emptyTable(),
    waiting: [],
    heldUntil: null,
  };
}

export function withNeighbour(state: State, neighbour: Neighbour): State {
  return { ...state, neighbours: state.neighbours.map((old) => (old.link === neighbour.link ? neighbour : old)) };
}

/** Ends a session and drops the neighbour's routes. If the link has carrier, a new session is opened. */
export function reset(self: Process, state: State, neighbour: Neighbour): State {
  self.clearTimer(`advertise:${neighbour.link}`);
  const fresh: Neighbour = {
    ...neighbour,
    open: false,
    heard: self.monotonic,
    received: 0,
    early: [],
    offers: emptyTable(),
    told: emptyTable(),
    waiting: [],
    heldUntil: null,
  };
  if (neighbour.up) self.send(neighbour.node, { kind: 'Open', heard: false }, neighbour.link);
  return decide(self, withNeighbour(state, fresh), tableKeys(neighbour.offers));
}

/** Starts a session's initial advertisement of all routes. */
function begin(self: Process, state: State, neighbour: Neighbour): State {
  return withNeighbour(state, {
    ...neighbour,
    open: true,
    openedAt: self.monotonic,
    sent: 0,
    told: emptyTable(),
    waiting: tableKeys(state.choices),
    heldUntil: null,
  });
}

export function receiveOpen(self: Process, state: State, neighbour: Neighbour, heard: boolean): State {
  const known = tableKeys(neighbour.offers);
  const fresh: Neighbour = { ...neighbour, heard: self.monotonic, received: 0, early: [], offers: emptyTable() };
  if (!heard) self.send(neighbour.node, { kind: 'Open', heard: true }, neighbour.link);
  self.note('path-vector.open', { node: self.id, neighbour: neighbour.node });
  const after = heard && neighbour.open ? withNeighbour(state, fresh) : begin(self, state, fresh);
  return decide(self, after, known);
}

/** Whether the neighbour has already been sent this offer. */
function isKnown(offer: Offer | null, told: Offer | undefined): boolean {
  return offer === null
    ? told === undefined
    : told !== undefined && offer.cost === told.cost && isSameSequence(offer.path, told.path);
}

function offerFor(self: Process, choice: Choice | undefined, neighbour: Neighbour): Offer | null {
  if (!choice || !(exports(self.config, self.id, choice, neighbour) || self.bug('tells-everybody'))) return null;
  const { path, cost } = choice;
  return self.config.aigp ? { path, cost } : { path };
}

/** The announcements and withdrawals that are pending for a neighbour. */
function changedOffers(self: Process, state: State, neighbour: Neighbour): (readonly [string, Offer | null])[] {
  return neighbour.waiting
    .map((to) => [to, offerFor(self, tableGet(state.choices, to), neighbour)] as const)
    .filter(([to, offer]) => !isKnown(offer, tableGet(neighbour.told, to)));
}

function advertise(self: Process, state: State, neighbour: Neighbour): Neighbour {
  if (!neighbour.open || neighbour.waiting.length === 0) return neighbour;
  if (neighbour.heldUntil !== null) {
    self.setTimer(`advertise:${neighbour.link}`, Math.max(0, neighbour.heldUntil - self.monotonic));
    return neighbour;
  }
  const offers = changedOffers(self, state, neighbour);
  if (offers.length === 0) return neighbourWith(neighbour, { waiting: [] });
  const number = neighbour.sent + 1;
  self.send(neighbour.node, { kind: 'Update', number, offers }, neighbour.link);
  const told = offers.reduce(
    (table, [to, offer]) => (offer ? tableSet(table, to, offer) : tableRemove(table, to)),
    neighbour.told,
  );
  // RFC 4271, section 10: from 0.75 to 1 times the interval.
  const interval = self.config.advertisementInterval;
  const wait = interval - self.random(Math.floor(interval / 4 / MILLISECOND) + 1) * MILLISECOND;
  if (wait > 0) self.setTimer(`advertise:${neighbour.link}`, wait, true);
  return neighbourWith(neighbour, {
    sent: number,
    told,
    waiting: [],
    heldUntil: wait > 0 ? self.monotonic + wait : null,
  });
}

/** Sends the pending updates to each neighbour whose advertisement interval allows it. */
export function advertiseAll(self: Process, state: State): State {
  const neighbours = state.neighbours.map((neighbour) => advertise(self, state, neighbour));
  return neighbours.every((neighbour, at) => neighbour === state.neighbours[at]) ? state : { ...state, neighbours };
}

function endSilentSession(self: Process, state: State, { node, link, heard }: Neighbour): State {
  const silence = Math.round((self.monotonic - heard) / SECOND);
  self.note('path-vector.hold-expired', { node: self.id, neighbour: node, silence });
  return reset(
    self,
    state,
    state.neighbours.find((neighbour) => neighbour.link === link)!,
  );
}

const isOverdue = (self: Process, { open, heard }: Neighbour): boolean =>
  open && self.monotonic - heard >= self.config.holdTime;

/** The hold timer is set only if it would expire before the next Keepalive timer, which checks the hold time too. */
function watchSilence(self: Process, state: State): State {
  const { holdTime, keepaliveInterval } = self.config;
  const heard = Math.min(...state.neighbours.flatMap((neighbour) => (neighbour.open ? neighbour.heard : [])));
  const left = heard + holdTime - self.monotonic;
  if (left < keepaliveInterval) self.setTimer('hold', left, true);
  return state;
}

export function holdExpired(self: Process, state: State): State {
  const overdue = state.neighbours.filter((neighbour) => isOverdue(self, neighbour));
  return watchSilence(
    self,
    overdue.reduce((after, neighbour) => endSilentSession(self, after, neighbour), state),
  );
}

/** Sends Keepalives, and ends the sessions whose hold time has expired. */
export function keepaliveExpired(self: Process, state: State): State {
  const { keepaliveInterval } = self.config;
  let after = state;
  let late = false;
  let neighbours = 0;
  for (const neighbour of state.neighbours) {
    if (!neighbour.up) continue;
    if (isOverdue(self, neighbour)) after = endSilentSession(self, after, neighbour);
    else if (neighbour.open) {
      late ||= isLate(self, neighbour);
      neighbours++;
      self.send(neighbour.node, { kind: 'Keepalive', number: neighbour.sent }, neighbour.link, true);
    } else {
      self.send(neighbour.node, { kind: 'Open', heard: false }, neighbour.link, true);
    }
  }
  self.note('path-vector.keepalive', { node: self.id, neighbours });
  self.setTimer('keepalive', keepaliveInterval, !late);
  return watchSilence(self, after);
}

/** Whether a Keepalive is missing. */
export function isLate(self: Process, { heard }: Neighbour): boolean {
  return self.monotonic - heard > 1.5 * self.config.keepaliveInterval;
}

/** A speaker that shuts down ends its sessions, so that no neighbour waits for the hold time (RFC 4486, section 4). */
export function cease(self: Process, state: State): State {
  const open = state.neighbours.filter((neighbour) => neighbour.open);
  for (const { node, link } of open) self.send(node, { kind: 'Notification' }, link);
  self.note('path-vector.cease-sent', { node: self.id, neighbours: open.length });
  self.exit();
  return state;
}
