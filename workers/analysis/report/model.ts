/** The report's section on the model: values measured on the real system, and assumed values. */
import { formatFigure } from '../../core/model/presentation/answer.ts';
import { listEndpoints } from '../../core/model/recorded.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { UNLIMITED } from '../../core/model/setting.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { writeEventsLine } from '../../io/scenarios/short/events-line.ts';
import { importWarnings } from '../../io/scenarios/short/expand.ts';
import { numberOf, type Part } from '../../protocols/systems/parts/part.ts';
import { formatDelay } from '../runs/effect/words.ts';
import type { Runnable } from '../runs/run.ts';
import { markup, type Markup } from './markup.ts';
import type { Text } from './report.ts';

/** The mean over a part's endpoints, where it has steps. */
function meanWorkOf(part: Part): Nanoseconds {
  if (!part.endpoints) return numberOf(part, 'work');
  const steps = part.endpoints.flatMap((endpoint) => endpoint.steps);
  const sum = steps.reduce((total, step) => total + ('work' in step ? Number(step.work['work'] ?? 0) : 0), 0);
  return sum / part.endpoints.length;
}

/** Describes the timeouts of individual calls. */
function describeCalls({ endpoints = [] }: Part, text: Text): string[] {
  const calls = endpoints.flatMap(({ steps }) => steps).flatMap((step) => ('calls' in step ? step.calls : []));
  const words = calls.flatMap(({ to, options: { timeout } }) =>
    typeof timeout === 'number' && timeout > 0 ? text('report.call.timeout', { to, value: formatDelay(timeout) }) : [],
  );
  return [...new Set(words)];
}

/** The settings on which capacity and failures depend most. Those that a kind of part lacks are NaN. */
function describePart(part: Part, text: Text): string {
  const isReplayed = ['users', 'curve', 'trace'].some((name) => name in part.settings);
  const values = {
    count: numberOf(part, 'count') > 1 && numberOf(part, 'count'),
    brokers: numberOf(part, 'brokers') > 1 && numberOf(part, 'brokers'),
    rate: !isReplayed && numberOf(part, 'rate') * numberOf(part, 'scale'),
    users: numberOf(part, 'users'),
    workers: numberOf(part, 'workers') < UNLIMITED && numberOf(part, 'workers'),
    connections: numberOf(part, 'connections') < UNLIMITED && numberOf(part, 'connections'),
    work: meanWorkOf(part) > 0 && formatDelay(meanWorkOf(part)),
    timeout: numberOf(part, 'timeout') > 0 && formatDelay(numberOf(part, 'timeout')),
    retries: 'retries' in part.settings && numberOf(part, 'retries'),
  };
  const words = Object.entries(values).flatMap(([name, value]) =>
    value ? text(`report.part.${name as keyof typeof values}`, { value: formatFigure('', value) }) : [],
  );
  const { like } = part.settings;
  return [
    typeof like === 'string' ? like : text(`report.kind.${part.is}`),
    ...words,
    ...describeCalls(part, text),
  ].join(text('report.separator'));
}

/** @param limiting the part that sets the capacity */
export function writeAssumed(subject: Runnable, parts: readonly Part[], limiting: string | null, text: Text): Markup {
  const { topology, processes, interventions } = subject.scenario;
  const atStart = interventions.filter(({ at }) => at.time === 0);
  const latencies = topology.links.flatMap(({ directions }) => directions.map(({ latency }) => latency));
  const extremes = [
    latencies.reduce((a, b) => Math.min(a, b), Infinity),
    latencies.reduce((a, b) => Math.max(a, b), 0),
  ];
  const time = [...new Set(extremes.map(formatDelay))].join(' – ');
  const protocols = [...new Set(processes.map(({ protocol }) => protocol))].join(text('report.separator'));
  const row = (name: string, value: string, isMarked = false): Markup =>
    markup`<tr${isMarked && markup` class="marked"`}><th>${name}</th><td>${value}</td></tr>`;
  const rows = [
    parts.map((part) => row(part.name, describePart(part, text), part.name === limiting)),
    parts.length === 0 &&
      row(text('report.assumed.nodes'), text('report.assumed.runs', { count: topology.nodes.length, protocols })),
    latencies.length > 0 && row(text('report.assumed.links'), text('report.assumed.latency', { time })),
    atStart.length > 0 && row(text('report.assumed.events'), writeEventsLine(atStart, subject.registry)),
  ];
  const means = text(parts.some(({ name }) => name === limiting) ? 'report.assumed.limit' : 'report.assumed.means');
  return markup`<section><h2>${text('report.assumed')}</h2><p>${means}</p><table>${rows}</table></section>`;
}

/** Null unless the model was imported from a configuration file. */
export function writeGuessed({ source }: Scenario, text: Text): Markup | null {
  const items = importWarnings(source?.document ?? {}).map(({ key, args }) => {
    const slots = Object.entries(args).map(([slot, value]) => [slot, [value].flat().join(text('report.separator'))]);
    return markup`<li>${text(`report.${key}`, Object.fromEntries(slots))}</li>`;
  });
  return items.length === 0 ? null : markup`<section><h2>${text('report.guessed')}</h2><ul>${items}</ul></section>`;
}

/** Null unless the model was fitted to a recording. */
export function writeMeasured({ source }: Scenario, text: Text): Markup | null {
  const rows = listEndpoints(source?.document).map(({ name, recorded, simulated, misses }) => {
    const delays = { recorded: formatDelay(recorded.p99), simulated: formatDelay(simulated.p99) };
    return markup`<tr${misses && markup` class="missed"`}><th>${name}</th><td>${text('report.measured.endpoint', delays)}</td></tr>`;
  });
  if (rows.length === 0) return null;
  return markup`<section><h2>${text('report.measured')}</h2><p>${text('report.measured.means')}</p><table>${rows}</table></section>`;
}
