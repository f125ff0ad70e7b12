/** Chooses a request's server: by its sticky session, or else by the policy. */
import { tableGet } from '../../../../core/util/table.ts';
import { findCandidate, type Choice, type PolicyId, type Pool } from '../../policies/policy.ts';
import { policyOf } from '../../policies/policies.ts';
import { hasLimits, serverHasRoom, serversAt } from './available.ts';
import { isHashing } from './key-assignment.ts';
import type { BalancerState, Known, PendingRetry, Process } from '../state.ts';

/**
 * A chosen server. `how` is set if a rule bypassed the policy: a sticky session, a retry at the same server, or a
 * queued request.
 */
export type Chosen = Choice<BalancerState['memory']> & { readonly how?: 'sticky' | 'same' | 'queued' };

/** The policy in effect: the configured one, unless the bug switch `hash-modulo-n` replaces consistent hashing. */
export function policyIn(self: Process): PolicyId {
  const { policy } = self.config;
  return self.bug('hash-modulo-n') && (policy === 'ring-hash' || policy === 'maglev') ? 'source-hash' : policy;
}

/**
 * Whether the policy derives the server from the request's key. With queueing, a request then waits for that server
 * even if another has room.
 */
export function goesByKey(policy: PolicyId): boolean {
  return isHashing(policy) || policy === 'rehash';
}

/**
 * The servers that a request may go to now (`candidates`), and the wider set that includes full or already tried
 * servers (`pool`).
 */
export type Offer = { readonly candidates: readonly Known[]; readonly pool: Pool };

export function eligibleServers(self: Process, state: BalancerState, { history }: PendingRetry): Offer {
  const { config } = self;
  const { servers: all, policy, spare } = state;
  const last = history?.tried.at(-1) ?? -1;
  const isUntried = config.retryAt === 'untried' && last >= 0;
  const skipsFull = hasLimits(config) && !(config.queueWhenFull && goesByKey(policy));
  const takes = (known: Known): boolean =>
    (!skipsFull || (serverHasRoom(config, known) && known.backlog.size === 0)) &&
    // Once a request has been tried at a backup server, nginx retries it only at other backup servers.
    (!isUntried || (!history!.tried.includes(known.index) && (known.isBackup || !all[last]!.isBackup)));
  const open = serversAt(self, all, state.open);
  const free = skipsFull || isUntried ? open.filter(takes) : open;
  if (free.length === 0 && spare.length > 0 && !config.queueWhenFull) {
    const backups = serversAt(self, all, spare);
    return { candidates: backups.filter(takes), pool: { all, open: backups, avoided: -1 } };
  }
  // With `retryAt: other`, a retry avoids the server that just failed. HAProxy's source hash is the exception, because
  // it maps each key to one server only.
  const avoids = config.retryAt === 'other' && policy !== 'source-hash' && findCandidate(free, last) !== undefined;
  const candidates = avoids && free.length > 1 ? free.filter(({ index }) => index !== last) : free;
  return { candidates, pool: { all, open, avoided: avoids ? last : -1 } };
}

/**
 * Chooses among the offered servers: by the sticky session, or else by the policy.
 * @returns null if no server can be chosen
 */
export function chooseServer(self: Process, state: BalancerState, asked: PendingRetry, offer: Offer): Chosen | null {
  return (
    stickyChoice(self, state, asked, offer) ??
    (offer.candidates.length > 0 ? chosenBy(self, state, asked, offer) : null)
  );
}

/** The server that a sticky session assigned to the request's key earlier, as long as that server is available. */
function stickyChoice(
  { config }: Process,
  state: BalancerState,
  { key, history }: PendingRetry,
  offer: Offer,
): Chosen | null {
  const server = config.sticky ? tableGet(state.held, key) : undefined;
  if (server === undefined || (config.retryAt === 'other' && history)) return null;
  const known = state.servers[server]!;
  // In HAProxy, a draining server gets no new sessions, but still serves its sticky sessions.
  const isDrained = config.like === 'haproxy' && known.healthy && config.draining.includes(known.server);
  const isOffered = findCandidate(config.queueWhenFull && !history ? offer.pool.open : offer.candidates, server);
  return isOffered || isDrained ? { server, state: state.memory, why: () => ({ steps: [key] }), how: 'sticky' } : null;
}

function chosenBy(
  self: Process,
  state: BalancerState,
  { client, request, attempt, key }: PendingRetry,
  { candidates, pool }: Offer,
): Chosen {
  let draws = 0;
  const random = (below: number): number => self.draw(['pick', client, request, attempt, draws++], below);
  return policyOf(state.policy).pick(
    state.memory,
    candidates,
    { client, request, attempt, key, now: self.now, pool },
    random,
    self.config,
  );
}
