// Each task of the course against a lazy learner: any one action, at once or at the last moment, a drop of any
// one packet, and settings of 0.
import { expect, test } from 'vitest';
import type { PlannedStep } from '../../core/contract/types.ts';
import { flightsOf } from '../../core/tape/event-chunk.ts';
import type { Address, Intervention } from '../../core/model/intervention.ts';
import type { Attempt, CourseLesson, Permission, Task } from '../../core/model/presentation/lesson.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { finish } from '../../dev/testing/small.ts';
import { course } from '../../protocols/course.ts';
import { catalog, registry } from '../../protocols/registry.ts';
import { judgeTask, type Judging } from './judge.ts';
import { deadlineAfter, kernelOf, placeOf, runTo, runUntil } from '../runs/run.ts';
import { planLesson } from './plan.ts';

/** The lazy attempts that solve a task, by lesson and step. Each is a true solution. */
const SOLUTIONS: { readonly [lesson: string]: { readonly [step: number]: readonly string[] } } = {
  'shortest-paths': { 6: ['cut u-x', 'cut u-x midway', 'cut u-x late', 'cut x-y', 'cut x-y midway', 'cut x-y late'] },
  'which-way': { 4: ['cut A-C', 'cut A-C midway', 'cut C-B', 'cut C-B midway'] },
  'whose-request': { 6: ['crash S2', 'crash S2 midway', 'cut LB-S2', 'cut LB-S2 midway'] },
  'who-leads': { 6: ['crash S4', 'crash S4 midway'] },
  'what-survives': { 4: ['crash S1', 'crash S1 midway'] },
  'one-value': { 4: ['crash S1'] },
  'all-or-nothing': { 3: ['crash TM'] },
  'keys-and-partitions': { 5: ['stop c2', 'stop c2 midway'] },
  // Any lost receipt brings a message twice.
  'did-it-arrive': {
    4: ['drop Message 1', 'drop Ack 1'],
    6: Array.from({ length: 18 }, (_, at) => `drop Ack ${at + 1}`),
  },
  'whose-lock': { 4: ['crash B'] },
  'who-is-listed': { 5: ['crash web3', 'crash web3 midway'] },
};

async function rehearse(lesson: CourseLesson) {
  const scenario = (await catalog.scenario(lesson.scenario))!;
  const judging: Judging = { scenario, registry, catalog, perform: async (work) => finish(work) };
  const plan = finish(planLesson(judging, lesson));
  const judge = (step: number, attempt: Attempt) => judgeTask(judging, lesson.steps[step]!.task!, plan[step]!, attempt);
  const solves = async (step: number, attempt: Attempt): Promise<boolean> => (await judge(step, attempt)).done !== null;
  return { scenario, plan, judge, solves };
}

function attemptWith(...actions: readonly (readonly [Nanoseconds, Intervention])[]): Attempt {
  return {
    interventions: actions.map(([time, action], order) => ({
      id: `i${order}`,
      at: { time, done: 0, order },
      do: action,
    })),
  };
}

function actionsAllowed(permission: Permission, { topology }: Scenario): (readonly [string, Intervention])[] {
  if (permission.kind !== 'action') return [];
  const kind = permission.action;
  if (kind === 'cut') return topology.links.map(({ id }) => [`cut ${id}`, { kind, link: id }]);
  return kind === 'crash' || kind === 'stop'
    ? topology.nodes.map(({ id }) => [`${kind} ${id}`, { kind, node: id }])
    : [];
}

/** A drop of each packet that is under way from the step on, numbered by the kinds of their messages. */
function dropAttempts({ allow = [] }: Task, planned: PlannedStep, scenario: Scenario): (readonly [string, Attempt])[] {
  if (!allow.some((permission) => permission.kind === 'action' && permission.action === 'drop')) return [];
  const kernel = kernelOf({ scenario, registry }, planned.interventions);
  finish(runTo(kernel, planned.at));
  const attempts = new Map<string, readonly [string, Attempt]>();
  const counts = new Map<string, number>();
  const dropUnderway = (at: Address): boolean => {
    for (const { packet, message } of flightsOf(kernel.world).filter((flight) => !attempts.has(flight.packet))) {
      const { kind } = message as { readonly kind: string };
      counts.set(kind, (counts.get(kind) ?? 0) + 1);
      const interventions = [{ id: 'i', at, do: { kind: 'drop', packet } }] as const;
      attempts.set(packet, [`drop ${kind} ${counts.get(kind)}`, { interventions }]);
    }
    return false;
  };
  dropUnderway(planned.at);
  finish(runUntil(kernel, deadlineAfter(planned.at.time, scenario), () => dropUnderway(placeOf(kernel).at)));
  return [...attempts.values()];
}

function lazyAttempts(task: Task, planned: PlannedStep, scenario: Scenario): Map<string, Attempt> {
  const { allow = [], deadline } = task;
  const end = deadline ?? deadlineAfter(planned.at.time, scenario);
  const attempts = new Map<string, Attempt>([
    ['nothing', { interventions: [] }],
    ...dropAttempts(task, planned, scenario),
  ]);
  for (const [name, action] of allow.flatMap((permission) => actionsAllowed(permission, scenario))) {
    attempts.set(name, { interventions: [{ id: 'i', at: planned.at, do: action }] });
    attempts.set(`${name} midway`, attemptWith([Math.round((planned.at.time + end) / 2), action]));
    attempts.set(`${name} late`, attemptWith([end - MILLISECOND, action]));
  }
  for (const { name, type, list } of planned.settings ?? []) {
    const value = type === 'boolean' ? false : 0;
    const set = { [name]: list ? [value] : value };
    if (type !== 'text') attempts.set(`${name} = ${value}`, { interventions: [], set });
  }
  return attempts;
}

test.each(course.map((lesson) => [lesson.id, lesson] as const))(
  '%s passes only true solutions',
  async (id, lesson) => {
    const { scenario, plan, solves } = await rehearse(lesson);
    const passed: { [step: number]: string[] } = {};
    for (const [step, { task }] of lesson.steps.entries()) {
      for (const [name, attempt] of task ? lazyAttempts(task, plan[step]!, scenario) : []) {
        if (await solves(step, attempt)) (passed[step + 1] ??= []).push(name);
      }
    }
    expect(passed).toEqual(SOLUTIONS[id] ?? {});
  },
  120_000,
);

test('"for good" takes a lost majority, however late, and also with an election in between', async () => {
  const { solves } = await rehearse(course.find(({ id }) => id === 'who-leads')!);
  const crash = (seconds: number, node: string) => [seconds * SECOND, { kind: 'crash', node }] as const;
  for (const node of ['S1', 'S2', 'S3', 'S5']) expect(await solves(8, attemptWith(crash(5.875, node)))).toBe(false);
  expect(await solves(8, attemptWith(crash(5.75, 'S5'), crash(5.875, 'S2')))).toBe(true);
  const leaderThenNext = ['S1', 'S3', 'S5'].map((next) => solves(8, attemptWith(crash(2, 'S2'), crash(4, next))));
  expect(await Promise.all(leaderThenNext)).toContain(true);
});

test('a task that is judged at the end is shown where its goal happens', async () => {
  const { scenario, plan, judge } = await rehearse(course.find(({ id }) => id === 'whose-lock')!);
  const { done } = await judge(3, { interventions: plan[3]!.solution! });
  // A later step of the lesson stands at the expiry of the session.
  expect(done!.event).toBe(plan[5]!.event);
  expect(done!.at.time).toBeLessThan(scenario.horizon);
});
