import { existsSync } from 'node:fs';
import { markResponses } from '../../analysis/lessons/grade.ts';
import type { Judging, Perform } from '../../analysis/lessons/judge.ts';
import { planLesson } from '../../analysis/lessons/plan.ts';
import type { Lesson } from '../../core/model/presentation/lesson.ts';
import { algorithmCode, type Scenario } from '../../core/model/scenario.ts';
import { csvOf } from '../../core/util/csv.ts';
import type { Json } from '../../core/util/json.ts';
import { changedProtocols } from '../../io/recordings/changed-protocols.ts';
import { registryFor } from '../../io/scenarios/needs.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { InputError, filled, shown } from '../../io/text/input-error.ts';
import { texts as ofFiles } from '../../io/text/file-errors/text.en.ts';
import { texts as english } from '../../io/text/text.en.ts';
import type { Catalog } from '../../protocols/catalog.ts';
import { course } from '../../protocols/course.ts';
import type { PlannedStep, Problem, Recording, StepMark } from '../../service/contract.ts';
import { findRecording } from '../system/input.ts';
import { checkOutputs, writeFile } from '../system/output.ts';
import { CommandError, jsonText, oneLine, table } from '../system/terminal.ts';
import { CodeStopped } from '../../core/model/fault.ts';
import { finish } from '../../core/util/finish.ts';
import { withTimeBudget } from '../../io/code/watchdog.ts';
import { strictStatus, type StrictOptions } from '../system/strict.ts';
import type { Context } from './shared/context.ts';

export type GradeOptions = StrictOptions & { readonly csv?: string; readonly json?: true };

type Teaching = Judging & { readonly lesson: Lesson; readonly plan: readonly PlannedStep[] };

type Row = {
  readonly recording: string;
  readonly learner: string | null;
  readonly points: number;
  /** Why the whole recording earns nothing. */
  readonly refused: string | null;
  /** Steps count from 1, as on the page. */
  readonly steps: readonly (Omit<StepMark, 'why'> & { readonly why?: string })[];
  readonly notes: readonly string[];
};

const perform: Perform = async (work) => finish(work);

function sentenceOf({ key, args }: Problem): string {
  const templates: { readonly [key: string]: string } = { ...english, ...ofFiles };
  return filled(templates[key] ?? key, args);
}

function lessonIn({ lesson }: Recording): Lesson | undefined {
  return typeof lesson === 'string' ? course.find(({ id }) => id === lesson) : lesson;
}

function scenarioIn({ scenario, seed }: Recording): Scenario {
  return { ...scenario, seed };
}

/** @throws CommandError */
async function findLesson(name: string, catalog: Catalog): Promise<{ lesson: Lesson; scenario: Scenario }> {
  const id = /#\/[^?]*\?(?:lesson|story)=([\w-]+)$/.exec(name)?.[1] ?? name;
  const builtin = course.find((each) => each.id === id);
  if (builtin) return { lesson: builtin, scenario: (await catalog.scenario(builtin.scenario))! };
  if (!existsSync(name) && /^[\w-]+$/.test(id)) {
    const ids = course.map((each) => each.id).join(', ');
    throw new CommandError('{name} is neither a file nor a lesson of the course: {ids}', { name: shown(id), ids });
  }
  const recording = await findRecording(name, catalog);
  const lesson = lessonIn(recording);
  if (!lesson || recording.progress?.mode) {
    throw new CommandError('{name} holds no lesson; "Share" in the lesson editor saves one', {
      name: labelOf(name, 0),
    });
  }
  return { lesson, scenario: scenarioIn(recording) };
}

/** A link is too long for a table cell. */
function labelOf(name: string, index: number): string {
  return name.includes('#/') && !existsSync(name) ? `link ${index + 1}` : name;
}

/** The parts of a scenario that affect its events. */
function essenceOf(scenario: Scenario): Json {
  const { seed, topology, processes, workload, interventions, bugs, ttl, horizon } = scenario;
  return [seed, topology, processes, workload, interventions, bugs, ttl, horizon, algorithmCode(scenario) ?? null];
}

function refusalOf(recording: Recording, { lesson, scenario }: Teaching): string | null {
  if (recording.lesson === undefined || !recording.progress) return 'This is no result of a lesson.';
  if (!isSameJson(lessonIn(recording), lesson)) return 'The lesson is another one, or was changed.';
  return isSameJson(essenceOf(scenarioIn(recording)), essenceOf(scenario)) ? null : 'The scenario was changed.';
}

/** How long the code of one result may run, in all its steps together (ms). */
export const RESULT_TIME_MAX = 60_000;

/** Neither an unreadable file nor runaway code keeps a class from being graded. */
async function rowOf(name: string, label: string, teaching: Teaching): Promise<Row> {
  let learner: string | null = null;
  try {
    return await withTimeBudget(RESULT_TIME_MAX, async () => {
      const recording = await findRecording(name, teaching.catalog);
      learner = recording.progress?.learner ?? null;
      const refused = refusalOf(recording, teaching);
      if (refused !== null) throw new CommandError(refused);
      return markRecording(recording, label, teaching);
    });
  } catch (error) {
    if (!(error instanceof CommandError || error instanceof InputError || error instanceof CodeStopped)) throw error;
    return { recording: label, learner, points: 0, steps: [], notes: [], refused: error.message };
  }
}

async function markRecording(recording: Recording, label: string, teaching: Teaching): Promise<Row> {
  const { learner = null, responses = [] } = recording.progress ?? {};
  // Grading an earlier result may have stopped the lesson's own code.
  const registry = await registryFor(teaching.scenario, teaching.catalog);
  const marks = await markResponses({ ...teaching, registry }, teaching.lesson, teaching.plan, responses);
  const changed = changedProtocols(recording.behaviours, teaching.registry);
  return {
    recording: label,
    learner,
    points: marks.filter(({ outcome }) => outcome === 'passed').length,
    refused: null,
    steps: marks.map(({ step, why, ...mark }) => ({ step: step + 1, ...mark, ...(why && { why: sentenceOf(why) }) })),
    notes: changed.length > 0 ? [`Made with another version of ${changed.join(', ')}; judged with this one.`] : [],
  };
}

function remarksOf({ refused, steps, notes }: Row): string[] {
  const reasons = steps.flatMap(({ step, why }) => (why === undefined ? [] : [`Step ${step}: ${why}`]));
  return [...(refused === null ? [] : [refused]), ...reasons, ...notes];
}

/** The reason why a file cannot be read already begins with the file's name. */
function about(recording: string, remark: string): string {
  return remark.startsWith(`${recording}: `) ? remark : `${recording}: ${remark}`;
}

/** Runs each result again. @returns 1 where a recording is refused; wrong answers are no failure */
export async function grade(
  { terminal, catalog }: Context,
  name: string,
  recordings: readonly string[],
  options: GradeOptions,
): Promise<number> {
  checkOutputs({ '--csv': options.csv }, [name, ...recordings]);
  const { lesson, scenario } = await findLesson(name, catalog);
  const judging = { scenario, registry: await registryFor(scenario, catalog), catalog, perform };
  const plan = await perform(planLesson(judging, lesson));
  const graded = await markResponses(judging, lesson, plan, []);
  const warnings = plan.flatMap(({ problem }, step) =>
    problem ? [{ code: problem.key, text: `Step ${step + 1} is not graded. ${sentenceOf(problem)}` }] : [],
  );
  const rows: Row[] = [];
  for (const [index, each] of recordings.entries()) {
    rows.push(await rowOf(each, labelOf(each, index), { ...judging, lesson, plan }));
  }
  const heading = ['recording', 'learner', 'points', 'of', ...graded.map(({ kind, step }) => `${kind} ${step + 1}`)];
  const cellsOf = (row: Row): (string | number)[] => [
    row.recording,
    row.learner ?? '',
    row.points,
    graded.length,
    ...graded.map((_, index) => row.steps[index]?.outcome ?? 'refused'),
  ];
  if (options.csv !== undefined) {
    const csv = csvOf([[...heading, 'remarks'], ...rows.map((row) => [...cellsOf(row), remarksOf(row).join(' ')])]);
    writeFile(options.csv, new TextEncoder().encode(csv));
  }
  const remarks = rows.flatMap((row) => remarksOf(row).map((remark) => about(row.recording, remark)));
  const footer = [...warnings.map(({ text }) => text), ...remarks].map((line) => `${oneLine(line)}\n`).join('');
  await terminal.write(
    options.json
      ? jsonText({ maximum: graded.length, results: rows, warnings })
      : table(heading, rows.map(cellsOf)) + (footer && `\n${footer}`),
  );
  const gaps = [graded.length === 0 && 'The lesson has nothing to grade.', ...warnings.map(({ text }) => text)];
  return rows.some(({ refused }) => refused !== null) ? 1 : strictStatus(gaps, options, terminal);
}
