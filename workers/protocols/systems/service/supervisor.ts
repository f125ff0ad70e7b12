/** Like the kubelet: restarts dead instances, and stops those that hang or are no longer needed. */
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Process, Watched } from './state.ts';

/** Kubernetes, "Pod Lifecycle": the back-off doubles up to five minutes, and ten minutes of running reset it. */
const BACK_OFF_MAX = 300 * SECOND;
const BACK_OFF_RESET = 600 * SECOND;

/** The first restart comes at once. */
function backOffAfter(base: Nanoseconds, crashes: number): Nanoseconds {
  return crashes === 0 ? 0 : Math.min(Math.max(base, BACK_OFF_MAX), base * (1 << Math.min(crashes - 1, 30)));
}

/** An instance's process has ended. Without restarts, only one that the control plane has stopped counts as dead. */
export function markDead({ config, monotonic: now }: Process, watched: Watched): Watched {
  const { status, due } = watched;
  if (status === 'dead' || (status === 'running' && config.restartBackOff === 0)) return watched;
  if (status !== 'running') return { ...watched, status: 'dead', due: now };
  const crashes = now - due > BACK_OFF_RESET ? 0 : watched.crashes;
  return { ...watched, status: 'dead', due: now + backOffAfter(config.restartBackOff, crashes), crashes: crashes + 1 };
}

/**
 * Runs before each probe. A machine that is off or out of reach is left alone, and that time is no hang.
 * @param isWanted whether the instance is to run
 */
export function supervise(self: Process, node: NodeId, watched: Watched, isWanted: boolean): Watched {
  const { config, monotonic: now } = self;
  const { status, due, heardAt } = watched;
  if (self.handshake?.(node) === 'unanswered') return { ...watched, due: Math.max(due, now) };
  const silence = now - Math.max(heardAt, due);
  const isHung = config.restartBackOff > 0 && config.killAfter > 0 && silence > Math.max(SECOND, config.killAfter);
  if (status === 'leaving' || (status === 'running' && isHung)) {
    self.supervise?.(node, 'stop');
    return { ...watched, status: 'stopping' };
  }
  if (status === 'dead' && isWanted && now >= due) self.supervise?.(node, 'restart');
  return status === 'running' && !isWanted ? { ...watched, status: 'leaving' } : watched;
}
