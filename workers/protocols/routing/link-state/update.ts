import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { checksumFunction } from './checksum.ts';
import { MAX_AGE, MAX_SEQUENCE, MIN_LS_ARRIVAL, TRANSMIT_DELAY } from './constants.ts';
import { floodInstalled, installLsas, originsOf } from './database.ts';
import { acknowledgeLater, floodWidth, forgetFlushed, updateListTimers } from './flood.ts';
import { restartExchange } from './adjacency/exchange.ts';
import { continueLoading } from './adjacency/loading.ts';
import {
  advertiserOf,
  compareCopies,
  lsaHeader,
  isSound,
  linksMissing,
  olderBy,
  sequenceText,
  subjectOf,
} from './lsa.ts';
import { whichToAcknowledge } from './adjacency/multicast.ts';
import { isSynchronizing, sendToNeighbour, withNeighbour, type Process } from './neighbours.ts';
import { heldAt, findLsaRecord, wholeSeconds } from './records.ts';
import { isRequested, withoutAnswered } from './adjacency/requests.ts';
import { supersedeOwnLsa, restartSequence } from './origination/router-lsa.ts';
import { withoutListed } from './retransmission.ts';
import type { Copy, Lsa, Neighbour, OtherType, State } from './state.ts';

/** What is to be done with a received LSA (RFC 2328 section 13, steps 1 to 8). */
type Verdict =
  /** The LSA's checksum is wrong, so the LSA is dropped (RFC 2328, 13 (1)). */
  | 'damaged'
  /**
   * The LSA's type is not simulated, such as AS-external, so the LSA is dropped as in a stub area (RFC 2328, 13 (2) and
   * (3)).
   */
  | 'unknown-type'
  | 'newer'
  /**
   * The LSA is newer, but arrived within MinLSArrival of the last instance. It is dropped without an acknowledgement,
   * so that the neighbour sends it again (RFC 2328, 13 (5)(a)).
   */
  | 'early'
  /** Our own LSA from before a restart (RFC 2328, 13 (5)(f)). */
  | 'own'
  /**
   * The received LSA is the same instance that we have sent to this neighbour, so it counts as an implied
   * acknowledgement (RFC 2328, 13 (7)(a)).
   */
  | 'implied'
  /**
   * The received LSA is the same instance that we have queued for this neighbour but not sent yet. We drop it from the
   * queue, and acknowledge the neighbour's copy.
   */
  | 'crossed'
  | 'same'
  | 'older'
  /**
   * The LSA is older than our copy, which has the maximum sequence number and is being flushed, so the LSA is dropped
   * (RFC 2328, 13 (8)).
   */
  | 'exhausted'
  /** A MaxAge instance of an LSA that we do not have (RFC 2328, 13 (4)). */
  | 'unknown-flushed';

const KNOWN_TYPES: ReadonlySet<OtherType> = new Set<OtherType>(['network', 'summary']);

/**
 * For each acknowledgement policy, the kinds of received LSA that get a delayed acknowledgement (RFC 2328, 13.5, table
 * 19).
 */
const acknowledged: { readonly [which in ReturnType<typeof whichToAcknowledge>]: readonly Verdict[] } = {
  newer: ['newer', 'own', 'crossed'],
  all: ['newer', 'own', 'crossed', 'implied'],
  none: [],
};

/**
 * The acceptable outcomes for an LSA that we have requested. Any other outcome is a BadLSReq, which restarts the
 * database exchange.
 */
const REQUESTED: ReadonlySet<Verdict> = new Set<Verdict>(['newer', 'early', 'own', 'damaged', 'unknown-type']);

function judge(self: Process, state: State, copy: Copy): Verdict {
  if (self.bug('flood-without-sequence')) return 'newer';
  const { lsa, age } = copy;
  if (!isSound(lsa, checksumFunction(self))) return 'damaged';
  if (lsa.other && !KNOWN_TYPES.has(lsa.other.type)) return 'unknown-type';
  const record = findLsaRecord(state.database, lsa.origin);
  if (!record) {
    if (age === MAX_AGE && !state.neighbours.some(isSynchronizing)) return 'unknown-flushed';
    return advertiserOf(lsa) === self.id ? 'own' : 'newer';
  }
  const held = {
    lsa: record.copy.lsa,
    age: Math.min(MAX_AGE, record.copy.age + wholeSeconds(self.monotonic - record.learnt)),
  };
  const order = compareCopies(copy, held);
  if (order === 0) return 'same';
  if (order > 0) {
    if (advertiserOf(lsa) === self.id) return 'own';
    return self.monotonic - record.learnt < MIN_LS_ARRIVAL &&
      !state.fetched.origins.includes(lsa.origin) &&
      !self.bug('no-min-ls-arrival')
      ? 'early'
      : 'newer';
  }
  return held.lsa.sequence === MAX_SEQUENCE && record.copy.age === MAX_AGE ? 'exhausted' : 'older';
}

/**
 * Removes from the neighbour's retransmission and pacing lists the LSAs that the neighbour has just sent us itself.
 * @param verdicts updated in place to 'implied' or 'crossed' for those LSAs
 */
function crossOff(neighbour: Neighbour, copies: readonly Copy[], verdicts: Verdict[]): Neighbour {
  const places = new Map<NodeId, number>();
  for (const [index, verdict] of verdicts.entries()) {
    if (verdict === 'same') places.set(copies[index]!.lsa.origin, index);
  }
  if (places.size === 0) return neighbour;
  return withoutListed(neighbour, ({ lsa }, list) => {
    const index = places.size > 0 ? places.get(lsa.origin) : undefined;
    if (index === undefined) return false;
    places.delete(lsa.origin);
    verdicts[index] = list === 'sent' ? 'implied' : 'crossed';
    return true;
  });
}

/**
 * Handles an LS Update (RFC 2328, section 13): newer LSAs are installed, flooded onwards in one packet per interface,
 * and acknowledged.
 */
export function receiveUpdate(self: Process, state: State, neighbour: Neighbour, copies: readonly Copy[]): State {
  const verdicts = copies.map((copy) => judge(self, state, copy));
  // A requested LSA must be newer than our copy; anything else is a BadLSReq (RFC 2328, 13 (6)).
  if (copies.some(({ lsa }, index) => isRequested(neighbour, lsa.origin) && !REQUESTED.has(verdicts[index]!))) {
    return restartExchange(self, state, neighbour);
  }
  const crossed = crossOff(neighbour, copies, verdicts);
  const found = new Set(verdicts);
  const those = (...wanted: readonly Verdict[]): readonly Copy[] => {
    if (!wanted.some((verdict) => found.has(verdict))) return [];
    // Usually all LSAs of an update have the same verdict; the update's array is then reused instead of filtered.
    return found.size === 1 ? copies : copies.filter((_copy, index) => wanted.includes(verdicts[index]!)).slice();
  };
  const newer = those('newer');
  const before = newer[0] && findLsaRecord(state.database, newer[0].lsa.origin)?.copy.lsa;
  noteUpdate(self, state, neighbour, copies, verdicts, newer, before ?? null);

  const installed = installLsas(self, state, newer);
  // If the neighbour has sent a newer instance of an LSA, we stop waiting for its acknowledgement of the older
  // instance.
  const replaced = originsOf(installed.replaced);
  const answered = withoutAnswered(crossed, those('own')).neighbour;
  const left = replaced.size === 0 ? answered : withoutListed(answered, ({ lsa }) => replaced.has(lsa.origin));
  let after = withNeighbour(
    installed.state,
    acknowledgeLater(
      self,
      updateListTimers(self, neighbour, left),
      those(...acknowledged[whichToAcknowledge(state, neighbour)]),
    ),
  );
  if (neighbour.exchange) after = { ...after, fetched: fetchedAfter(self, state, neighbour, newer) };
  if (newer[0]) {
    after = {
      ...after,
      last: {
        from: neighbour.node,
        lsa: newer[0].lsa,
        before: before ?? null,
        replaced: installed.replaced,
        stood: shortestStand(self, state, installed.replaced),
      },
    };
  }
  after = floodInstalled(self, { ...installed, state: after }, neighbour.link);

  const direct = those('same', 'unknown-flushed').map(lsaHeader);
  if (direct.length > 0) sendToNeighbour(self, neighbour, { kind: 'LinkStateAck', headers: direct });
  const back = those('older').map(({ lsa }) =>
    olderBy(heldAt(state.database, lsa.origin, self.monotonic)!, TRANSMIT_DELAY),
  );
  if (back.length > 0) sendToNeighbour(self, neighbour, { kind: 'LinkStateUpdate', lsas: back });
  for (const copy of those('own')) after = supersedeOwnLsa(self, after, copy, neighbour.node);
  return restartSequence(self, forgetFlushed(continueLoading(self, after)));
}

/**
 * The shortest time that any of the replaced LSAs had been in the database, counting only those that came by flooding;
 * null if there are none.
 */
function shortestStand(self: Process, { database, fetched }: State, replaced: readonly Lsa[]): Nanoseconds | null {
  const flooded = replaced.filter(({ origin }) => !fetched.origins.includes(origin));
  return flooded.length === 0
    ? null
    : self.monotonic -
        flooded.reduce((latest, { origin }) => Math.max(latest, findLsaRecord(database, origin)!.learnt), 0);
}

/**
 * Updates the record of which LSAs arrived because we requested them. A newer instance may replace such an LSA at once,
 * since the MinLSArrival rate limit applies only to flooded LSAs.
 */
function fetchedAfter(
  self: Process,
  { fetched }: State,
  neighbour: Neighbour,
  newer: readonly Copy[],
): State['fetched'] {
  if (newer.length === 0) return fetched;
  const kept =
    self.monotonic - fetched.at < MIN_LS_ARRIVAL
      ? fetched.origins.filter((origin) => !newer.some(({ lsa }) => lsa.origin === origin))
      : [];
  const requested = newer.filter(({ lsa }) => isRequested(neighbour, lsa.origin)).map(({ lsa }) => lsa.origin);
  if (requested.length === 0) {
    return kept.length === fetched.origins.length ? fetched : { at: fetched.at, origins: kept };
  }
  return { at: self.monotonic, origins: [...kept, ...requested] };
}

/** Writes one note for an LS Update, about the first of its LSAs that had an effect. */
function noteUpdate(
  self: Process,
  state: State,
  neighbour: Neighbour,
  copies: readonly Copy[],
  verdicts: readonly Verdict[],
  newer: readonly Copy[],
  before: Lsa | null,
): void {
  const args = { node: self.id, from: neighbour.node };
  const first = newer[0]?.lsa;
  if (first) return noteLearnt(self, state, neighbour, newer, first, before);
  const index = verdicts.findIndex((verdict) => verdict === 'early' || verdict === 'older' || verdict === 'damaged');
  const lsa = copies[Math.max(0, index)]!.lsa;
  const mine = findLsaRecord(state.database, lsa.origin)?.copy.lsa.sequence ?? lsa.sequence;
  const numbers = {
    ...args,
    origin: subjectOf(lsa),
    sequence: sequenceText(lsa.sequence),
    mine: sequenceText(mine),
    count: copies.length,
  };
  if (verdicts[index] === 'damaged') self.note('link-state.damaged', numbers);
  else if (verdicts[index] === 'early') self.note('link-state.early', numbers);
  else if (verdicts[index] === 'older') self.note('link-state.older', numbers);
  else if (verdicts.includes('implied') || verdicts.includes('crossed')) self.note('link-state.implied-ack', numbers);
  else if (verdicts.includes('same')) self.note('link-state.duplicate', numbers);
}

function noteLearnt(
  self: Process,
  state: State,
  neighbour: Neighbour,
  newer: readonly Copy[],
  first: Lsa,
  before: Lsa | null,
): void {
  const args = {
    node: self.id,
    from: neighbour.node,
    origin: subjectOf(first),
    sequence: sequenceText(first.sequence),
    links: first.links.length,
    interfaces: floodWidth(state, neighbour.link),
    count: newer.length,
  };
  // Of two equal sequence numbers, as after a restart, the higher checksum is newer. Anything else needs a bug switch.
  if (before && newer[0]!.age < MAX_AGE && first.sequence <= before.sequence) {
    if (first.sequence === before.sequence && first.checksum > before.checksum) {
      return self.note('link-state.learn-checksum', args);
    }
    return self.note('link-state.learn-old', { ...args, was: sequenceText(before.sequence) });
  }
  if (newer.length > 1) return self.note('link-state.learn-many', { ...args, known: state.database.size });
  if (first.other && newer[0]!.age < MAX_AGE) {
    const more = { ...args, by: first.other.by };
    return first.other.type === 'network'
      ? self.note('link-state.learn-network', more)
      : self.note('link-state.learn-summary', { ...more, cost: first.links[0]!.cost });
  }
  if (!before) return self.note('link-state.learn-first', { ...args, known: state.database.size + 1 });
  const numbers = { ...args, was: sequenceText(before.sequence) };
  if (newer[0]!.age === MAX_AGE) return self.note('link-state.learn-flushed', numbers);
  const lost = linksMissing(before.links, first.links)[0];
  const gained = linksMissing(first.links, before.links)[0];
  const moved = first.links.find((link) =>
    before.links.some((old) => old.link === link.link && old.designated !== link.designated),
  );
  const dearer = first.links.find((link) =>
    before.links.some((old) => old.link === link.link && old.cost !== link.cost),
  );
  if (lost) self.note('link-state.learn-lost', { ...numbers, to: lost.neighbour, cost: lost.cost });
  else if (gained) self.note('link-state.learn-gained', { ...numbers, to: gained.neighbour, cost: gained.cost });
  else if (moved?.designated) {
    self.note('link-state.learn-designated', { ...numbers, to: moved.neighbour, designated: moved.designated });
  } else if (dearer) self.note('link-state.learn-cost', { ...numbers, to: dearer.neighbour, cost: dearer.cost });
  else self.note('link-state.learn-refresh', numbers);
}
