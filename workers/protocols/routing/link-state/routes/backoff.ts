import { MILLISECOND } from '../../../../core/model/time.ts';
import type { Process } from '../neighbours.ts';
import type { Backoff, State } from '../state.ts';

/** The names of the states in RFC 8405. */
const names: { readonly [backoff in Backoff]: string } = { quiet: 'QUIET', short: 'SHORT_WAIT', long: 'LONG_WAIT' };

/**
 * Schedules an SPF run after a change of the database, with the back-off delay of RFC 8405 (section 5.1, transitions 1,
 * 2 and 4). The RFC's learn and hold-down timers change no routes, so they are background timers: the simulation may
 * count as quiescent while they run.
 */
export function scheduleSpf(self: Process, state: State): State {
  const { backoff, due } = state.spf;
  const { config } = self;
  self.setTimer('spf-holddown', config.spfHolddown, true);
  if (backoff === 'quiet') self.setTimer('spf-learn', config.spfLearn, true);
  const after = backoff === 'quiet' ? 'short' : backoff;
  if (due !== null) return { ...state, spf: { ...state.spf, backoff: after } };
  const base = self.bug('spf-for-every-lsa')
    ? 0
    : { quiet: config.spfInitial, short: config.spfShort, long: config.spfLong }[backoff];
  const delay = base + (config.lateRouter === self.id ? config.lateBy : 0);
  self.setTimer('spf', delay);
  self.note('link-state.spf-scheduled', { node: self.id, delay: delay / MILLISECOND, backoff: names[backoff] });
  return { ...state, spf: { ...state.spf, backoff: after, due: self.monotonic + delay } };
}

/**
 * Switches to the long SPF delay once TIME_TO_LEARN has passed, because changes that go on for so long come from more
 * than a single failure (RFC 8405, transition 3).
 */
export function learnExpired(state: State): State {
  return { ...state, spf: { ...state.spf, backoff: 'long' } };
}

/**
 * Returns the SPF back-off to QUIET, since nothing has changed for the hold-down interval (RFC 8405, transitions 5 and
 * 6).
 */
export function holddownExpired(self: Process, state: State): State {
  self.clearTimer('spf-learn');
  return { ...state, spf: { ...state.spf, backoff: 'quiet' } };
}
