/** `netsplit maelstrom test`. */
import { kernelOf } from '../../analysis/runs/run.ts';
import { faultsIn, resultOf } from '../maelstrom/result.ts';
import { cutCount } from '../maelstrom/shrink.ts';
import {
  endOfTest,
  registryOfTest,
  outcomeOf,
  scenarioOfTest,
  type SeedOutcome,
  type Test,
} from '../maelstrom/test.ts';
import { behavioursOf } from '../../core/kernel/protocols.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { InputError, shown } from '../../io/text/input-error.ts';
import { clientCountOf, configIn } from '../../protocols/maelstrom/maelstrom/settings.ts';
import { programNetwork } from '../../protocols/maelstrom/maelstrom/state.ts';
import { SERVICES } from '../../protocols/maelstrom/services.ts';
import type { Recording } from '../../service/contract.ts';
import { codeOfBin, commandOfBin, isNativeGo } from '../maelstrom/bin.ts';
import { dashWarnings, optionsOf, type MaelstromOptions } from '../maelstrom/options.ts';
import type { Command } from '../maelstrom/process.ts';
import { LATE, runInRealTime } from '../maelstrom/real-time.ts';
import { logLine, logLines, reportText, type Report, type SeedsResult } from '../maelstrom/report.ts';
import { wholeNumber } from '../system/input.ts';
import { interruptedStatus } from '../system/interrupt.ts';
import { checkOutputs } from '../system/output.ts';
import { CommandError, jsonText, type Terminal } from '../system/terminal.ts';
import { nativeDigest, runUntilInterrupted } from './shared/execution.ts';
import { rate } from './hunt/hunt-result.ts';
import { saveRecording } from '../system/save-recording.ts';
import { inBatches, seedsOf, share, withWorkerPool, type SeedRange } from './shared/shards.ts';
import { assembleRecording } from '../../core/contract/assemble-recording.ts';
import { strictStatus } from '../system/strict.ts';
import type { Context } from './shared/context.ts';

/** A run that has ended. */
type Finished = {
  readonly kernel: Kernel;
  readonly digest: string;
  /** The scenario that reproduces the run, if the kernel's own does not. */
  readonly scenario?: Scenario;
};

type Job = Readonly<{ test: Test; range: SeedRange; registry: Registry; flags: MaelstromOptions }>;
type Tested = Pick<Report, 'seeds' | 'shrunk' | 'real'> & { readonly finished: Finished };

const BATCH_MAX = 16;

function rangeOf({ seed, seeds, testCount }: MaelstromOptions): SeedRange {
  if (seeds !== undefined && (seed ?? testCount) !== undefined) {
    throw new CommandError('--seeds names all seeds, so it goes neither with --seed nor with --test-count');
  }
  if (seeds !== undefined) return seedsOf(seeds);
  const first = wholeNumber('--seed', seed ?? '1');
  const count = wholeNumber('--test-count', testCount ?? '1', 1_000_000);
  if (count === 0) throw new CommandError('--test-count is 0; at least 1 is expected');
  return { first, last: first + count - 1 };
}

async function trySeeds(test: Test, range: SeedRange, context: Context): Promise<SeedsResult> {
  const all = share(range);
  const outcomes: SeedOutcome[] = [];
  const report = (outcome: SeedOutcome): void => {
    outcomes.push(outcome);
    context.terminal.progress?.(`${outcomes.length} of ${all.length} seeds`);
  };
  const start = performance.now();
  await inBatches(all, BATCH_MAX, context, async (workerPool, batch) => workerPool.test(test, batch, report));
  return seedsResultOf(range, outcomes, start);
}

/** @param start when the first seed began, by `performance.now` */
function seedsResultOf(range: SeedRange, tried: readonly SeedOutcome[], start: number): SeedsResult {
  const outcomes = tried.toSorted((a, b) => a.seed - b.seed);
  const where = (holds: (outcome: SeedOutcome) => boolean) => outcomes.filter(holds).map(({ seed }) => seed);
  return {
    ...range,
    tried: outcomes.length,
    invalid: where(({ valid }) => valid === false),
    unknown: where(({ valid }) => valid === 'unknown'),
    stricter: where(({ valid, strictlyValid }) => valid === true && strictlyValid !== true),
    missingThreshold: where(({ missesThreshold }) => missesThreshold),
    seedsPerSecond: rate(outcomes.length, (performance.now() - start) / 1000),
  };
}

const firstFailing = ({ invalid, missingThreshold, unknown, stricter, first }: SeedsResult): number =>
  invalid[0] ?? missingThreshold[0] ?? unknown[0] ?? stricter[0] ?? first;

/** More events than these in a quarter of a second are far beyond any challenge. */
const CROWDED_EVENTS = 20_000;

/** Warns once if nodes keep each other so busy that virtual time hardly advances. */
function crowdWatch(terminal: Terminal): (event: TapeEvent) => void {
  let since: number | null = 0;
  return ({ event, time }) => {
    if (since === null || event === 0 || event % CROWDED_EVENTS !== 0) return;
    since = time - since < SECOND / 4 ? null : time;
    if (since !== null) return;
    terminal.fail(
      `netsplit: ${CROWDED_EVENTS} events within 0.25 s: nodes may be answering each other without a pause. ` +
        'In virtual time their work takes no time, so this test will be long; --latency or --real slows them down',
    );
  };
}

async function runVirtual(kernel: Kernel, flags: MaelstromOptions, { terminal, signal }: Context): Promise<Finished> {
  const digest = nativeDigest();
  const watch = crowdWatch(terminal);
  try {
    await runUntilInterrupted(kernel, endOfTest(kernel), terminal, signal(), (event) => {
      watch(event);
      digest.add(event);
      for (const line of logLines(event, flags)) terminal.fail(line);
    });
  } catch (error) {
    // A run that has stopped itself has no verdict, and its result says why.
    if (!(error instanceof InputError)) throw error;
  }
  return { kernel, digest: digest.value() };
}

/** The recording of a failure opens at the broken check, and any other at its start. */
function recordingOf({ kernel: { setup, world }, digest, scenario = setup.scenario }: Finished): Recording {
  const { seed, interventions, registry } = setup;
  return assembleRecording({
    scenario,
    seed,
    interventions,
    playhead: world.violations[0]?.event ?? 0,
    behaviours: behavioursOf(scenario, registry),
    events: world.event,
    digest,
    violations: world.violations,
  });
}

function clientWarnings(scenario: Scenario): readonly string[] {
  const config = configIn(scenario);
  const nodes = programNetwork(scenario.topology, config).nodes.length;
  const clients = clientCountOf(config, nodes);
  if (clients === (config.concurrency ?? config.clientsPerNode * nodes)) return [];
  return [
    `${config.workload} needs a multiple of twice the nodes as --concurrency, so it runs with ${clients} clients`,
  ];
}

function shrunkOf(scenario: Scenario): NonNullable<Report['shrunk']> {
  return { timeLimit: configIn(scenario).timeLimit, faults: faultsIn(scenario).length, cuts: cutCount(scenario) };
}

/** Shrinks in a thread, so that Ctrl+C can end it. */
async function shrunk(test: Test, seed: number, context: Context): Promise<Scenario | null> {
  context.terminal.progress?.(`making seed ${seed} small`);
  const small = await withWorkerPool(context, async (workerPool) => workerPool.shrinkTest(test, seed));
  if (small === null) context.terminal.fail('netsplit: no check is broken, so there is nothing to shrink');
  return small ?? null;
}

/** Tries the seeds, shrinks the first failure, and runs the test that is reported. */
async function testVirtual(job: Job, context: Context): Promise<Tested> {
  const { test, range, registry, flags } = job;
  // A shrunk test is exempt from the thresholds, so the full one is tried first.
  const isTriedFirst = range.last > range.first || (flags.shrink && test.below);
  const seeds = isTriedFirst ? await trySeeds(test, range, context) : undefined;
  const seed = seeds ? firstFailing(seeds) : range.first;
  const small = flags.shrink && !context.signal()?.aborted ? await shrunk(test, seed, context) : null;
  // Results found before an interruption are still reported.
  const signal = context.signal()?.aborted ? undefined : context.signal();
  const scenario = small ?? scenarioOfTest(test, seed, registry);
  const finished = await runVirtual(kernelOf({ scenario, registry }), flags, { ...context, signal: () => signal });
  if (finished.kernel.world.violations[0]?.args['form'] === 'no-service' && !context.signal()?.aborted) {
    context.terminal.fail('netsplit: the node uses a service that its code does not name; starting again with all');
    const options = { ...test.options, services: [...SERVICES] };
    return testVirtual({ ...job, test: { ...test, options } }, context);
  }
  return { finished, ...(seeds && { seeds }), ...(small && { shrunk: shrunkOf(small) }) };
}

/** At or above this share of late messages, the machine's speed has distorted the figures. */
const LATE_SHARE_MAX = 0.01;

async function runReal(
  command: Command,
  kernel: Kernel,
  flags: MaelstromOptions,
  { terminal, signal }: Context,
): Promise<Finished> {
  const digest = nativeDigest();
  const { logStderr, ...netFlags } = flags;
  const { workload, late } = await runInRealTime(kernel, command, {
    terminal,
    signal: signal(),
    visit(event) {
      digest.add(event);
      for (const line of logLines(event, netFlags)) terminal.fail(line);
    },
    log(node, time, lines) {
      for (const line of logStderr ? lines : []) terminal.fail(logLine(time, `${node}: ${line}`));
    },
  });
  if (late > LATE_SHARE_MAX) {
    const found = `${Math.round(100 * late)}% of the messages came more than ${LATE / MILLISECOND} ms late`;
    terminal.fail(`netsplit: the machine did not keep up: ${found}, which adds to the latencies`);
  }
  // The short form does not include the processes' output.
  const { source: _source, ...expanded } = kernel.setup.scenario;
  return { kernel, digest: digest.value(), scenario: { ...expanded, workload } };
}

/** Runs the seeds in order, up to the first failure: a real run cannot be reproduced. */
async function testReal(command: Command, { test, range, registry, flags }: Job, context: Context): Promise<Tested> {
  const outcomes: SeedOutcome[] = [];
  const start = performance.now();
  for (let seed = range.first; ; seed++) {
    const kernel = kernelOf({ scenario: scenarioOfTest(test, seed, registry), registry });
    const finished = await runReal(command, kernel, flags, context);
    const outcome = outcomeOf(finished.kernel, test);
    outcomes.push(outcome);
    if (seed < range.last && outcome.valid === true && !outcome.missesThreshold) continue;
    return { finished, real: true, ...(range.last > range.first && { seeds: seedsResultOf(range, outcomes, start) }) };
  }
}

/** The test of a program that runs as real processes. The services that it uses are unknown. */
function realTestOf(challenge: Test, { bin = '', shrink }: MaelstromOptions, warn: (text: string) => void): Test {
  if (isNativeGo(bin)) {
    warn(
      'this Go program runs in real time. For virtual time, seeds and --shrink, build it with ' +
        'GOOS=wasip1 GOARCH=wasm go build -o node.wasm, and give --bin node.wasm',
    );
  }
  if (shrink) {
    throw new CommandError(
      '--shrink repeats a run, which real processes cannot; JavaScript, TypeScript and Go as .wasm can',
    );
  }
  const { options } = challenge;
  if (process.platform === 'win32' && Array.isArray(options['nemesis']) && options['nemesis'].includes('pause')) {
    throw new CommandError('--nemesis pause needs SIGSTOP for real processes, which Windows does not have');
  }
  return { ...challenge, options: { services: [...SERVICES], ...options } };
}

/** Maelstrom's exit codes: 0 valid, 1 invalid, 2 unknown. A missed threshold is 1 too. */
function statusOf({ valid, thresholds, seeds }: Report): number {
  if (valid === false || thresholds.some(({ met }) => !met) || seeds?.missingThreshold.length) return 1;
  return valid === true ? 0 : 2;
}

export async function maelstrom(
  context: Context,
  action: string,
  args: readonly string[],
  flags: MaelstromOptions,
): Promise<number> {
  const { terminal } = context;
  const warn = (text: string): void => terminal.fail(`netsplit: ${text}`);
  if (action !== 'test') {
    throw new CommandError('maelstrom has only the command test, not {action}; the page opens what --out writes', {
      action: shown(action),
    });
  }
  const gaps = [...dashWarnings(args)];
  gaps.forEach(warn);
  if (flags.bin === undefined) throw new CommandError('--bin is expected, with the program of the node');
  const challenge = optionsOf(flags, (text) => {
    warn(text);
    gaps.push(text);
  });
  const range = rangeOf(flags);
  checkOutputs({ '--out': flags.out }, [flags.bin, flags.nodesFile ?? []].flat());
  const code = flags.real ? null : codeOfBin(flags.bin, args);
  const command = code === null && commandOfBin(flags.bin, args);
  const test: Test = code === null ? realTestOf(challenge, flags, warn) : { ...challenge, code };
  const registry = await registryOfTest(test);
  clientWarnings(scenarioOfTest(test, range.first, registry)).forEach(warn);
  const job = { test, range, registry, flags };
  const { finished, ...found } = await (command ? testReal(command, job, context) : testVirtual(job, context));
  const report: Report = {
    ...resultOf(finished.kernel, found.shrunk ? undefined : test.below),
    digest: finished.digest,
    ...(flags.challenge !== undefined && { challenge: flags.challenge }),
    ...found,
    ...(context.signal()?.aborted && { interrupted: true }),
  };
  try {
    if (flags.out !== undefined) saveRecording(flags.out, recordingOf(finished), registry);
  } finally {
    await terminal.write(flags.json ? jsonText(report) : reportText(report));
  }
  if (report.interrupted) warn('interrupted: the result is partial');
  const status = statusOf(report);
  if (status !== 1 && report.interrupted) return interruptedStatus(context.signal());
  const lenient = report.strictlyValid !== true && 'The test passes Maelstrom’s checks, but not the stricter ones.';
  return status || strictStatus([lenient, ...gaps], flags, terminal);
}
