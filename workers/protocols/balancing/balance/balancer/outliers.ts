/**
 * Outlier ejection (Envoy, source/common/upstream/outlier_detection_impl.cc): a server whose requests keep failing gets
 * none for a while.
 */
import { SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import { isEjected, updateAvailableServers } from './available.ts';
import type { BalancerConfig, BalancerState, Known, Process } from '../state.ts';

/** The longest ejection, unless the base time is longer (`max_ejection_time`). */
const EJECTION_TIME_MAX = 300 * SECOND;

function timeFor({ ejectTime }: BalancerConfig, ejections: number): Nanoseconds {
  return Math.min(ejectTime * ejections, Math.max(EJECTION_TIME_MAX, ejectTime));
}

/**
 * Schedules the next outlier sweep.
 * @param last the time of the last sweep
 */
export function planSweep(self: Process, last: Nanoseconds, servers: readonly Known[]): void {
  const { ejectAfter, sweepInterval } = self.config;
  if (ejectAfter > 0 || servers.some(isEjected)) {
    self.setTimer('sweep', Math.max(0, last + sweepInterval - self.now), true);
  } else self.clearTimer('sweep');
}

/** Records a server's result for outlier detection: enough consecutive errors make the server an outlier. */
export function recordServerResult(
  self: Process,
  state: BalancerState,
  index: number,
  isError: boolean,
): BalancerState {
  const known = state.servers[index]!;
  const errors = isError ? known.errors + 1 : 0;
  if (errors === known.errors) return state;
  const { ejectAfter } = self.config;
  const isOutlier = ejectAfter > 0 && errors >= ejectAfter && !isEjected(known);
  const counted = { ...state, servers: state.servers.with(index, { ...known, errors: isOutlier ? 0 : errors }) };
  return isOutlier ? eject(self, counted, index, errors) : counted;
}

/**
 * Ejects a server, unless more than `ejectMost` per cent of the servers would then be ejected. With the default of 10%,
 * for example, a pool of four servers can eject none.
 */
function eject(self: Process, state: BalancerState, index: number, errors: number): BalancerState {
  const { config, now } = self;
  const { servers, scale } = state;
  const known = servers[index]!;
  const said = { node: self.id, server: index, target: known.server, errors };
  const out = servers.filter(isEjected).length + 1;
  if (out * 100 > scale.ready * config.ejectMost) {
    self.note('balance.spare', { ...said, out, servers: scale.ready, most: config.ejectMost });
    return state;
  }
  // The ejection lasts `ejectTime` × `ejections`. The multiplier stops growing once that product exceeds the maximum
  // ejection time by a whole `ejectTime`.
  const ejections =
    known.ejections +
    (config.ejectTime * known.ejections < Math.max(EJECTION_TIME_MAX, config.ejectTime) + config.ejectTime ? 1 : 0);
  const time = timeFor(config, ejections);
  self.note('balance.eject', { ...said, seconds: time / SECOND, times: ejections });
  return updateAvailableServers(self, state, {
    ...state,
    servers: servers.with(index, { ...known, ejections, ejectedUntil: now + time }),
  });
}

/**
 * Ends a server's ejection.
 * @param note the note for the reason: the ejection time is over (`return`), or a health check passed (`readmit`)
 */
export function readmitServer(self: Process, known: Known, note: 'balance.return' | 'balance.readmit'): Known {
  self.note(note, {
    node: self.id,
    server: known.index,
    target: known.server,
    times: known.ejections,
    next: timeFor(self.config, known.ejections + 1) / SECOND,
  });
  return { ...known, errors: 0, ejectedUntil: 0, returnedAt: self.now };
}

/**
 * The periodic sweep: readmits servers whose ejection is over, and lowers the ejection count of those that have been
 * back for an interval.
 */
export function sweepOutliers(self: Process, state: BalancerState): BalancerState {
  const { now, config } = self;
  const servers = state.servers.map((known) => {
    if (isEjected(known)) return known.ejectedUntil > now ? known : readmitServer(self, known, 'balance.return');
    return known.ejections > 0 && now - known.returnedAt >= config.sweepInterval
      ? { ...known, ejections: known.ejections - 1 }
      : known;
  });
  planSweep(self, now, servers);
  return updateAvailableServers(self, state, { ...state, servers, sweptAt: now });
}
