import { explainViolation, explorationWarnings } from '../../analysis/verdicts.ts';
import type { Registry } from '../../core/model/protocol.ts';
import { Explorer, type Broken, type Exploration, type Step } from '../../analysis/explore/explore.ts';
import { explorable } from '../../analysis/explorable.ts';
import { recordWay } from '../../analysis/explore/record.ts';
import { warningsOf } from '../../io/scenarios/warnings.ts';
import type { Allowance, Scenario } from '../../core/model/scenario.ts';
import { inputsOf, wholeNumber } from '../system/input.ts';
import { interruptedStatus, isInterrupted } from '../system/interrupt.ts';
import { checkOutputs } from '../system/output.ts';
import { DEFAULT_STATES } from './shared/defaults.ts';
import { saveRecording } from '../system/save-recording.ts';
import { loadPrepared } from './shared/prepare.ts';
import { jsonText, table, type Terminal } from '../system/terminal.ts';
import { warn } from './shared/warnings.ts';
import { strictStatus, type StrictOptions } from '../system/strict.ts';
import { noEffect } from '../unused-options.ts';
import type { Context } from './shared/context.ts';

export type ExploreOptions = StrictOptions & {
  readonly set?: readonly string[];
  readonly bug?: readonly string[];
  readonly losses?: string;
  readonly duplicates?: string;
  readonly crashes?: string;
  readonly states?: string;
  readonly depth?: string;
  readonly out?: string;
  readonly json?: true;
};

const STATES_MAX = 20_000_000;

/** States between two progress reports and checks for Ctrl+C. */
const BATCH = 1000;

/** The allowed faults come from the options, or else from the scenario. */
function allowanceOf({ allows }: Scenario, { losses, duplicates, crashes }: ExploreOptions): Allowance {
  const most = (option: string, text: string | undefined, usual = 0): number =>
    text === undefined ? usual : wholeNumber(option, text, 100);
  return {
    losses: most('--losses', losses, allows?.losses),
    duplicates:
      duplicates === 'any' || (duplicates === undefined && allows?.duplicates === 'any')
        ? 'any'
        : most('--duplicates', duplicates, Number(allows?.duplicates ?? 0)),
    crashes: most('--crashes', crashes, allows?.crashes),
  };
}

/** One step as a line: its receiver, message and sender. */
function stepText(step: Step): string {
  switch (step.kind) {
    case 'receive':
      return `${step.to} receives from ${step.from}: ${JSON.stringify(step.message)}`;
    case 'lose':
      return `lost on the way from ${step.from} to ${step.to}: ${JSON.stringify(step.message)}`;
    case 'duplicate':
      return `comes twice from ${step.from} to ${step.to}: ${JSON.stringify(step.message)}`;
    case 'request':
      return `${step.node} is asked: ${JSON.stringify(step.request)}`;
    case 'elapse':
      return `${step.node}: the timer “${step.timer}” elapses`;
    case 'crash':
      return `${step.node} crashes`;
    case 'recover':
      return `${step.node} is back`;
  }
}

const drawsText = (draws: readonly number[] | undefined): string => (draws ? `; it draws ${draws.join(', ')}` : '');

function wayText(broken: Broken, registry: Registry): string {
  const starts = Object.entries(broken.drawsAtStart ?? {}).map(
    ([node, draws]) => `     ${node} starts${drawsText(draws)}\n`,
  );
  const steps = broken.steps.map(
    (step, at) => `${String(at + 1).padStart(3)}  ${stepText(step)}${drawsText(step.draws)}\n`,
  );
  const sentence = explainViolation(broken, registry);
  return `\n${[...starts, ...steps].join('')}${table([`Violated: ${broken.invariant}${sentence && `: ${sentence}`}`], [])}`;
}

function explorationTable(scenario: Scenario, found: Exploration, registry: Registry): string {
  const { states, transitions, depth, complete, gaps, ends, checks, always, eventually, violations } = found;
  const { sometimes, first: reached } = found;
  const extent = complete ? 'all there are' : gaps.includes('limit') ? 'and more' : 'perhaps more';
  const rows: readonly (readonly [string, string])[] = [
    ['states', `${states}, ${extent}`],
    ['transitions', String(transitions)],
    ['depth', String(depth)],
    ['states at rest', String(ends)],
    [
      'first at depth',
      Object.entries(reached)
        .map(([note, at]) => `${note} ${at}`)
        .join(', ') || 'nothing',
    ],
    ['checked always', always.join(', ') || 'nothing'],
    ['checked at rest', (ends > 0 && eventually.join(', ')) || 'nothing'],
    ...Object.entries(sometimes).map(
      ([name, at]) => ['sometimes', `${name}: ${at === null ? 'not reached' : `after ${at} steps`}`] as const,
    ),
    [
      'violations',
      violations.map((broken) => `${broken.invariant} after ${broken.depth} steps`).join(', ') ||
        (checks > 0 ? 'none' : 'not checked: these invariants need the whole run; try `netsplit hunt`'),
    ],
  ];
  const [first] = violations;
  return table(['scenario', scenario.id], rows) + (first ? wayText(first, registry) : '');
}

/** Explores batch by batch, up to a limit or until the command is interrupted. */
async function explored(
  explorer: Explorer,
  { states, depth }: { readonly states: number; readonly depth: number },
  terminal: Terminal,
  signal: AbortSignal | undefined,
): Promise<Exploration & { readonly interrupted?: true }> {
  let found = explorer.explore({ states: Math.min(BATCH, states), depth });
  for (let before = 0; found.gaps.includes('limit') && found.states < states && found.states > before;) {
    terminal.progress?.(`${found.states} states, up to ${found.depth} steps away, ${found.violations.length} violated`);
    if (await isInterrupted(signal)) return { ...found, interrupted: true };
    before = found.states;
    found = explorer.explore({ states: Math.min(before + BATCH, states), depth });
  }
  return found;
}

/** Visits every state that a scenario can reach. @returns 1 when an invariant was violated */
export async function explore(context: Context, name: string, options: ExploreOptions): Promise<number> {
  const { terminal, catalog } = context;
  checkOutputs({ '--out': options.out }, await inputsOf(name, options, catalog));
  const { scenario: whole, registry, warnings: ofOptions } = await loadPrepared(name, options, context);
  const warnings = warn([...ofOptions, ...warningsOf(whole, registry)], terminal);
  const scenario = explorable(whole, registry);
  const statesMax = options.states === undefined ? DEFAULT_STATES : wholeNumber('--states', options.states, STATES_MAX);
  const depth = options.depth === undefined ? Infinity : wholeNumber('--depth', options.depth);
  const explorer = new Explorer(scenario, registry, allowanceOf(scenario, options));
  const signal = context.signal();
  const start = performance.now();
  const found = await explored(explorer, { states: statesMax, depth }, terminal, signal);
  const seconds = Math.round(performance.now() - start) / 1000;
  // An interrupted search has not reached its limit.
  const open = explorationWarnings(found, scenario).filter(
    ({ code }) => !found.interrupted || code !== 'incomplete-limit',
  );
  for (const { text } of open) terminal.fail(`netsplit: ${text}`);
  const [first] = found.violations;
  const way = first && options.out !== undefined ? recordWay(scenario, registry, first) : null;
  try {
    if (way && options.out !== undefined) saveRecording(options.out, way.recording, registry);
  } finally {
    await terminal.write(
      options.json
        ? jsonText({ scenario: scenario.id, bugs: scenario.bugs, ...found, seconds, warnings: [...warnings, ...open] })
        : explorationTable(scenario, found, registry),
    );
  }
  if (first && options.out !== undefined && !way) {
    terminal.fail(
      'netsplit: this way cannot be run as a tape, because another timeout would come first or no seed has its draws; nothing was written',
    );
  }
  if (found.interrupted) terminal.fail(`netsplit: interrupted after ${found.states} states: the result is partial`);
  if (first) return 1;
  if (options.out !== undefined) terminal.fail(`netsplit: ${noEffect('--out', 'without a violation')}`);
  if (found.interrupted) return interruptedStatus(signal);
  const unchecked = found.checks === 0 && 'There is nothing to check: no invariant is judged on a state.';
  return strictStatus([unchecked, ...open.map(({ text }) => text)], { ...options, expect: scenario.expect }, terminal);
}
