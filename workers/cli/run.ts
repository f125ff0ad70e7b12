import type { Kernel } from '../kernel/kernel.ts';
import { Digest } from '../kernel/digest.ts';
import { decodeText } from '../formats/decode.ts';
import { InputError } from '../formats/input-error.ts';
import { parseJson } from '../formats/json-text.ts';
import { readInterventions } from '../formats/recording.ts';
import type { AddressedIntervention } from '../model/intervention.ts';
import type { Violation } from '../model/invariant.ts';
import type { Scenario } from '../model/scenario.ts';
import { SECOND } from '../model/time.ts';
import { registry } from '../protocols/registry.ts';
import { interventionsOf, kernelOf, run as runKernel } from './execution.ts';
import { duration, readFile, wholeNumber } from './input.ts';
import { prepared } from './prepare.ts';
import { CommandError, jsonText, table } from './terminal.ts';
import type { Terminal } from './terminal.ts';
import { captureFile, tapeFile, type Written } from './written.ts';

export type RunOptions = {
  readonly seed?: string;
  readonly until?: string;
  readonly events?: string;
  readonly with?: string;
  readonly set?: readonly string[];
  readonly bug?: readonly string[];
  readonly tape?: string;
  readonly states?: true;
  readonly pcapng?: string;
  readonly har?: string;
  readonly shiviz?: string;
  readonly json?: true;
};

function summaryOf(scenario: Scenario, kernel: Kernel, digest: string) {
  const { world, folds } = kernel;
  return {
    scenario: scenario.id,
    seed: scenario.seed,
    events: world.event,
    time: world.time,
    digest,
    violations: world.violations,
    losses: world.losses,
    metrics: folds.metricValues(world),
    drops: world.drops,
  };
}

function seconds(time: number): string {
  return `${time / SECOND} s`;
}

/** For reading; `--json` has every digit. */
function rounded(value: number | null): string {
  return value === null ? '–' : String(Math.round(value * 1000) / 1000);
}

/** The first one of each invariant: the others say only that it goes on. */
function violationsText(violations: readonly Violation[]): string {
  const firsts = violations.filter((violation, at) => violations.findIndex((other) => other.invariant === violation.invariant) === at);
  return firsts.map(({ invariant, event, time }) => `${invariant} at event ${event} (${seconds(time)})`).join(', ') || 'none';
}

function entriesText(entries: readonly (readonly [string, number | null])[]): string {
  return entries.length === 0 ? 'none' : entries.map(([name, value]) => `${name} ${rounded(value)}`).join(', ');
}

function summaryTable(summary: ReturnType<typeof summaryOf>): string {
  const rows: readonly (readonly [string, string])[] = [
    ['seed', String(summary.seed)],
    ['events', String(summary.events)],
    ['time', seconds(summary.time)],
    ['digest', summary.digest],
    ['violations', violationsText(summary.violations)],
    ...(summary.losses.length === 0 ? [] : [['losses', violationsText(summary.losses)] as const]),
    ['drops', entriesText(Object.entries(summary.drops))],
    ...Object.entries(summary.metrics).map(([name, value]) => [name, rounded(value)] as const),
  ];
  return table(['scenario', summary.scenario], rows);
}

function filesOf(options: RunOptions, scenario: Scenario, interventions: readonly AddressedIntervention[]): readonly Written[] {
  const { tape, states } = options;
  const captures = (['pcapng', 'har', 'shiviz'] as const).flatMap((form) => {
    const name = options[form];
    return name === undefined ? [] : [captureFile(name, scenario, interventions, form)];
  });
  return [...(tape === undefined ? [] : [tapeFile(tape, scenario, interventions, states === true)]), ...captures];
}

/** Runs a scenario. @returns 1 when an invariant was violated */
export async function run(name: string, options: RunOptions, terminal: Terminal): Promise<number> {
  if (options.states && options.tape === undefined) throw new CommandError('--states says what a tape holds: name its file with --tape FILE');
  const scenario = prepared(name, options);
  const until = options.until === undefined ? undefined : duration('--until', options.until);
  const events = options.events === undefined ? undefined : wholeNumber('--events', options.events);
  const added = options.with === undefined ? [] : readFile(options.with, (_, bytes) => readInterventions(parseJson(decodeText(bytes)), scenario, registry));
  const interventions = interventionsOf(scenario, added);
  const kernel = kernelOf(scenario, interventions);
  const atQuiescence = until === undefined && events === undefined;
  const end = { until: until ?? (atQuiescence ? scenario.horizon : Infinity), events: events ?? Infinity, atQuiescence };
  const digest = new Digest();
  const files = filesOf(options, scenario, interventions);
  kernel.detail = { views: options.tape !== undefined, states: files.length > 0 };
  let stopped: InputError | null = null;
  try {
    runKernel(kernel, end, terminal, (event) => {
      digest.add(event);
      for (const file of files) file.take(event);
    });
  } catch (error) {
    // What came before the stop is still worth telling: the violation that explains it, most of all.
    if (!(error instanceof InputError)) throw error;
    stopped = error;
  } finally {
    for (const file of files) file.close();
  }
  const summary = summaryOf(scenario, kernel, digest.value());
  await terminal.write(options.json ? jsonText(summary) : summaryTable(summary));
  if (stopped) throw stopped;
  return summary.violations.length > 0 ? 1 : 0;
}

