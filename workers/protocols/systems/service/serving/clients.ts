/** Clients: in an open loop requests arrive regardless of those in flight; in a closed loop users make them. */
import { drawKey, hasMadeAll, planRequest, tracedRequest } from '../../../shared/requests/clients.ts';
import { listEndpoints } from '../endpoints.ts';
import { takeSteps } from './steps.ts';
import { nextId, remember } from '../ids.ts';
import { createJob, happens } from './jobs.ts';
import type { Instance, Process } from '../state.ts';
import { startThinking } from './thinking.ts';
import { spanOf } from '../trace.ts';
import { pickByWeight } from './weighted.ts';

/** The rate, users and request count are set for the whole part, and divided among its instances. */
function shareOfPart({ id, config: { clients } }: Process, { begun, since }: Instance) {
  return { begun, since, place: clients.indexOf(id), clients: clients.length };
}

export function startClients(self: Process, instance: Instance): void {
  const { place, clients } = shareOfPart(self, instance);
  for (let user = place; user < self.config.users; user += clients) {
    startThinking(self, instance, nextId(self, instance));
  }
  planArrival(self, instance);
}

export function planArrival(self: Process, instance: Instance): void {
  const { config, monotonic } = self;
  const { users, trace, start } = config;
  if (users > 0) return;
  const replay = trace.length > 0 ? { trace, start, catchesUp: false } : null;
  instance.begun = planRequest(self, monotonic, config, replay, shareOfPart(self, instance));
}

export function wakeUser(self: Process, instance: Instance): void {
  if (!instance.isStopping && !hasMadeAll(self.config, shareOfPart(self, instance))) {
    makeRequest(self, instance);
  }
}

const MIX_STEPS = 1_000_000_000;

function drawEndpoint(self: Process, number: number): string {
  const endpoints = listEndpoints(self.config);
  if (endpoints.length === 1) return '';
  const point = self.draw(['endpoint', number], MIX_STEPS) / MIX_STEPS;
  return pickByWeight(endpoints, ({ share = 0 }) => share, point).name;
}

export function makeRequest(self: Process, instance: Instance): void {
  const { writes, calls } = self.config;
  const logged = tracedRequest(self.config.trace, shareOfPart(self, instance)).key;
  const id = nextId(self, instance);
  const number = ++instance.begun;
  remember(self, instance);
  const trace = spanOf(self.id, number);
  const named = logged && self.config.endpoints.find(({ name }) => name === logged);
  const key = (named ? undefined : logged) ?? drawKey(self, self.config, 'user', number);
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
