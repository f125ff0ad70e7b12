/** What the worker does from a slider's new value to its picture, at the last step of each lesson of the course. */
import { settingIn } from '../../analysis/lessons/settings.ts';
import type { CourseLesson } from '../../core/model/presentation/lesson.ts';
import type { FamilySliders, Slider } from '../../core/model/presentation/slider.ts';
import { course } from '../../protocols/course.ts';
import { catalog, registry } from '../../protocols/registry.ts';
import type { Result } from '../../service/contract.ts';
import { createSimulator } from '../../service/simulator.ts';
import { median, percentile } from './support/measure.ts';
import { goal, table, type Cell } from './support/table.ts';

const families = import.meta.glob<FamilySliders>('../../protocols/*/sliders.ts', { eager: true, import: 'sliders' });
const sliders: FamilySliders = Object.assign({}, ...Object.values(families));

const GOAL_MS = 100;
const VALUES = 7;
const CHUNK = 1_024;

function valueOf<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new Error(result.problem.key);
  return result.value;
}

/** Values from end to end, evenly spaced on the slider's scale. */
function listValues({ from, to, step }: Slider): number[] {
  return Array.from({ length: VALUES }, (_, at) => {
    const share = at / (VALUES - 1);
    if (step !== undefined) return from + Math.round((share * (to - from)) / step) * step;
    const value = from * (to / from) ** share;
    return from >= 1 ? Math.round(value) : value;
  });
}

/** The CPU time (ms) for each value of each slider. */
async function timeLesson(lesson: CourseLesson): Promise<number[]> {
  const simulator = createSimulator(catalog);
  const { run, scenario } = valueOf(await simulator.open({ scenario: lesson.scenario }));
  const last = valueOf(await simulator.planLesson(run, 0, lesson)).at(-1)!;
  let start = 0;
  for (const each of last.interventions.filter(({ id }) => !scenario.interventions.some((own) => own.id === id))) {
    start = valueOf(await simulator.branch(run, start, { kind: 'add', ...each })).branch;
  }
  await simulator.locate(run, start, scenario.horizon);
  const steps = lesson.steps.map(({ do: _do, task: _task, ...rest }) => rest);
  const times = [];
  for (const slider of sliders[lesson.scenario] ?? []) {
    const before = settingIn({ scenario, registry }, slider.setting).default;
    for (const value of listValues(slider)) {
      const items = Array.isArray(before) && before.map((old, at) => (at === (slider.item ?? at) ? value : old));
      const set = { [slider.setting]: items || value };
      const began = process.cpuUsage();
      const made = await simulator.branch(run, start, { kind: 'draw', do: { kind: 'settings', set, bySlider: true } });
      if (!made.ok) continue;
      const { branch, interventions } = made.value;
      const plan = await simulator.planLesson(run, branch, { title: '', steps, interventions });
      const place = plan.ok ? plan.value.at(-1)! : undefined;
      const event = place && !place.problem ? place.event : await simulator.locate(run, branch, last.at.time);
      const first = Math.max(0, event - (event % CHUNK));
      await simulator.index(run, branch);
      await simulator.chunk({ run, branch, first, length: CHUNK, watch: null }, 'current');
      const { user, system } = process.cpuUsage(began);
      times.push((user + system) / 1000);
      await simulator.release({ run, branch });
    }
  }
  await simulator.close(run);
  return times;
}

export async function benchSliders(): Promise<string> {
  const rows: Cell[][] = [];
  const all: number[] = [];
  for (const lesson of course.filter(({ scenario }) => scenario in sliders)) {
    const times = await timeLesson(lesson);
    all.push(...times);
    rows.push([lesson.scenario, median(times), percentile(times, 1), undefined]);
  }
  rows.push(['all', median(all), percentile(all, 1), goal(`under ${GOAL_MS}`, median(all) < GOAL_MS)]);
  return table(['scenario', 'median, CPU ms', 'slowest, CPU ms', 'goal'], rows);
}
