/** Originates and flushes our own LSAs (RFC 2328, sections 12.4 and 13.4). */
import type { NodeId } from '../../../../core/model/topology.ts';
import { checksumFunction } from '../checksum.ts';
import { INITIAL_SEQUENCE, LS_REFRESH_TIME, MAX_AGE, MAX_SEQUENCE, MIN_LS_INTERVAL } from '../constants.ts';
import { floodInstalled, installLsas } from '../database.ts';
import { floodWidth, forgetFlushed } from '../flood.ts';
import { lsaCopy, createLsa, linksMissing, sameLinks, roundedSeconds, sequenceText } from '../lsa.ts';
import { describeLinks, type Process } from '../neighbours.ts';
import { originateOthers, othersAreSaid } from './network-and-summary-lsas.ts';
import { findLsaRecord } from '../records.ts';
import type { Copy, State } from '../state.ts';

/** Schedules a new instance of our LSA after `delay`, or later if MinLSInterval requires it. */
export function scheduleOrigination(self: Process, state: State, delay: number): State {
  // On a shared segment, most changes of a neighbour's state leave our LSAs as they are, so nothing needs to be
  // originated.
  if (state.segments && !state.stale && areOwnLsasCurrent(state)) return state;
  const earliest = state.originatedAt === null ? 0 : state.originatedAt + MIN_LS_INTERVAL - self.monotonic;
  if (delay <= 0 && earliest <= 0) {
    self.clearTimer('originate');
    return originateLsas(self, state);
  }
  if (earliest > delay) self.note('link-state.originate-wait', { node: self.id, wait: roundedSeconds(earliest) });
  self.setTimer('originate', Math.max(delay, earliest));
  return state;
}

/** Whether our LSAs in the database are up to date. */
function areOwnLsasCurrent(state: State): boolean {
  return (
    sameLinks(findLsaRecord(state.database, state.id)?.copy.lsa.links ?? [], describeLinks(state)) &&
    othersAreSaid(state)
  );
}

/** Originates, installs and floods a new instance of each of our LSAs whose content has changed (RFC 2328, 12.4.1). */
export function originateLsas(self: Process, state: State): State {
  return originateOthers(self, originateRouter(self, state));
}

function originateRouter(self: Process, state: State): State {
  const links = describeLinks(state);
  const before = findLsaRecord(state.database, self.id)?.copy;
  if (state.flushed.includes(self.id)) return state;
  if (!state.stale && (before ? sameLinks(before.lsa.links, links) : links.length === 0)) return state;
  if (state.sequence === MAX_SEQUENCE) return flushOwn(self, state, before);
  const sequence = state.sequence === null ? INITIAL_SEQUENCE : state.sequence + 1;
  const lsa = createLsa(self.id, sequence, links, state, checksumFunction(self));
  self.setTimer('refresh', LS_REFRESH_TIME, true);
  const next: State = { ...state, sequence, stale: false, originatedAt: self.monotonic };
  noteOrigination(self, next, before, links.length);
  return floodInstalled(self, installLsas(self, next, [lsaCopy(lsa, 0)]));
}

function noteOrigination(self: Process, state: State, before: Copy | undefined, count: number): void {
  const links = describeLinks(state);
  const sequence = sequenceText(state.sequence!);
  const args = { node: self.id, sequence, links: count, interfaces: floodWidth(state, null) };
  const lost = before ? linksMissing(before.lsa.links, links) : [];
  const gained = linksMissing(links, before ? before.lsa.links : []);
  const moved = links.find((link) =>
    before?.lsa.links.some((old) => old.link === link.link && old.designated !== link.designated),
  );
  const was = before ? sequenceText(before.lsa.sequence) : null;
  if (!before) self.note('link-state.originate', args);
  else if (lost.length > 0) {
    self.note('link-state.originate-lost', { ...args, was, neighbour: lost[0]!.neighbour, lost: lost.length });
  } else if (gained.length > 0) {
    self.note('link-state.originate-gained', { ...args, was, neighbour: gained[0]!.neighbour, gained: gained.length });
  } else if (moved?.designated) {
    self.note('link-state.originate-designated', {
      ...args,
      was,
      network: moved.neighbour,
      designated: moved.designated,
    });
  } else self.note('link-state.originate-again', { ...args, was });
}

/**
 * Flushes our LSA when its sequence numbers are used up: the LSA has to leave all databases before the sequence starts
 * again (RFC 2328, 12.1.6).
 */
function flushOwn(self: Process, state: State, before: Copy | undefined): State {
  if (!before) return originateRouter(self, { ...state, sequence: null });
  self.note('link-state.flush', { node: self.id, sequence: sequenceText(MAX_SEQUENCE) });
  return restartSequence(
    self,
    forgetFlushed(floodInstalled(self, installLsas(self, { ...state, stale: true }, [lsaCopy(before.lsa, MAX_AGE)]))),
  );
}

/** Once our flushed router-LSA has left the database, originates it again with the initial sequence number. */
export function restartSequence(self: Process, state: State): State {
  if (state.sequence !== MAX_SEQUENCE || !state.stale || findLsaRecord(state.database, self.id)) return state;
  return originateLsas(self, { ...state, sequence: null });
}

/**
 * Handles an instance of our own LSA from before a restart: our next instance must have a higher sequence number (RFC
 * 2328, 13.4).
 */
export function supersedeOwnLsa(self: Process, state: State, copy: Copy, from: NodeId): State {
  if (copy.lsa.other) return originateOthers(self, installLsas(self, state, [copy]).state, copy.lsa);
  self.note('link-state.own-newer', { node: self.id, from, sequence: sequenceText(copy.lsa.sequence) });
  return scheduleOrigination(self, { ...state, sequence: copy.lsa.sequence, stale: true }, self.config.originateDelay);
}
