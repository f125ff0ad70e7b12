/** Clients: requests arrive at times that depend on nothing but the seed, whatever is under way (an open loop). */
import { gap } from '../../balancing/balance/client.ts';
import { nextId, remember } from './ids.ts';
import { beginCalls, happens } from './jobs.ts';
import type { Instance, Process } from './state.ts';
import { spanOf } from './trace.ts';

/** The rate and the number of requests are those of the whole part, and its instances share them. */
export function planRequest(self: Process, { begun, since }: Instance): void {
  const { rate, requests, clients: all } = self.config;
  const place = all.indexOf(self.id);
  const clients = all.length;
  if (rate <= 0 || (requests > 0 && begun * clients + place >= requests)) return self.clearTimer('next');
  self.setTimer('next', Math.max(0, since + gap(self, { begun, place, clients }) - self.monotonic));
}

export function makeRequest(self: Process, instance: Instance): void {
  const { keys, writes, calls } = self.config;
  const id = nextId(self, instance);
  const number = ++instance.begun;
  remember(self, instance);
  const trace = spanOf(self.id, number);
  const key = keys === 0 ? self.id : `user-${self.draw(['user', number], keys) + 1}`;
  const scope = { trace, parent: '', key, write: happens(self, writes, 'write', number), deadline: null };
  self.note('service.request', {
    node: self.id,
    part: instance.part,
    trace,
    key,
    ...(calls.length === 0 && { form: 'publishes' }),
  });
  beginCalls(self, instance, { id, source: { kind: 'user' }, scope, arrivedAt: self.monotonic });
}
