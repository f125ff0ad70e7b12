/**
 * Originates network-LSAs, which list a segment's routers (RFC 2328, section 12.4.2), and summary-LSAs, which advertise
 * routes of other areas (12.4.3).
 */
import type { NodeId } from '../../../../core/model/topology.ts';
import { checksumFunction } from '../checksum.ts';
import { INITIAL_SEQUENCE, LS_REFRESH_TIME, MAX_AGE, MIN_LS_INTERVAL } from '../constants.ts';
import { floodInstalled, installLsas } from '../database.ts';
import { forgetFlushed } from '../flood.ts';
import { advertiserOf, lsaCopy, createLsa, lsaName, sameLinks, sequenceText } from '../lsa.ts';
import { overShared, type Process } from '../neighbours.ts';
import { eachRecord, findLsaRecord } from '../records.ts';
import type { Copy, LinkDescription, Lsa, OtherType, Segment, State } from '../state.ts';

/** The content of a network-LSA or summary-LSA about one node. */
type Statement = { readonly type: OtherType; readonly links: readonly LinkDescription[] };

/**
 * The routers that a network-LSA lists: the designated router itself, and all routers that are fully adjacent to it.
 */
function attachedTo(state: State, segment: Segment): readonly LinkDescription[] {
  if (segment.part !== 'DR') return [];
  const others = overShared(state, segment.link).filter(({ phase }) => phase === 'Full');
  return others.length === 0
    ? []
    : [state.id, ...others.map(({ node }) => node)]
        .sort()
        .map((neighbour) => ({ neighbour, link: neighbour, cost: 0 }));
}

function statementsOf(state: State): ReadonlyMap<NodeId, Statement> {
  const said = new Map<NodeId, Statement>();
  for (const segment of state.segments ?? []) {
    const links = attachedTo(state, segment);
    if (links.length > 0) said.set(segment.network, { type: 'network', links });
  }
  for (const link of state.summaries ?? []) said.set(link.neighbour, { type: 'summary', links: [link] });
  return said;
}

/** This router's network and summary LSAs in the database, except those of age MaxAge. */
function ownIn({ database, id }: State): ReadonlyMap<NodeId, Copy> {
  const found = new Map<NodeId, Copy>();
  eachRecord(database, (copy) => {
    if (copy.lsa.other && copy.age < MAX_AGE && advertiserOf(copy.lsa) === id) found.set(copy.lsa.other.about, copy);
  });
  return found;
}

/** Whether our network and summary LSAs in the database are up to date. */
export function othersAreSaid(state: State): boolean {
  const [statements, own] = [statementsOf(state), ownIn(state)];
  return (
    statements.size === own.size &&
    [...statements].every(([about, { links }]) => sameLinks(own.get(about)?.lsa.links ?? [], links))
  );
}

/**
 * Brings our network-LSAs and summary-LSAs up to date, and flushes the obsolete ones.
 * @param again an LSA to originate even if unchanged, because an instance from before our restart has come back (RFC
 * 2328, 13.4)
 */
export function originateOthers(self: Process, state: State, again?: Lsa): State {
  if (!state.segments && !state.summaries && !again) return state;
  const statements = statementsOf(state);
  const copies: Copy[] = [];
  for (const [about, { lsa }] of ownIn(state)) {
    if (statements.has(about)) continue;
    self.note(lsa.other!.type === 'network' ? 'link-state.network-flush' : 'link-state.summary-flush', {
      node: self.id,
      network: about,
    });
    copies.push(lsaCopy(lsa, MAX_AGE));
  }
  for (const [about, statement] of statements) {
    const copy = restate(self, state, about, statement, again?.other?.about === about);
    if (copy) copies.push(copy);
  }
  return copies.length === 0 ? state : forgetFlushed(floodInstalled(self, installLsas(self, state, copies)));
}

/**
 * The database key of one of our network-LSAs or summary-LSAs. Router-LSAs are keyed by the router's id, which may be
 * any text, so the key is padded until it clashes with no such id.
 */
function originOf(self: Process, about: NodeId): string {
  let origin = lsaName(about, self.id);
  while (self.peers.includes(origin)) origin += ' ';
  return origin;
}

/**
 * A new instance of one of our network-LSAs or summary-LSAs, if its content has changed or it needs a refresh; null if
 * none is needed, or MinLSInterval delays it.
 */
function restate(self: Process, state: State, about: NodeId, { type, links }: Statement, again: boolean): Copy | null {
  const origin = originOf(self, about);
  const record = findLsaRecord(state.database, origin);
  const isFresh = record && record.copy.age < MAX_AGE && self.monotonic - record.learnt < LS_REFRESH_TIME / 2;
  if (isFresh && !again && sameLinks(record.copy.lsa.links, links)) return null;
  const earliest = record && !again ? record.learnt + MIN_LS_INTERVAL : 0;
  if (earliest > self.monotonic) {
    self.setTimer('originate', earliest - self.monotonic);
    return null;
  }
  const lsa = createLsa(
    origin,
    record ? record.copy.lsa.sequence + 1 : INITIAL_SEQUENCE,
    links,
    { ...state, other: { type, about, by: self.id } },
    checksumFunction(self),
  );
  const args = { node: self.id, network: about, sequence: sequenceText(lsa.sequence) };
  if (type === 'network') self.note('link-state.network', { ...args, links: links.length });
  else self.note('link-state.summary', { ...args, cost: links[0]!.cost });
  return lsaCopy(lsa, 0);
}
