import type { Kernel } from '../../core/kernel/kernel.ts';
import { Digest } from '../../core/tape/digest.ts';
import { decodeText } from '../../io/text/decode.ts';
import { InputError } from '../../io/text/input-error.ts';
import { parseJson } from '../../io/text/json-text.ts';
import { readInterventions } from '../../io/recordings/recording.ts';
import { recordingWarnings } from '../../io/recordings/replay-report.ts';
import { warningsOf, type WrittenWarning } from '../../io/scenarios/warnings.ts';
import { firstViolations, type Violation } from '../../core/model/invariant.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { SECOND } from '../../core/model/time.ts';
import { registry } from '../../protocols/registry.ts';
import { interventionsOf, kernelOf, runUntilInterrupted, type End } from './execution.ts';
import { duration, findRun, inputsOf, readFile, wholeNumber } from '../system/input.ts';
import { interruptedStatus } from '../system/interrupt.ts';
import { checkOutputs } from '../system/output.ts';
import { prepared } from './prepare.ts';
import { CommandError, jsonText, table } from '../system/terminal.ts';
import type { Terminal } from '../system/terminal.ts';
import { checkHeap, warn } from './warnings.ts';
import { outputsOf, RunFiles } from './run-files.ts';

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

export function violationsText(violations: readonly Violation[]): string {
  return (
    firstViolations(violations)
      .map(({ invariant, event, time }) => `${invariant} at event ${event} (${seconds(time)})`)
      .join(', ') || 'none'
  );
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

type Outcome = { readonly digest: string; readonly interrupted: boolean; readonly stopped: InputError | null };

/** Runs a kernel and writes the files. An interrupted run writes none: a part must not replace an earlier whole. */
async function runIntoFiles(
  kernel: Kernel,
  end: End,
  options: RunOptions,
  terminal: Terminal,
  signal: AbortSignal | undefined,
): Promise<Outcome> {
  const digest = new Digest();
  const files = new RunFiles();
  try {
    files.open(options, kernel.setup.scenario, kernel.setup.interventions);
    kernel.detail = { views: options.tape !== undefined, states: !files.isEmpty };
    const ended = await runUntilInterrupted(kernel, end, terminal, signal, (event) => {
      digest.add(event);
      files.take(event);
    });
    if (ended) files.commit();
    return { digest: digest.value(), interrupted: !ended, stopped: null };
  } catch (error) {
    // What came before the stop is still worth telling: the violation that explains it, most of all.
    if (!(error instanceof InputError && kernel.halt)) throw error;
    files.commit();
    return { digest: digest.value(), interrupted: false, stopped: error };
  } finally {
    files.close();
  }
}

function interruptedText(events: number, options: RunOptions): string {
  const hasFiles = Object.values(outputsOf(options)).some((file) => file !== undefined);
  const advice = hasFiles ? `; no file was created or replaced (--events ${events} writes the run up to here)` : '';
  return `netsplit: interrupted after ${events} events: the result is partial${advice}`;
}

/** Says the warnings, and returns them. @throws InputError where the run cannot fit into memory */
function checkedSize(
  scenario: Scenario,
  until: number | undefined,
  events: number | undefined,
  terminal: Terminal,
): WrittenWarning[] {
  // So many events may fit where the whole run does not.
  if (events === undefined) checkHeap(scenario, until ?? scenario.horizon);
  return warn(warningsOf(scenario, registry), terminal);
}

/** Runs a scenario. @returns 1 when an invariant was violated */
export async function run(name: string, options: RunOptions, terminal: Terminal): Promise<number> {
  if (options.states && options.tape === undefined) {
    throw new CommandError('--states says what a tape holds: name its file with --tape FILE');
  }
  checkOutputs(outputsOf(options), inputsOf(name, options));
  const found = await findRun(name);
  const scenario = prepared(found.scenario, options);
  const until = options.until === undefined ? undefined : duration('--until', options.until);
  const events = options.events === undefined ? undefined : wholeNumber('--events', options.events);
  const added =
    options.with === undefined
      ? []
      : readFile(options.with, (_, bytes) => readInterventions(parseJson(decodeText(bytes)), scenario, registry));
  const interventions = interventionsOf(scenario, added);
  const ofRecording = warn(found.recording ? recordingWarnings(found.recording, registry) : [], terminal);
  const warnings = [...ofRecording, ...checkedSize({ ...scenario, interventions }, until, events, terminal)];
  const kernel = kernelOf(scenario, interventions);
  const atQuiescence = until === undefined && events === undefined;
  // A recording may look at an event beyond the horizon.
  const eventsMin = atQuiescence ? (found.recording?.playhead ?? -1) + 1 : 0;
  const end = {
    until: until ?? (atQuiescence ? scenario.horizon : Infinity),
    events: events ?? Infinity,
    atQuiescence,
    eventsMin,
  };
  const signal = terminal.catchInterrupt?.();
  const { digest, interrupted, stopped } = await runIntoFiles(kernel, end, options, terminal, signal);
  const summary = { ...summaryOf(scenario, kernel, digest), warnings, ...(interrupted && { interrupted }) };
  await terminal.write(options.json ? jsonText(summary) : summaryTable(summary));
  if (stopped) throw stopped;
  if (interrupted) terminal.fail(interruptedText(summary.events, options));
  if (summary.violations.length > 0) return 1;
  return interrupted ? interruptedStatus(signal) : 0;
}
