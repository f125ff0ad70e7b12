/** Recorded traffic is measured by its requests: those that begin a trace, or the HTTP of an archive or a capture. */
import type { TimedWork } from '../../../core/model/headline.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { timedByNotes } from '../../shared/folds/headline.ts';
import { contentsOf } from './contents.ts';
import type { Config } from './state.ts';
import { callsIn, delayOf, hasFailed, hasServices } from './traces.ts';

const configIn = ({ processes }: Scenario): Partial<Config> => processes[0]!.config;

function httpRequestsIn(config: Partial<Config>): Config['requests'] {
  return hasServices(config) ? [] : (contentsOf(config).requests ?? []);
}

/** No packet marks the start of a DNS lookup, or the end of an archive's response. */
function listHttpWork(scenario: Scenario): TimedWork[] {
  const entries = httpRequestsIn(configIn(scenario)).flatMap((request, index): TimedWork[] => [
    { time: request.start, key: String(index), does: 'request' },
    { time: request.start + delayOf(request), key: String(index), does: hasFailed(request) ? 'fail' : 'deliver' },
  ]);
  return entries.sort((a, b) => a.time - b.time);
}

export const captureHeadline = timedByNotes({
  unit: 'requests',
  concerns: ({ processes }) => processes.some(({ config }) => hasServices(config) || httpRequestsIn(config).length > 0),
  // The slowest requests must not set their own deadline, so the median and p95 stand for the mean and p99.
  needs(scenario, _group, statistic) {
    const config = configIn(scenario);
    const answered = httpRequestsIn(config).filter((request) => !hasFailed(request));
    const delays = [...callsIn(config).roots, ...answered].map(delayOf).sort((a, b) => a - b);
    return delays[Math.floor((statistic === 'mean' ? 0.5 : 0.95) * (delays.length - 1))] ?? 0;
  },
  startsAtOnce: () => true,
  timetable: listHttpWork,
  on: ['timer', 'receive'],
  notes: {
    'capture.span-sent'(work, { step, request }) {
      if (request !== null && (step === 'call' || step === 'message')) work.request(String(request));
    },
    'capture.span-got'(work, { step, request }) {
      if (request !== null && step === 'answer') work.deliver(String(request));
      if (request !== null && step === 'failure') work.fail(String(request));
    },
  },
});
