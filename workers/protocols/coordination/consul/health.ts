/** The health check of an instance: the agent probes its service, or the service reports within a TTL. */
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { ask } from './requests.ts';
import type { AgentState, Config, Process } from './state.ts';

/** An agent raises a shorter interval to this one (`checks.MinInterval`). */
export const CHECK_INTERVAL_MIN = SECOND;
/** How many times a program with a TTL check reports within one TTL. */
const REPORTS = 3;

function intervalOf({ check, checkInterval }: Config): Nanoseconds {
  return check === 'ttl' ? checkInterval : Math.max(CHECK_INTERVAL_MIN, checkInterval);
}

/** With a TTL check the program reports at once. An agent's first probe is at a random time in the first interval. */
export function planFirstCheck(self: Process): void {
  self.setTimer('check', self.config.check === 'ttl' ? 0 : self.random(intervalOf(self.config)));
}

export function checked(self: Process, before: AgentState): AgentState {
  const { works } = before;
  const interval = intervalOf(self.config);
  self.setTimer('check', self.config.check === 'ttl' && works ? Math.ceil(interval / REPORTS) : interval);
  const state = { ...before, passing: works, checkedAt: self.monotonic };
  if (before.passing === works) return state;
  self.note('consul.check', { node: self.id, interval: interval / SECOND, form: works ? 'passing' : 'critical' });
  return ask(self, state, 'register');
}

/** The service fails or recovers. The agent learns of it with its next check. */
export function changeProgram(self: Process, state: AgentState, works: boolean): AgentState {
  if (state.role !== 'instance' || state.works === works) return state;
  self.note('consul.program', { node: self.id, ...(works && { form: 'recovered' }) });
  // With a TTL check, a recovered program reports at once. The TTL runs from its last report.
  if (self.config.check === 'ttl' && state.phase === 'running') {
    self.setTimer('check', works ? 0 : Math.max(0, state.checkedAt + self.config.checkInterval - self.monotonic));
  }
  return { ...state, works };
}
