import { extended } from '../../../core/util/json.ts';
import { getOrInsert } from '../../../core/util/map.ts';
import { joinNames } from '../../../core/util/names.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { MAX_AGE, MAX_AGE_DIFF } from './constants.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Copy, Header, LinkDescription, Lsa, Message } from './state.ts';

/**
 * Which of two instances of one LSA is newer (RFC 2328, 13.1): by sequence number, then checksum, then MaxAge, then an
 * age that differs by more than 15 minutes.
 * @returns positive if `a` is newer, negative if `b` is newer, 0 if they are the same instance
 */
export function compareInstances(a: Header, b: Header): number {
  if (a.sequence !== b.sequence) return a.sequence - b.sequence;
  if (a.checksum !== b.checksum) return a.checksum - b.checksum;
  if ((a.age === MAX_AGE) !== (b.age === MAX_AGE)) return a.age === MAX_AGE ? 1 : -1;
  return Math.abs(a.age - b.age) > MAX_AGE_DIFF ? b.age - a.age : 0;
}

/** Compares two copies like `compareInstances`, with a shortcut for young copies of the same LSA. */
export function compareCopies(a: Copy, b: Copy): number {
  if (a.lsa === b.lsa && a.age < MAX_AGE_DIFF && b.age < MAX_AGE_DIFF) return 0;
  return compareInstances(lsaHeader(a), lsaHeader(b));
}

/**
 * Caches copies and headers by LSA and age. In a large network all routers hold the same LSAs at a few ages, so they
 * share one object for each. The cache only saves memory: no result depends on object identity.
 */
const made = new WeakMap<Lsa, { readonly copies: Copy[]; readonly headers: Header[] }>();

/** The greatest age that is cached. Older copies are rare, and would pile up over time. */
const SHARED_AGE_MAX = 60;

function madeOf(lsa: Lsa): { readonly copies: Copy[]; readonly headers: Header[] } {
  return getOrInsert(made, lsa, () => ({ copies: [], headers: [] }));
}

export function lsaCopy(lsa: Lsa, age: number): Copy {
  return age < 0 || age > SHARED_AGE_MAX ? { lsa, age } : (madeOf(lsa).copies[age] ??= { lsa, age });
}

/** An instance's header, which identifies it in lists and acknowledgements. */
export function lsaHeader({ lsa, age }: Copy): Header {
  return age < 0 || age > SHARED_AGE_MAX ? newHeader(lsa, age) : (madeOf(lsa).headers[age] ??= newHeader(lsa, age));
}

function newHeader({ origin, sequence, checksum, other }: Lsa, age: number): Header {
  return other ? { origin, sequence, checksum, age, other } : { origin, sequence, checksum, age };
}

/** The copy of an LSA, aged by `seconds`. */
export function olderBy(copy: Copy, seconds: number): Copy {
  return seconds === 0 ? copy : lsaCopy(copy.lsa, Math.min(MAX_AGE, copy.age + seconds));
}

/** A cache of LSA lists, keyed by their first element, so that `sharedList` can return an existing equal array. */
const lists = new WeakMap<Copy, readonly Copy[]>();

/**
 * Returns an existing array with the same LSAs if one is cached, to save memory. That is common: a router's pending
 * acknowledgements mostly equal its neighbour's retransmission list.
 */
export function sharedList(copies: readonly Copy[]): readonly Copy[] {
  const first = copies[0];
  if (!first) return copies;
  const known = lists.get(first);
  if (known?.length === copies.length && copies.every((copy, at) => copy === known[at])) return known;
  lists.set(first, copies);
  return copies;
}

/** Caches the LSAs with a verified checksum, because every router verifies every LSA. */
const sound = new WeakSet<Lsa>();

/** The router that originated an LSA. */
export function advertiserOf({ origin, other }: Lsa): NodeId {
  return other ? other.by : origin;
}

/** The node that an LSA describes. */
export function subjectOf({ origin, other }: Lsa): NodeId {
  return other ? other.about : origin;
}

/**
 * The database key of a network-LSA or summary-LSA. It includes the advertising router (`by`), because several routers
 * may advertise the same node (`about`).
 */
export function lsaName(about: NodeId, by: NodeId): string {
  return joinNames([about, by]);
}

/** A function that computes an LSA's checksum. */
export type Sum = (lsa: Lsa) => number;

/**
 * Makes an LSA with its checksum.
 * @param more the area, and the type if it is no router-LSA
 */
export function createLsa(
  origin: string,
  sequence: number,
  links: readonly LinkDescription[],
  { area = 0, other }: Partial<Pick<Lsa, 'area' | 'other'>> = {},
  sum: Sum = sumOfText,
): Lsa {
  const bare: Lsa = { origin, sequence, links, checksum: 0, ...(area > 0 && { area }), ...(other && { other }) };
  // Not an object spread, so that all LSAs of a kind share one V8 hidden class, which keeps database lookups fast.
  const lsa: Lsa = extended(bare, { checksum: sum(bare) });
  sound.add(lsa);
  return lsa;
}

/** Whether an LSA's checksum matches its content. */
export function isSound(lsa: Lsa, sum: Sum): boolean {
  if (sound.has(lsa)) return true;
  if (lsa.checksum !== sum(lsa)) return false;
  sound.add(lsa);
  return true;
}

/**
 * Fletcher's checksum (RFC 905, annex B) over an LSA's content as text. That is enough to tell apart two LSAs with the
 * same sequence number.
 */
export function sumOfText({ origin, sequence, links }: Lsa): number {
  const text = [
    origin,
    sequence,
    ...links.map(
      ({ neighbour, link, cost, designated }) =>
        `${neighbour} ${link} ${cost}${designated === undefined ? '' : ` ${designated}`}`,
    ),
  ].join('\n');
  let first = 0;
  let second = 0;
  for (let at = 0; at < text.length; at++) {
    first = (first + text.charCodeAt(at)) % 255;
    second = (second + first) % 255;
  }
  return first * 256 + second;
}

/** Whether two LSAs describe the same links, so that no SPF run is needed. */
export function sameLinks(a: readonly LinkDescription[], b: readonly LinkDescription[]): boolean {
  return a.length === b.length && a.every((link, index) => sameLink(link, b[index]!));
}

function sameLink(a: LinkDescription, b: LinkDescription): boolean {
  return a.link === b.link && a.neighbour === b.neighbour && a.cost === b.cost && a.designated === b.designated;
}

/** Links that `a` describes and `b` does not, in the order of `a`. */
export function linksMissing(a: readonly LinkDescription[], b: readonly LinkDescription[]): LinkDescription[] {
  return a.filter((link) => !b.some((other) => other.link === link.link));
}

/** A sequence number as it is written in the RFC: 0x80000001. */
export function sequenceText(sequence: number): string {
  return `0x${(sequence >>> 0).toString(16).padStart(8, '0')}`;
}

/** A time in seconds for display, rounded to the millisecond. */
export function roundedSeconds(time: Nanoseconds): number {
  return Math.round(time / MILLISECOND) / 1000;
}

const OSPF_HEADER = 24;
export const LSA_HEADER = 20;
/** The bytes of an empty Database Description, of an empty LS Request, and of each request in one. */
export const DESCRIPTION_EMPTY = OSPF_HEADER + 8;
export const REQUESTS_EMPTY = OSPF_HEADER;
export const REQUEST = 12;

/**
 * The size of an LSA in bytes: the header, 4 fixed bytes, and then 12 for each link of a router-LSA, 4 for each router
 * of a network-LSA, or 4 for a summary-LSA's metric (RFC 2328, A.4.1 to A.4.4).
 */
export function lsaSize({ links, other }: Lsa): number {
  return LSA_HEADER + 4 + (other ? 4 : 12) * links.length;
}

/** Exact length of an OSPFv2 packet (RFC 2328 A.3). */
export function ospfPacketSize(message: Message): number {
  switch (message.kind) {
    case 'Hello':
      return OSPF_HEADER + 20 + 4 * message.neighbours.length;
    case 'Database':
    case 'DatabaseDescription':
      return DESCRIPTION_EMPTY + LSA_HEADER * message.headers.length;
    case 'DatabaseAck':
      return DESCRIPTION_EMPTY;
    case 'LinkStateRequest':
      return REQUESTS_EMPTY + REQUEST * message.origins.length;
    case 'LinkStateUpdate':
      return message.lsas.reduce((sum, { lsa }) => sum + lsaSize(lsa), OSPF_HEADER + 4);
    case 'LinkStateAck':
      return OSPF_HEADER + LSA_HEADER * message.headers.length;
  }
}
