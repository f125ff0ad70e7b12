/** Which server a request goes to: the one that its key is held to, or the one that the policy chooses. */
import type { Self } from '../../../../core/model/protocol.ts';
import { tableGet } from '../../../../core/util/table.ts';
import type { Candidate, Choice, PolicyId } from '../../policies/policy.ts';
import { policyOf } from '../../policies/policies.ts';
import type { PendingRetry, BalancerState, BalancerConfig, Message, Timer } from '../state.ts';

type Process = Self<BalancerConfig, Message, Timer>;

/** `held`: by a sticky session, not by the policy. */
type Chosen = Choice<BalancerState['memory']> & { readonly held?: true };

/** The policy that chooses: the one that is set, unless a rule is turned off. */
export function policyIn(self: Process): PolicyId {
  const { policy } = self.config;
  return self.bug('hash-modulo-n') && (policy === 'ring-hash' || policy === 'maglev') ? 'source-hash' : policy;
}

/** @returns null where nobody can be chosen */
export function chosenFrom(
  self: Process,
  state: BalancerState,
  asked: PendingRetry,
  candidates: readonly Candidate[],
): Chosen | null {
  if (candidates.length === 0) return null;
  return heldTo(self, state, asked.key, candidates) ?? chosenBy(self, state, asked, candidates);
}

/** A sticky session: the server that the key was given before, while that may be chosen. */
function heldTo(
  { config }: Process,
  { held, memory }: BalancerState,
  key: string,
  candidates: readonly { readonly index: number }[],
): Chosen | null {
  const server = config.sticky ? tableGet(held, key) : undefined;
  if (server === undefined || !candidates.some(({ index }) => index === server)) return null;
  return { server, state: memory, why: { steps: [key] }, held: true };
}

function chosenBy(
  self: Process,
  state: BalancerState,
  { client, request, attempt, key }: PendingRetry,
  candidates: readonly Candidate[],
): Chosen {
  let draws = 0;
  const random = (below: number): number => self.draw(['pick', client, request, attempt, draws++], below);
  return policyOf(state.policy).pick(
    state.memory,
    candidates,
    { client, request, attempt, key, now: self.now },
    random,
    self.config,
  );
}
