/**
 * Fast copy-with-changes functions for the states that every request updates. They list each field, because in Node 20
 * spreading an object that holds a large number is ten times slower than an object literal.
 */
import type { BalancerState, ClientState, Known, ServerState } from './state.ts';

export function clientWith(state: ClientState, changes: Partial<ClientState>): ClientState {
  const { role, place, clients, begun, since, pending, done, failed } = state;
  return Object.assign({ role, place, clients, begun, since, pending, done, failed }, changes);
}

export function serverWith(state: ServerState, changes: Partial<ServerState>): ServerState {
  const { role, bootedAt, index, workers, speed, discipline, rate, failing } = state;
  const { arrived, served, refused, waiting, serving } = state;
  return Object.assign(
    { role, bootedAt, index, workers, speed, discipline, rate, failing, arrived, served, refused, waiting, serving },
    changes,
  );
}

/**
 * A state type without `readonly`, for a fresh copy whose fields are then assigned directly. On the hot path that is
 * faster than `Object.assign`.
 */
type Draft<State> = { -readonly [Key in keyof State]: State[Key] };

export function knownWith(known: Known, changes: Partial<Known>): Known {
  return Object.assign(copyKnown(known), changes);
}

export function copyKnown(known: Known): Draft<Known> {
  return {
    index: known.index,
    server: known.server,
    weight: known.weight,
    active: known.active,
    picked: known.picked,
    queue: known.queue,
    latency: known.latency,
    latencyAt: known.latencyAt,
    healthy: known.healthy,
    checked: known.checked,
    streak: known.streak,
    errors: known.errors,
    ejectedUntil: known.ejectedUntil,
    ejections: known.ejections,
    returnedAt: known.returnedAt,
    since: known.since,
    isBackup: known.isBackup,
    penalty: known.penalty,
    bound: known.bound,
    changed: known.changed,
    fails: known.fails,
    backlog: known.backlog,
    check: known.check,
  };
}

export function balancerWith(state: BalancerState, changes: Partial<BalancerState>): BalancerState {
  return Object.assign(copyBalancer(state), changes);
}

export function copyBalancer(state: BalancerState): Draft<BalancerState> {
  return {
    role: state.role,
    policy: state.policy,
    memory: state.memory,
    servers: state.servers,
    streams: state.streams,
    underway: state.underway,
    connecting: state.connecting,
    backlog: state.backlog,
    backlogged: state.backlogged,
    changes: state.changes,
    again: state.again,
    retrying: state.retrying,
    checks: state.checks,
    checkedAt: state.checkedAt,
    sweptAt: state.sweptAt,
    waiting: state.waiting,
    scale: state.scale,
    bucket: state.bucket,
    held: state.held,
    placing: state.placing,
    chosen: state.chosen,
    eased: state.eased,
    open: state.open,
    spare: state.spare,
    out: state.out,
    panic: state.panic,
    spill: state.spill,
  };
}
