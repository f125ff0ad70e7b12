/** Clients: requests arrive whatever is under way (an open loop), or a number of users make them (a closed one). */
import { SECOND, TIME_MAX, type Nanoseconds } from '../../../core/model/time.ts';
import { timeOf, type Traced } from '../../../core/model/trace.ts';
import { zipfRank } from '../../shared/variates.ts';
import { listEndpoints } from './endpoints.ts';
import { takeSteps } from './steps.ts';
import { arrivalGap, hasMadeAll, timeAfterRequests } from '../../shared/requests/arrivals.ts';
import { nextId, remember } from './ids.ts';
import { createJob, happens } from './jobs.ts';
import type { Instance, Process } from './state.ts';
import { planThinking } from './thinking.ts';
import { spanOf } from './trace.ts';

/** The rate, the users and the number of requests are those of the whole part, and its instances share them. */
function shareOfPart({ id, config: { clients } }: Process, { begun }: Instance) {
  return { begun, place: clients.indexOf(id), clients: clients.length };
}

export function startClients(self: Process, instance: Instance): void {
  const { place, clients } = shareOfPart(self, instance);
  for (let user = place; user < self.config.users; user += clients) {
    planThinking(self, instance, nextId(self, instance));
  }
  planRequest(self, instance);
}

/** This instance's next request in the log that is played again. */
function nextTraced(self: Process, instance: Instance): Traced | undefined {
  const { begun, place, clients } = shareOfPart(self, instance);
  return self.config.trace[begun * clients + place];
}

/** When the next request of an open loop comes; null if none does. */
function nextArrival(self: Process, instance: Instance): Nanoseconds | null {
  const { config } = self;
  const share = shareOfPart(self, instance);
  if (config.users > 0 || hasMadeAll(config.requests, share)) return null;
  if (config.trace.length > 0) {
    // The requests of the time in which this instance was down are not made up for.
    for (let next; (next = nextTraced(self, instance)) !== undefined; instance.begun++) {
      if (config.start + timeOf(next) >= instance.since) return config.start + timeOf(next);
    }
    return null;
  }
  if (config.curve.length === 0) return config.rate > 0 ? instance.since + arrivalGap(self, config, share) : null;
  const gap = arrivalGap(self, { arrivals: config.arrivals, burst: config.burst, rate: 1 }, share);
  return timeAfterRequests(config.curve, instance.since, gap / SECOND);
}

export function planRequest(self: Process, instance: Instance): void {
  const due = nextArrival(self, instance);
  if (due === null) self.clearTimer('next');
  else self.setTimer('next', Math.min(TIME_MAX, Math.max(0, due - self.monotonic)));
}

export function wakeUser(self: Process, instance: Instance): void {
  if (!instance.isStopping && !hasMadeAll(self.config.requests, shareOfPart(self, instance))) {
    makeRequest(self, instance);
  }
}

export function drawKey(self: Process, number: number): string {
  const { keys, skew } = self.config;
  if (keys === 0) return self.id;
  return `user-${zipfRank(keys, skew, (n, below) => self.draw(n === 0 ? ['user', number] : ['user', number, n], below))}`;
}

const MIX_STEPS = 1_000_000_000;

function drawEndpoint(self: Process, number: number): string {
  const endpoints = listEndpoints(self.config);
  if (endpoints.length === 1) return '';
  let left = self.draw(['endpoint', number], MIX_STEPS) / MIX_STEPS;
  return (endpoints.find(({ share = 0 }) => (left -= share) < 0) ?? endpoints.at(-1)!).name;
}

export function makeRequest(self: Process, instance: Instance): void {
  const { writes, calls } = self.config;
  const traced = nextTraced(self, instance);
  const id = nextId(self, instance);
  const number = ++instance.begun;
  remember(self, instance);
  const trace = spanOf(self.id, number);
  const logged = typeof traced === 'object' ? traced.key : undefined;
  const named = logged && self.config.endpoints.find(({ name }) => name === logged);
  const key = (named ? undefined : logged) ?? drawKey(self, number);
  const scope = { trace, parent: '', key, write: happens(self, writes, 'write', number), deadline: null };
  const args = { node: self.id, part: instance.part, trace, key };
  self.note('service.request', calls.length === 0 ? { ...args, form: 'publishes' } : args);
  takeSteps(
    self,
    instance,
    createJob(self, id, { kind: 'user' }, scope, named ? named.name : drawEndpoint(self, number)),
    1,
  );
}
