/** Clients: requests arrive whatever is under way (an open loop), or a number of users make them (a closed one). */
import { arrivalGap, hasMadeAll } from '../../shared/requests/arrivals.ts';
import { nextId, remember } from './ids.ts';
import { beginCalls, happens } from './jobs.ts';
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

export function planRequest(self: Process, instance: Instance): void {
  const { config } = self;
  const share = shareOfPart(self, instance);
  if (config.users > 0 || config.rate <= 0 || hasMadeAll(config.requests, share)) return self.clearTimer('next');
  self.setTimer('next', Math.max(0, instance.since + arrivalGap(self, config, share) - self.monotonic));
}

export function wakeUser(self: Process, instance: Instance): void {
  if (!instance.isStopping && !hasMadeAll(self.config.requests, shareOfPart(self, instance))) {
    makeRequest(self, instance);
  }
}

export function makeRequest(self: Process, instance: Instance): void {
  const { keys, writes, calls } = self.config;
  const id = nextId(self, instance);
  const number = ++instance.begun;
  remember(self, instance);
  const trace = spanOf(self.id, number);
  const key = keys === 0 ? self.id : `user-${self.draw(['user', number], keys) + 1}`;
  const scope = { trace, parent: '', key, write: happens(self, writes, 'write', number), deadline: null };
  const args = { node: self.id, part: instance.part, trace, key };
  self.note('service.request', calls.length === 0 ? { ...args, form: 'publishes' } : args);
  beginCalls(self, instance, { id, source: { kind: 'user' }, scope, arrivedAt: self.monotonic });
}
