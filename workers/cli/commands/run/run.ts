import type { Kernel } from '../../../core/kernel/kernel.ts';
import { InputError } from '../../../io/text/input-error.ts';
import { recordingWarnings } from '../../../io/recordings/replay-report.ts';
import { registryFor } from '../../../io/scenarios/needs.ts';
import { isAboutEnd, warningsOf } from '../../../io/scenarios/warnings.ts';
import type { WrittenWarning } from '../../../io/scenarios/written-warning.ts';
import type { StepTables } from '../../../core/model/presentation/steps.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { nativeDigest, runUntilInterrupted, showPauses } from '../shared/execution.ts';
import { measuredAt, nextEventBy, summaryOf, usualEnd, type End } from '../../../analysis/run-to-end.ts';
import { duration, findRun, inputsOf, wholeNumber } from '../../system/input.ts';
import { interruptedStatus, isInterrupted } from '../../system/interrupt.ts';
import { checkOutputs, emptyFileText, writeFile } from '../../system/output.ts';
import { networkWarnings } from './replay.ts';
import { addedInterventions, prepared, warnOfUnusedSimulate, type ScenarioOptions } from '../shared/prepare.ts';
import { CommandError, jsonText, type Terminal } from '../../system/terminal.ts';
import { StepsReader, stepRecorderOf } from '../../../analysis/steps.ts';
import { checkFormat, stepsWarnings, writeSteps, type StepsOptions } from '../shared/steps.ts';
import { packetWarnings, undecidedWarnings, unsentWarnings } from '../../../analysis/verdicts.ts';
import { captureOptionsOf, warnOfUnusedMask, type CaptureFlags } from '../shared/capture-options.ts';
import { checkHeap, warn } from '../shared/warnings.ts';
import { outcomeLines, summaryText } from './run-summary.ts';
import { Timeseries } from './timeseries.ts';
import { outputsOf, RunFiles, type FileOptions } from './run-files.ts';
import type { Catalog } from '../../../protocols/catalog.ts';
import type { Recording } from '../../../service/contract.ts';
import { strictStatus, type StrictOptions } from '../../system/strict.ts';
import { noEffect } from '../../unused-options.ts';
import { findVerdict, type Verdict } from '../../../analysis/expectations/verdict.ts';
import { withGaps } from '../../../analysis/expectations/gaps.ts';
import { verdictLine } from '../shared/verdict-lines.ts';
import { hasUnreadRequests, isRecorded, judgeRun } from '../../../analysis/figures.ts';
import { kernelOf } from '../../../analysis/runs/run.ts';
import type { Example } from '../../../core/contract/follow.ts';
import { inOrder } from '../../../core/model/intervention.ts';
import type { Context } from '../shared/context.ts';

export type RunOptions = StrictOptions &
  ScenarioOptions &
  FileOptions &
  CaptureFlags &
  StepsOptions & {
    readonly until?: string;
    readonly events?: string;
    readonly with?: string;
    readonly timeseries?: string;
    readonly follow?: Example;
    readonly verbose?: boolean;
    /** False with `--no-digest`. */
    readonly digest: boolean;
  };

const LEFT_OUT = "netsplit: an algorithm's messages have no wire format, so the capture lacks them; --tape has them";

type Outcome = { readonly digest: string | null; readonly interrupted: boolean; readonly stopped: InputError | null };

/** Runs a kernel and writes the files. An interrupted run writes none, so that complete files are not replaced. */
async function runIntoFiles(
  kernel: Kernel,
  end: End,
  options: RunOptions,
  terminal: Terminal,
  signal: AbortSignal | undefined,
  steps: StepsReader | null,
): Promise<Outcome> {
  const digest = options.digest && (options.json || options.verbose) ? nativeDigest() : null;
  const files = new RunFiles();
  const series = options.timeseries === undefined ? null : new Timeseries(kernel);
  const commit = (): void => {
    const time = kernel.halt || end.atQuiescence || end.events < Infinity ? measuredAt(kernel, end) : end.until;
    series?.readUpTo(time);
    if (series) writeFile(options.timeseries!, new TextEncoder().encode(series.csv(time)));
    files.commit(terminal);
    if (series?.isEmpty) terminal.fail(emptyFileText(options.timeseries!, 'the run is shorter than one window'));
  };
  try {
    files.open(options, kernel.setup);
    kernel.detail = { views: options.tape !== undefined, states: !files.isEmpty };
    const ended = await runUntilInterrupted(kernel, end, terminal, signal, (event) => {
      digest?.add(event);
      files.take(event);
      steps?.take(event, kernel);
      series?.readUpTo(Math.min(kernel.nextTime ?? 0, nextEventBy(kernel, end)));
    });
    if (ended) commit();
    if (ended && files.hasLeftOut) terminal.fail(LEFT_OUT);
    return { digest: digest?.value() ?? null, interrupted: !ended, stopped: null };
  } catch (error) {
    // The results before the halt are still reported, above all the violation that explains it.
    if (!(error instanceof InputError && kernel.halt)) throw error;
    commit();
    return { digest: digest?.value() ?? null, interrupted: false, stopped: error };
  } finally {
    files.close();
  }
}

const writesEvents = (options: RunOptions): boolean =>
  Object.values(outputsOf(options)).some((file) => file !== undefined);

function interruptedText(events: number, lacksFiles: boolean): string {
  const advice = lacksFiles ? `; no file was created or replaced (--events ${events} writes the run up to here)` : '';
  return `netsplit: interrupted after ${events} events: the result is partial${advice}`;
}

const INTERRUPTED = { text: 'The command was interrupted.' };

/** Letting Node look for a signal costs as much as several events. */
const PAUSES_A_LOOK = 16;

/**
 * Where the verdict takes further runs, a terminal shows the first one's result meanwhile.
 * @returns null after an interruption
 */
async function judgeUntilInterrupted(
  kernel: Kernel,
  end: End,
  isSeedGiven: boolean,
  { terminal, signal }: Context,
): Promise<Verdict | null> {
  const judging = findVerdict(kernel, end, isSeedGiven);
  const rows = terminal.progress && outcomeLines(kernel, measuredAt(kernel, end));
  const showPause = showPauses(terminal, 'Further runs for the expectations', rows);
  for (let pauses = 0; ; pauses++) {
    const next = judging.next();
    if (next.done) return next.value;
    showPause();
    if (pauses % PAUSES_A_LOOK === 0 && (await isInterrupted(signal()))) return null;
  }
}

/** Without `--until` and `--events` a run ends at its horizon or at rest, but not before a recording's playhead. */
function endOf(options: RunOptions, scenario: Scenario, recording: Recording | undefined): End {
  const until = options.until === undefined ? Infinity : duration('--until', options.until);
  const events = options.events === undefined ? Infinity : wholeNumber('--events', options.events);
  if (until < Infinity || events < Infinity) return { until, events, atQuiescence: false };
  return { ...usualEnd(scenario), eventsMin: (recording?.playhead ?? -1) + 1 };
}

function checkOptions(options: RunOptions): void {
  if (options.states && options.tape === undefined) {
    throw new CommandError('--states says what a tape holds: name its file with --tape FILE');
  }
  checkFormat(options);
}

/** Finds the scenario or recording, with `more` files of traces. Loads the protocols that `--set` or `--bug` need. */
async function loadRun(name: string, more: readonly string[], options: RunOptions, { terminal, catalog }: Context) {
  const { mask, simulate } = options;
  const found = await findRun(name, catalog, { capture: captureOptionsOf(options), mask, simulate, terminal, more });
  warnOfUnusedSimulate(options, found, terminal);
  warnOfUnusedMask(options, found, terminal);
  const isChanged = !found.recording && (options.set?.length || options.bug?.length);
  return isChanged ? { ...found, registry: await registryFor(found.scenario, catalog) } : found;
}

const isUnwatched = (options: RunOptions): boolean => !options.steps && !writesEvents(options);

function stepsReaderOf({ setup }: Kernel, options: RunOptions): StepsReader | null {
  if (!options.steps) return null;
  const recorder = stepRecorderOf(setup);
  if (recorder) return new StepsReader(recorder);
  throw new CommandError('--steps: this scenario has no table of steps; docs/exercises.md lists those that have one');
}

function expectationWarnings(kernel: Kernel): WrittenWarning[] {
  const { scenario, registry } = kernel.setup;
  if (!scenario.expect?.length || !hasUnreadRequests(kernel)) return packetWarnings(scenario, registry);
  const text = 'No expectation can be judged: this recording has no unencrypted request of HTTP or gRPC.';
  return [{ code: 'expect-packets', text }];
}

function warnAtEnd(kernel: Kernel, end: End, steps: StepTables | undefined, terminal: Terminal): WrittenWarning[] {
  const isUnfinished = end.atQuiescence && kernel.world.foreground > 0;
  const warnings = [
    ...undecidedWarnings(kernel),
    ...unsentWarnings(kernel),
    ...expectationWarnings(kernel),
    ...(steps ? stepsWarnings(steps, isUnfinished) : []),
  ];
  for (const { text } of warnings) terminal.fail(`netsplit: ${text}`);
  return warnings;
}

function warnOfUnusedSeed({ seed }: RunOptions, { setup }: Kernel, terminal: Terminal): void {
  // An added fault, such as loss on a link, does draw random numbers.
  if (seed !== undefined && setup.interventions.length === 0 && isRecorded(setup)) {
    terminal.fail(`netsplit: ${noEffect('--seed', 'on recorded traffic')}`);
  }
}

/** Runs a scenario. @returns 1 when an invariant was violated, or an expectation missed */
export async function run(
  context: Context,
  name: string,
  more: readonly string[],
  options: RunOptions,
): Promise<number> {
  const { terminal, catalog } = context;
  checkOptions(options);
  checkOutputs({ ...outputsOf(options), '--timeseries': options.timeseries }, await inputsOf(name, options, catalog));
  const { recording, ...loaded } = await loadRun(name, more, options, context);
  const { scenario, registry, warnings: ofOptions } = prepared(loaded, options);
  const end = endOf(options, scenario, recording);
  const interventions = inOrder([
    ...scenario.interventions,
    ...addedInterventions(options.with, { scenario, registry }),
  ]);
  // A run limited by `--events` may fit in the heap where the whole run does not.
  if (end.events === Infinity) checkHeap({ ...scenario, interventions }, registry, end.until);
  const ofRecording = recording
    ? [...recordingWarnings(recording, registry), ...networkWarnings(recording, registry, terminal)]
    : [];
  const ofScenario = warningsOf({ ...scenario, interventions }, registry).filter(
    (warning) => options.until === undefined || !isAboutEnd(warning),
  );
  const warnings = warn([...ofOptions, ...ofRecording, ...ofScenario], terminal);
  const kernel = kernelOf({ scenario, registry }, interventions, { isUnwatched: isUnwatched(options) });
  warnOfUnusedSeed(options, kernel, terminal);
  const following = await loadFollowing(options, kernel, catalog);
  const signal = context.signal();
  const reader = stepsReaderOf(kernel, options);
  const {
    digest,
    interrupted: isPartial,
    stopped,
  } = await runIntoFiles(kernel, end, options, terminal, signal, reader);
  const isSeedGiven = options.seed !== undefined || recording !== undefined;
  const verdict = isPartial ? null : await judgeUntilInterrupted(kernel, end, isSeedGiven, context);
  const interrupted = verdict === null;
  const steps = reader?.read(kernel);
  warnings.push(...warnAtEnd(kernel, end, steps, terminal));
  const partial = { ...(interrupted && { interrupted }), ...(kernel.halt && { halted: true }) };
  const time = measuredAt(kernel, end);
  const followed = interrupted ? undefined : following?.followUpTo(time, showPauses(terminal, 'Following'));
  const expectations = verdict?.expectations ?? judgeRun(kernel, time).map((each) => withGaps(each, [INTERRUPTED]));
  const summary = { ...summaryOf(scenario, kernel, digest, end), expectations, warnings, ...partial, followed };
  if (steps) await writeSteps(steps, summary, summary.violations, options, terminal);
  else if (options.json) await terminal.write(jsonText(summary));
  else {
    const text = summaryText(summary, kernel, time, options.verbose === true);
    await terminal.write(text + (following?.followedText(followed) ?? ''));
  }
  if (stopped) throw stopped;
  if (interrupted) terminal.fail(interruptedText(summary.events, isPartial && writesEvents(options)));
  return statusOf(kernel, verdict, options, context);
}

/** @param verdict null after an interruption */
function statusOf(kernel: Kernel, verdict: Verdict | null, options: RunOptions, { terminal, signal }: Context): number {
  const missed = verdict?.expectations.filter(({ met, incomplete }) => !met && incomplete === undefined) ?? [];
  // The tables of `--steps` take the place of the summary that names them.
  for (const each of options.steps ? missed : []) {
    terminal.fail(`netsplit: ${verdictLine(each, kernel.folds.subject.unit, [])}`);
  }
  if (kernel.world.violations.length + missed.length > 0) return 1;
  if (!verdict) return interruptedStatus(signal());
  return strictStatus(verdict.gaps, { ...options, expect: kernel.setup.scenario.expect }, terminal);
}

/** Loads the code of `--follow` only on demand: it needs all protocols' texts, which add a third to a run's memory. */
async function loadFollowing({ follow }: RunOptions, { setup }: Kernel, catalog: Catalog) {
  if (!follow) return null;
  const { prepareFollowing, followedText } = await import('./followed.ts');
  return { followUpTo: await prepareFollowing(follow, setup, catalog), followedText };
}
