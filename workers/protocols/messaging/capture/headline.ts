/** Recorded traffic is measured by its requests: those that begin a trace, or the HTTP of an archive or a capture. */
import type { TimedWork } from '../../../core/model/headline.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { configOf } from '../../shared/folds/access.ts';
import { timedByNotes } from '../../shared/folds/headline.ts';
import { contentsOf } from './contents.ts';
import { capture } from './protocol.ts';
import type { Config } from './state.ts';
import { callsIn, delayOf, hasFailed, hasServices, listSlowFailures } from './traces.ts';

const configIn = ({ processes }: Scenario): Partial<Config> => processes[0]!.config;

function httpRequestsIn(config: Partial<Config>): Config['requests'] {
  return hasServices(config) ? [] : (contentsOf(config).requests ?? []);
}

/** When each HTTP request begins and ends. No packet marks the start of a DNS lookup, or an archived response's end. */
function listHttpWork(scenario: Scenario): TimedWork[] {
  const requests = httpRequestsIn(configIn(scenario));
  const slow = new Set(listSlowFailures(requests));
  const entries = requests.flatMap((request, index): TimedWork[] => [
    { time: request.start, key: String(index), does: 'request' },
    {
      time: request.start + delayOf(request),
      key: String(index),
      does: slow.has(request) ? 'timeOut' : hasFailed(request) ? 'fail' : 'deliver',
    },
  ]);
  return entries.sort((a, b) => a.time - b.time);
}

/** The failed requests of which the recording does not say how long they waited. */
export function countUntimedFailures(scenario: Scenario): number {
  if (scenario.processes[0]?.protocol !== capture.name) return 0;
  const config = configIn(scenario);
  const failed = [...callsIn(config).roots, ...httpRequestsIn(config)].filter(hasFailed);
  return failed.filter(({ phases }) => phases.slice(-2).every((phase) => phase === 0)).length;
}

export const captureHeadline = timedByNotes({
  unit: 'requests',
  concerns: ({ processes }) => processes.some(({ config }) => hasServices(config) || httpRequestsIn(config).length > 0),
  // The slowest requests must not set their own deadline, so the median and p95 stand for the mean and p99.
  needs(scenario, _group, statistic) {
    const config = configIn(scenario);
    const answered = [...callsIn(config).roots, ...httpRequestsIn(config)].filter((request) => !hasFailed(request));
    const delays = answered.map(delayOf).sort((a, b) => a - b);
    return delays[Math.floor((statistic === 'mean' ? 0.5 : 0.95) * (delays.length - 1))] ?? 0;
  },
  lacksOutcomes: (scenario) =>
    configIn(scenario).warnings?.some(({ key }) => key === 'warning.spans-no-status') ?? false,
  timetable: listHttpWork,
  on: ['timer', 'receive'],
  notes: {
    'capture.span-sent'(work, { step, request }) {
      if (request !== null && (step === 'call' || step === 'message')) work.request(String(request));
    },
    'capture.span-got'(work, { step, request }, { worldView }) {
      if (request !== null && step === 'answer') work.deliver(String(request));
      if (request === null || step !== 'failure') return;
      const { timedOut } = callsIn(configOf(capture, worldView, worldView.nodes[0]!) ?? {});
      if (timedOut.has(Number(request))) work.timeOut(String(request));
      else work.fail(String(request));
    },
  },
});
