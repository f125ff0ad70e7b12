/** A primary accepts writes on its own, replicates them, and reconciles the other primaries' versions. */
import { lookUp } from '../../../core/util/names.ts';
import { millisecondsOf } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Cart, Clock, Process, Received, ServerDisk, ServerState, Version } from './state.ts';
import { ahead, countOf, covers, itemsOf, joined, knows, merged, noCart, resolved } from './versions.ts';

export function startServer(self: Process, disk: ServerDisk | undefined): ServerState {
  const { cart, done } = disk ?? { cart: noCart, done: {} };
  // After a restart nothing counts as replicated until the other servers report their clocks.
  const others = othersOf(self).map((node) => ({ node, clock: [], items: [] }));
  const state: ServerState = { role: 'server', resolution: self.config.resolution, cart, done, others, gone: [] };
  return compare(self, state);
}

const othersOf = (self: Process): readonly NodeId[] => self.config.servers.filter((server) => server !== self.id);

/** Anti-entropy: sends this server's vector clock. A server with newer changes replies with its cart. */
export function compare(self: Process, state: ServerState): ServerState {
  for (const other of othersOf(self)) self.sendInBackground(other, { kind: 'Compare', clock: state.cart.clock });
  self.setTimer('compare', self.config.antiEntropy, true);
  return state;
}

export function find(self: Process, state: ServerState, client: NodeId, { number }: Received<'Get'>): ServerState {
  self.send(client, { kind: 'Found', number, ...state.cart });
  return state;
}

type Change = { readonly kept: readonly Version[]; readonly items: readonly string[] | null };

/** The versions that a change keeps, and the items that it writes. */
function changeOf(self: Process, { versions }: Cart, message: Received<'Put' | 'Add' | 'Remove'>): Change {
  if (message.kind === 'Add') return { kept: versions, items: [message.item] };
  const isReplaced = (version: Version): boolean => knows(message.context, version);
  if (message.kind === 'Remove') {
    return {
      kept: versions.filter((version) => !version.items.includes(message.item) || !isReplaced(version)),
      items: null,
    };
  }
  // Last write wins: timestamps alone decide, whatever its writer had read.
  if (self.config.resolution === 'last-write-wins') return { kept: versions, items: message.items };
  return {
    kept: self.bug('context-ignored') ? [] : versions.filter((version) => !isReplaced(version)),
    items: message.items,
  };
}

export function write(
  self: Process,
  state: ServerState,
  client: NodeId,
  message: Received<'Put' | 'Add' | 'Remove'>,
): ServerState {
  const { number } = message;
  if ((lookUp(state.done, client) ?? 0) >= number) {
    self.send(client, { kind: 'Saved', number });
    return state;
  }
  const { clock } = state.cart;
  const count = countOf(clock, self.id) + 1;
  const { kept, items } = changeOf(self, state.cart, message);
  const written = items === null ? [] : [{ node: self.id, count, time: Math.max(0, self.now), items }];
  const versions = resolved([...kept, ...written], self.config.resolution);
  const cart = { clock: joined(clock, [{ node: self.id, count }]), versions };
  const next = { ...state, cart, done: { ...state.done, [client]: number }, gone: [] };
  self.persist({ cart, done: next.done });
  const winner = versions.at(-1);
  if (written[0] && winner && !versions.includes(written[0])) {
    const args = {
      node: self.id,
      client,
      number,
      count,
      by: winner.node,
      behind: millisecondsOf(winner.time - written[0].time),
      ahead: aheadOf(next),
    };
    self.note('multi-primary.too-old', args);
  } else {
    self.note('multi-primary.write', {
      node: self.id,
      client,
      number,
      count,
      items: itemsOf(cart).length,
      ahead: aheadOf(next),
    });
  }
  for (const other of othersOf(self)) self.send(other, { kind: 'Replicate', ...cart });
  self.send(client, { kind: 'Saved', number });
  return next;
}

/** The most changes that any other server still lacks, as far as this one knows. */
function aheadOf({ cart: { clock }, others }: ServerState): number {
  return Math.max(0, ...others.map((other) => ahead(clock, other.clock)));
}

/** Records another server's clock and items. */
function heardOf(state: ServerState, node: NodeId, clock: Clock, items: readonly string[]): ServerState {
  return {
    ...state,
    others: [...state.others.filter((other) => other.node !== node), { node, clock, items }].sort((a, b) =>
      a.node < b.node ? -1 : 1,
    ),
  };
}

/** Handles another server's vector clock, and sends the cart if that server is behind. */
export function compared(self: Process, state: ServerState, from: NodeId, { clock }: Received<'Compare'>): ServerState {
  const isBehind = !covers(clock, state.cart.clock);
  if (isBehind) self.send(from, { kind: 'Replicate', ...state.cart });
  const known = state.others.find(({ node }) => node === from)?.items ?? [];
  const next = heardOf(state, from, clock, isBehind ? known : itemsOf(state.cart));
  if (aheadOf(state) > 0 && aheadOf(next) === 0) {
    self.note('multi-primary.reached', { node: self.id, from, count: countOf(state.cart.clock, self.id), ahead: 0 });
  }
  return next;
}

export function reconcile(
  self: Process,
  state: ServerState,
  from: NodeId,
  { clock, versions }: Received<'Replicate'>,
): ServerState {
  const { resolution } = self.config;
  const other = { clock, versions };
  const cart = mergedHere(self, state.cart, other);
  const isConflict = !covers(clock, state.cart.clock) && !covers(state.cart.clock, clock);
  const known = state.others.find(({ node }) => node === from)?.items ?? [];
  const items = itemsOf(cart);
  const gone =
    isConflict && resolution === 'last-write-wins'
      ? itemsOf({ versions: [...state.cart.versions, ...versions] }).filter(
          (item) => !items.includes(item) && !known.includes(item),
        )
      : [];
  const next = heardOf({ ...state, cart, gone: isConflict ? gone : state.gone }, from, clock, itemsOf(other));
  if (!covers(state.cart.clock, clock)) {
    self.persist({ cart, done: state.done });
    const args = {
      node: self.id,
      from,
      known: ahead(state.cart.clock, clock),
      new: ahead(clock, state.cart.clock),
      ahead: aheadOf(next),
    };
    if (!isConflict) self.note('multi-primary.take', args);
    else {
      self.note('multi-primary.conflict', {
        ...args,
        by: cart.versions.at(-1)?.node ?? self.id,
        versions: cart.versions.length,
        items: items.length,
        gone: gone.length,
        ...(resolution !== 'last-write-wins' && { form: resolution }),
      });
    }
  }
  self.send(from, { kind: 'Compare', clock: cart.clock });
  return next;
}

function mergedHere(self: Process, own: Cart, other: Cart): Cart {
  const { resolution } = self.config;
  // These bugs break two rules: merging is commutative, and a removed item stays removed.
  if (self.bug('last-to-arrive-wins')) return { clock: joined(own.clock, other.clock), versions: other.versions };
  if (self.bug('removals-forgotten')) {
    const onlyOwn = own.versions.filter(
      (version) => !other.versions.some(({ node, count }) => node === version.node && count === version.count),
    );
    return { clock: joined(own.clock, other.clock), versions: resolved([...onlyOwn, ...other.versions], resolution) };
  }
  return merged(own, other, resolution);
}
