/**
 * The control plane of a part: it probes the instances each second, tells the callers which of them to call, and starts
 * and removes instances by their load. It is a node of its own, so it can crash or be cut off.
 */
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import {
  countReplicas,
  desiredReplicas,
  finishStartups,
  firstReplicas,
  rescale,
} from '../../shared/requests/autoscaler.ts';
import type { Config, Control, ControlMessage, Disk, Phase, Process, Watched } from './state.ts';

const PROBE_INTERVAL = SECOND;

export function startControl(self: Process, disk: Disk | undefined): Control {
  const { instances, autoscaling } = self.config;
  const now = self.monotonic;
  const { ready = Math.min(instances.length, autoscaling?.min ?? Infinity), starting = [] } = disk?.replicas ?? {};
  const replicas = finishStartups({ ...firstReplicas(ready + starting.length, now), ready, starting }, now);
  self.setTimer('probe', 0, true);
  return {
    replicas,
    decidedAt: now,
    absent: instances.slice(replicas.ready),
    watched: instances.map(() => ({ heardAt: now, isStopping: false, last: null, counted: null })),
  };
}

function phaseAt({ replicas }: Control, index: number): Phase {
  return index < replicas.ready ? 'ready' : index < countReplicas(replicas) ? 'starting' : 'standby';
}

/** An instance is missed from the first probe that it leaves unanswered. */
function isSilent(self: Process, { heardAt }: Watched): boolean {
  const { deregisterAfter } = self.config;
  return deregisterAfter > 0 && self.monotonic - heardAt > Math.max(PROBE_INTERVAL, deregisterAfter);
}

function listAbsent(self: Process, control: Control): readonly NodeId[] {
  return self.config.instances.filter((_node, index) => {
    const watched = control.watched[index]!;
    return phaseAt(control, index) !== 'ready' || watched.isStopping || isSilent(self, watched);
  });
}

/** Each second the callers are told anew, because one of them may have restarted. */
function tellCallers(self: Process, before: Control, after: Control): Control {
  const { instances, callers } = self.config;
  const absent = listAbsent(self, after);
  for (const instance of instances) {
    const isAbsent = absent.includes(instance);
    if (isAbsent === before.absent.includes(instance)) continue;
    self.note(isAbsent ? 'service.deregister' : 'service.register', { node: self.id, instance });
  }
  const fallback = absent.length === instances.length && { lastResort: instances.slice(0, after.replicas.ready) };
  for (const caller of callers) self.sendInBackground(caller, { kind: 'Members', instances, absent, ...fallback });
  return { ...after, absent };
}

export function probeInstances(self: Process, before: Control): Control {
  const { instances, autoscaling } = self.config;
  const isDue = autoscaling !== null && self.monotonic - before.decidedAt >= autoscaling.period;
  const scaled = isDue ? scale(self, before, autoscaling) : before;
  const control = { ...scaled, replicas: finishStartups(scaled.replicas, self.monotonic) };
  instances.forEach((node, index) => self.sendInBackground(node, { kind: 'Probe', phase: phaseAt(control, index) }));
  self.setTimer('probe', PROBE_INTERVAL, true);
  return tellCallers(self, before, control);
}

/**
 * The utilisation or rate of each instance that has reported twice since the last decision. All are taken over the same
 * time, or the load that a new instance has taken over would count twice.
 */
function measureLoads(watched: readonly Watched[], isRate: boolean): readonly number[] {
  const periods = watched.flatMap(({ last, counted }) =>
    last && counted && last.at > counted.at ? [{ last, counted }] : [],
  );
  const time = Math.max(...periods.map(({ last, counted }) => last.at - counted.at));
  return periods.map(
    ({ last, counted }) => (isRate ? (last.requests - counted.requests) * SECOND : last.busy - counted.busy) / time,
  );
}

function scale(self: Process, control: Control, rules: NonNullable<Config['autoscaling']>): Control {
  const values = measureLoads(control.watched.slice(0, control.replicas.ready), rules.isRate);
  const sum = values.reduce((total, value) => total + value, 0);
  const desired = desiredReplicas(control.replicas, values.length, sum / rules.target, rules.tolerance);
  const limits = { ...rules, max: Math.min(rules.max, self.config.instances.length) };
  const { replicas } = rescale(control.replicas, desired, limits, self.monotonic);
  const [from, to] = [countReplicas(control.replicas), countReplicas(replicas)];
  if (from !== to) {
    const shown = (value: number): string => (rules.isRate ? `${Math.round(value)}/s` : `${Math.round(100 * value)}%`);
    const [load, target] = [shown(sum / Math.max(1, values.length)), shown(rules.target)];
    const form = to > from ? 'out' : 'in';
    self.note('service.scale', {
      node: self.id,
      from,
      to,
      load,
      target,
      desired,
      startup: rules.startup / MILLISECOND,
      form,
    });
    self.persist({ ids: 0, begun: 0, replicas } satisfies Disk);
  }
  const watched = control.watched.map((each) => ({ ...each, counted: each.last }));
  return { ...control, replicas, decidedAt: self.monotonic, watched };
}

export function receiveReport(
  self: Process,
  control: Control,
  from: NodeId,
  { busy, requests, isStopping }: Extract<ControlMessage, { kind: 'Report' }>,
): Control {
  const index = self.config.instances.indexOf(from);
  const before = control.watched[index];
  if (!before) return control;
  const last = phaseAt(control, index) === 'ready' ? { at: self.monotonic, busy, requests } : null;
  // An instance that has restarted counts from 0 again.
  const goesOn = last && before.last && busy >= before.last.busy && requests >= before.last.requests;
  const watched = { heardAt: self.monotonic, isStopping, last, counted: goesOn ? before.counted : last };
  const after = { ...control, watched: control.watched.with(index, watched) };
  return isStopping === before.isStopping ? after : tellCallers(self, control, after);
}
