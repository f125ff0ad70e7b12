import type { Kernel } from '../../core/kernel/kernel.ts';
import { decodeText } from '../../io/text/decode.ts';
import { InputError } from '../../io/text/input-error.ts';
import { parseJson } from '../../io/text/json-text.ts';
import { readInterventions } from '../../io/recordings/recording.ts';
import { recordingWarnings } from '../../io/recordings/replay-report.ts';
import { warningsOf } from '../../io/scenarios/warnings.ts';
import { firstViolations, type Violation } from '../../core/model/invariant.ts';
import type { PartLoad } from '../../core/model/presentation/chart.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { SECOND } from '../../core/model/time.ts';
import { interventionsOf, kernelOf, nativeDigest, runUntilInterrupted } from './execution.ts';
import { summaryOf, type End } from '../../analysis/run-to-end.ts';
import { duration, findRun, inputsOf, readFile, wholeNumber } from '../system/input.ts';
import { interruptedStatus } from '../system/interrupt.ts';
import { checkOutputs } from '../system/output.ts';
import { prepared } from './prepare.ts';
import { CommandError, jsonText, table } from '../system/terminal.ts';
import type { Terminal } from '../system/terminal.ts';
import { captureOptionsOf, type CaptureFlags } from './capture-options.ts';
import { checkHeap, warn } from './warnings.ts';
import { outputsOf, RunFiles } from './run-files.ts';
import type { Catalog } from '../../protocols/catalog.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Recording } from '../../service/contract.ts';
import type { AddressedIntervention } from '../../core/model/intervention.ts';

export type RunOptions = CaptureFlags & {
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
  /** False with `--no-digest`. */
  readonly digest: boolean;
  readonly json?: true;
};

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

function partText({ instances, utilisation, utilisationMax, waiting, done, failed }: PartLoad): string {
  const busiest = instances > 1 ? ` (busiest of ${instances}: ${Math.round(100 * utilisationMax)}%)` : '';
  return `${Math.round(100 * utilisation)}% busy${busiest}, ${waiting} waiting, ${done} done, ${failed} failed`;
}

function summaryTable(summary: ReturnType<typeof summaryOf>): string {
  const rows: readonly (readonly [string, string])[] = [
    ['seed', String(summary.seed)],
    ['events', String(summary.events)],
    ['time', seconds(summary.time)],
    ...(summary.digest === null ? [] : [['digest', summary.digest] as const]),
    ['violations', violationsText(summary.violations)],
    ...(summary.losses.length === 0 ? [] : [['losses', violationsText(summary.losses)] as const]),
    ['drops', entriesText(Object.entries(summary.drops))],
    ['headline', entriesText(Object.entries(summary.headline))],
    ...(summary.bottleneck === undefined ? [] : [['bottleneck', summary.bottleneck] as const]),
    ...(summary.parts ?? []).map((part) => [`part ${part.name}`, partText(part)] as const),
    ...Object.entries(summary.metrics).map(([name, value]) => [name, rounded(value)] as const),
  ];
  return table(['scenario', summary.scenario], rows);
}

const LEFT_OUT = "netsplit: an algorithm's messages have no wire format, so the capture lacks them; --tape has them";

type Outcome = { readonly digest: string | null; readonly interrupted: boolean; readonly stopped: InputError | null };

/** Runs a kernel and writes the files. An interrupted run writes none: a part must not replace an earlier whole. */
async function runIntoFiles(
  kernel: Kernel,
  end: End,
  options: RunOptions,
  terminal: Terminal,
  signal: AbortSignal | undefined,
): Promise<Outcome> {
  const digest = options.digest ? nativeDigest() : null;
  const files = new RunFiles();
  try {
    files.open(options, kernel.setup);
    kernel.detail = { views: options.tape !== undefined, states: !files.isEmpty };
    const ended = await runUntilInterrupted(kernel, end, terminal, signal, (event) => {
      digest?.add(event);
      files.take(event);
    });
    if (ended) files.commit();
    if (ended && files.hasLeftOut) terminal.fail(LEFT_OUT);
    return { digest: digest?.value() ?? null, interrupted: !ended, stopped: null };
  } catch (error) {
    // What came before the stop is still worth telling: the violation that explains it, most of all.
    if (!(error instanceof InputError && kernel.halt)) throw error;
    files.commit();
    return { digest: digest?.value() ?? null, interrupted: false, stopped: error };
  } finally {
    files.close();
  }
}

function interruptedText(events: number, options: RunOptions): string {
  const hasFiles = Object.values(outputsOf(options)).some((file) => file !== undefined);
  const advice = hasFiles ? `; no file was created or replaced (--events ${events} writes the run up to here)` : '';
  return `netsplit: interrupted after ${events} events: the result is partial${advice}`;
}

/** Without `--until` and `--events` a run ends at its horizon or at rest, but not before a recording's playhead. */
function endOf(options: RunOptions, { horizon }: Scenario, recording: Recording | undefined): End {
  const until = options.until === undefined ? Infinity : duration('--until', options.until);
  const events = options.events === undefined ? Infinity : wholeNumber('--events', options.events);
  if (until < Infinity || events < Infinity) return { until, events, atQuiescence: false };
  return { until: horizon, events, atQuiescence: true, eventsMin: (recording?.playhead ?? -1) + 1 };
}

/** The interventions of `--with`. */
function addedInterventions(file: string | undefined, scenario: Scenario, registry: Registry): AddressedIntervention[] {
  if (file === undefined) return [];
  return readFile(file, (_, bytes) => readInterventions(parseJson(decodeText(bytes)), scenario, registry));
}

/** Runs a scenario. @returns 1 when an invariant was violated */
export async function run(name: string, options: RunOptions, terminal: Terminal, catalog: Catalog): Promise<number> {
  if (options.states && options.tape === undefined) {
    throw new CommandError('--states says what a tape holds: name its file with --tape FILE');
  }
  checkOutputs(outputsOf(options), await inputsOf(name, options, catalog));
  const { recording, ...found } = await findRun(name, catalog, {
    capture: captureOptionsOf(options),
    mask: options.mask,
    terminal,
  });
  const { scenario, registry } = prepared(found, options);
  const end = endOf(options, scenario, recording);
  const interventions = interventionsOf(scenario, addedInterventions(options.with, scenario, registry));
  // So many events may fit where the whole run does not.
  if (end.events === Infinity) checkHeap({ ...scenario, interventions }, registry, end.until);
  const ofRecording = recording ? recordingWarnings(recording, registry) : [];
  const warnings = warn([...ofRecording, ...warningsOf({ ...scenario, interventions }, registry)], terminal);
  const kernel = kernelOf(scenario, interventions, registry);
  const signal = terminal.catchInterrupt?.();
  const { digest, interrupted, stopped } = await runIntoFiles(kernel, end, options, terminal, signal);
  const summary = { ...summaryOf(scenario, kernel, digest), warnings, ...(interrupted && { interrupted }) };
  await terminal.write(options.json ? jsonText(summary) : summaryTable(summary));
  if (stopped) throw stopped;
  if (interrupted) terminal.fail(interruptedText(summary.events, options));
  if (summary.violations.length > 0) return 1;
  return interrupted ? interruptedStatus(signal) : 0;
}
