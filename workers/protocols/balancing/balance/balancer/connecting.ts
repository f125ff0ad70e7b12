/**
 * The TCP handshake with a server. When the balancer imitates a real program (`like`), each attempt begins with one, so
 * an unreachable server fails sooner than one that hangs.
 */
import type { Handshake } from '../../../../core/model/protocol.ts';
import { SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { BalancerConfig, ForwardedRequest, Process } from '../state.ts';
import { traced } from './traced.ts';

/** The times at which Linux retransmits a SYN (`tcp_syn_linear_timeouts`, `tcp_syn_retries`). */
const SYN_TIMES = [1, 2, 3, 4, 5, 7, 11, 19, 35, 67].map((seconds) => seconds * SECOND);
const GIVEN_UP = 131 * SECOND;

/** The time, from the first SYN, of the next one or of giving up. */
export const nextSynAfter = (waited: Nanoseconds): Nanoseconds => SYN_TIMES.find((time) => time > waited) ?? GIVEN_UP;

export function handshakeWith(self: Process, server: number): Handshake {
  const { like, servers } = self.config;
  if (like === 'generic') return 'accepted';
  const handshake = self.handshake?.(servers[server]!) ?? 'accepted';
  if (handshake === 'accepted') self.reconnect?.(servers[server]!);
  return handshake;
}

export function connectLimit({ connectTimeout }: BalancerConfig): Nanoseconds {
  return Math.min(connectTimeout || GIVEN_UP, GIVEN_UP);
}

export function beginConnecting(self: Process, forwarded: ForwardedRequest): void {
  const { client, request, server } = forwarded;
  const seconds = connectLimit(self.config) / SECOND;
  self.note(
    'balance.connect',
    traced({ node: self.id, client, request, target: self.config.servers[server]!, seconds }, forwarded),
  );
  planHandshake(self, forwarded);
}

/** Sets the timer for the next SYN retransmission, or for the connect timeout if that comes first. */
export function planHandshake(self: Process, { stream, at }: ForwardedRequest): void {
  const waited = self.now - at;
  const next = Math.min(nextSynAfter(waited), connectLimit(self.config));
  self.setTimer(`connect:${stream}`, Math.max(0, next - waited));
}
