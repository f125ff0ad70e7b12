/** Compares a branch with the same run without its change, or with the run beside it. */
import type { PreparedAnswer } from '../../analysis/answer/prepared.ts';
import type { Waiting } from '../../analysis/answer/two-runs.ts';
import type { BranchAnswer, BranchEdit, BranchInfo, Compared, PartAlone, Result, RunBranch } from '../contract.ts';
import { listDropped } from '../../core/contract/source-edits.ts';
import { beginsAgain, changesRun } from '../../core/model/presentation/suggestion.ts';
import { algorithmCode, type Scenario } from '../../core/model/scenario.ts';
import { KEYFRAME_BUDGET, KeyframeStore } from '../../core/tape/keyframes.ts';
import { interventionsAfterEdit, Tape, type Pausable } from '../../core/tape/tape.ts';
import { actionIdOf, inOrder } from '../../core/model/intervention.ts';
import { memberChangesIn } from '../../core/model/members.ts';
import { registryFor } from '../../io/scenarios/needs.ts';
import { Urgency } from '../jobs.ts';
import { requestedScenario } from '../requested-scenario.ts';
import type { Branch } from '../branch.ts';
import type { Run } from '../run.ts';
import { resultOf, type Service } from './service.ts';

const loadBranches = () => import('../../analysis/answer/branches.ts');

const NO_ANSWER = { ok: true, value: null } as const;

/** By the tape of the untouched run. */
const preparedAnswers = new WeakMap<Tape, PreparedAnswer>();

/** The branch with the scenario as it was opened, or as its text was last edited. */
export function untouched(run: Run, branch: Branch): Branch {
  const { parent, edit } = branch.info;
  const isNew = parent === null || (edit?.kind === 'draw' && edit.do.kind === 'source');
  return isNew ? branch : untouched(run, run.branch(parent)!);
}

/** Drawing a network, writing code and a half-built system are no experiments. */
export function isExperiment({ info: { edit }, tape }: Branch): boolean {
  const { scenario } = tape.setup;
  if (edit?.kind !== 'draw') return edit !== null;
  if (scenario.topology.nodes.length === 0) return false;
  if (memberChangesIn(edit.do).length > 0) return true;
  return edit.do.kind === 'settings' || (edit.do.kind === 'source' && algorithmCode(scenario) === undefined);
}

/** A fault whose target an edit has removed leaves both runs, or the edit would get the credit for its absence. */
function withoutDropped(tape: Tape, info: BranchInfo): Tape {
  const { edit, interventions } = info;
  const isOfMembers = edit?.kind === 'draw' && memberChangesIn(edit.do).length > 0;
  const gone = isOfMembers
    ? tape.setup.interventions.filter(({ id }) => !interventions.some((kept) => kept.id === id))
    : listDropped(info);
  const dropped = new Set(gone.map(({ id }) => id));
  return dropped.size === 0
    ? tape
    : tape.fork(tape.setup.interventions.filter((each) => !dropped.has(actionIdOf(each))));
}

/** Keeps a tape with these edits ready. They get the ids of a run's first edits, because events name their action. */
function prepareTape(run: Run, scenario: Scenario, edits: readonly BranchEdit[]): Tape {
  const { tape } = run.branch(0)!;
  let { interventions } = tape.setup;
  let count = 0;
  for (const edit of edits) {
    if (edit.kind === 'add') count++;
    interventions = interventionsAfterEdit(interventions, edit, `i${count}`);
  }
  const setup = { ...tape.setup, scenario, seed: scenario.seed, interventions };
  const isRedrawn = edits.some(({ kind }) => kind === 'draw');
  return run.prepareTape((keyframes) => (isRedrawn ? Tape.start(setup, keyframes) : tape.fork(interventions)));
}

/** A run to compare with, its branch, and the scenario whose question may apply to it. */
type Baseline = { readonly tape: Tape; readonly branch: BranchAnswer['without']; readonly original: Scenario };

/** The runs that a branch may be compared with. The last one serves unless the question is about an earlier one. */
async function listBaselines(service: Service, run: Run, branch: Branch, compared: Compared): Promise<Baseline[]> {
  if (compared.kind === 'beside') {
    const other = service.runs.find(compared.run, compared.branch);
    const { scenario } = untouched(other.run, other.branch).tape.setup;
    return [{ tape: other.branch.tape, branch: null, original: scenario }];
  }
  const before = run.before(branch);
  if (!before && compared.before) {
    const { scenario, registry } = await requestedScenario({ scenario: compared.before }, service.catalog);
    const setup = { scenario, registry, seed: scenario.seed, interventions: inOrder(scenario.interventions) };
    return [{ tape: Tape.start(setup, new KeyframeStore(KEYFRAME_BUDGET)), branch: null, original: scenario }];
  }
  if (!before || !isExperiment(branch)) return [];
  const last = run.lastFinished(before);
  const first = untouched(run, last);
  const original = first.tape.setup.scenario;
  return [
    { tape: first.tape, branch: first.info.branch, original },
    { tape: withoutDropped(last.tape, branch.info), branch: last.info.branch, original },
  ];
}

/** Computes the answer to the scenario's question while the worker is idle, before its button is pressed. */
async function prepareAnswer({ jobs, runs, catalog }: Service, run: Run, tape: Tape, isLatest: () => boolean) {
  const { scenario } = tape.setup;
  const asksAboutChange = scenario.suggestion && changesRun(scenario.suggestion) && !scenario.opening.beside;
  // A user's code may block the worker.
  if (!asksAboutChange || algorithmCode(scenario) !== undefined || preparedAnswers.has(tape)) return;
  // The click should not wait for its code either.
  const [{ PreparedAnswer }] = await Promise.all([import('../../analysis/answer/prepared.ts'), loadBranches()]);
  if (!isLatest() || !runs.tape(run.id, 0)) return;
  const prepared = new PreparedAnswer();
  preparedAnswers.set(tape, prepared);
  const steps = prepared.prepare(tape, (changed, edits) => prepareTape(run, changed, edits));
  await jobs.newest(`${run.id}/answer`, Urgency.idle, steps);
  if (beginsAgain(scenario.suggestion)) await registryFor(scenario, catalog);
}

/** Reports the progress of a comparison. A stop does not cancel it, but ends it with the answer so far. */
function awaited<Answer>({ tasks }: Service, compare: (waiting: Waiting) => Pausable<Answer>): Pausable<Answer | null> {
  let fraction = 0;
  const waiting = {
    hear: (done: number) => void (fraction = Math.max(fraction, done)),
    isStopped: tasks.watch('answer'),
  };
  return tasks.reported('answer', compare(waiting), () => ({ fraction }));
}

/** @param isLatest false once the run has a newer question */
export async function answerBranch(
  service: Service,
  place: RunBranch,
  compared: Compared,
  isLatest: () => boolean,
): Promise<Result<BranchAnswer | null>> {
  const { jobs, runs } = service;
  // Either run may have been closed while this module loaded.
  const isOpen = ({ run, branch }: RunBranch) => runs.tape(run, branch) !== undefined;
  if (!isOpen(place) || (compared.kind === 'beside' && !isOpen(compared))) return NO_ANSWER;
  const { run, branch } = runs.find(place.run, place.branch);
  const baselines = await listBaselines(service, run, branch, compared);
  if (baselines.length === 0) {
    // An error recurs when the question is asked, and is told then.
    if (place.branch === 0) prepareAnswer(service, run, branch.tape, isLatest).catch(() => {});
    return NO_ANSWER;
  }
  const { setup } = branch.tape;
  const [{ findAnswerStart }, { answerTapes }] = await Promise.all([
    loadBranches(),
    import('../../analysis/answer/two-tapes.ts'),
  ]);
  if (!isLatest()) return NO_ANSWER;
  const withStarts = baselines.map((each) => ({
    ...each,
    from: findAnswerStart(each.original, each.tape.setup, setup),
  }));
  const { tape, branch: without, original, from } = withStarts.find((each) => each.from) ?? withStarts.at(-1)!;
  const asked = from && { suggestion: original.suggestion!, from };
  const prepared = asked && preparedAnswers.get(tape);
  // An author's answer is about the end of the runs, so it cannot be had earlier.
  const compare = () =>
    asked
      ? answerTapes(tape, branch.tape, asked)
      : awaited(service, (waiting) => answerTapes(tape, branch.tape, null, waiting));
  const steps = prepared?.isAbout(tape.setup, setup) ? prepared.finish() : compare();
  // An answer that could be prepared is short, and need not wait for the key steps.
  const urgency = prepared?.isDone ? Urgency.ahead : Urgency.comparison;
  return resultOf(async () => {
    const answered = await jobs.newest(`${run.id}/answer`, urgency, steps);
    return answered && { isSuggested: true, ...answered, without };
  });
}

export async function answerPartsAlone(
  { jobs, runs }: Service,
  { run, branch }: RunBranch,
  { without, until }: Pick<BranchAnswer, 'without' | 'until'>,
  isLatest: () => boolean,
): Promise<readonly PartAlone[] | null> {
  const { runPartsAlone } = await import('../../analysis/answer/parts-alone.ts');
  const unchanged = without === null ? undefined : runs.tape(run, without);
  const changed = runs.tape(run, branch);
  if (!unchanged || !changed || !isLatest()) return null;
  return jobs.newest(`${run}/alone`, Urgency.consequence, runPartsAlone(unchanged.setup, changed.setup, until));
}
