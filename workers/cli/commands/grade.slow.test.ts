// Results are run again: only what works on the teacher's scenario earns a point.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import type { AddressedIntervention, Intervention } from '../../core/model/intervention.ts';
import type { Attempt, Lesson, LessonStep, Permission, Response } from '../../core/model/presentation/lesson.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import type { JsonObject } from '../../core/util/json.ts';
import { valueOf } from '../../io/testing/read.ts';
import { catalog } from '../../protocols/registry.ts';
import type { Recording } from '../../service/contract.ts';
import { createSimulator } from '../../service/simulator.ts';
import { say, temporaryFile, temporaryFolder } from '../testing/terminal.ts';

const simulator = createSimulator(catalog);
const at = (time: number) => ({ time, done: 0, order: 0 });

/** What "Share" in the editor saves. */
async function published(scenario: string | JsonObject, lesson: Lesson | string): Promise<Recording> {
  const request = { scenario: typeof scenario === 'string' ? scenario : valueOf(await simulator.expand(scenario)) };
  const { run } = valueOf(await simulator.open(request));
  const recording = await simulator.export(run, 0, -1, { scenarioOf: 0, lesson });
  await simulator.close(run);
  return recording;
}

const fileOf = (document: object): string => temporaryFile('lesson.json', JSON.stringify(document));
const resultOf = (lesson: Recording, ...responses: Response[]): Recording => ({
  ...lesson,
  progress: { step: 0, responses },
});

function doing(time: number, ...actions: Intervention[]): Attempt {
  const addressed = (action: Intervention, order: number): AddressedIntervention => ({
    id: `i${order}`,
    at: { ...at(time), order },
    do: action,
  });
  return { interventions: actions.map(addressed) };
}

type Graded = { points: number; refused: string | null; steps: { outcome: string; why?: string }[] };

async function graded(lesson: Recording, ...results: object[]): Promise<Graded[]> {
  const { out, error } = await say(['grade', fileOf(lesson), ...results.map(fileOf), '--json']);
  expect(error).toBe('');
  return (JSON.parse(out) as { results: Graded[] }).results;
}

/** For a lesson of one task: why each attempt fails, or that it passes. */
async function verdicts(lesson: Recording, ...attempts: Attempt[]): Promise<(string | undefined)[]> {
  const rows = await graded(lesson, ...attempts.map((attempt) => resultOf(lesson, { step: 0, attempt })));
  return rows.map(({ steps: [mark] }) => mark?.why ?? mark?.outcome);
}

const lessonOf = (...steps: LessonStep[]): Lesson => ({ title: 'Test', steps });

describe('a task', { timeout: 60_000 }, () => {
  test('stop all commits with a few cuts', async () => {
    const servers = { nodes: 3, run: 'raft', until: '2s' };
    const goal = [{ kind: 'notes', note: 'raft.commit', to: 0 }] as const;
    const allow = [{ kind: 'action', action: 'cut', max: 3 }] as const;
    const lesson = await published(
      servers,
      lessonOf({ says: '', when: { at: at(MILLISECOND) }, task: { goal, allow } }),
    );
    const cuts = lesson.scenario.topology.links.map(({ id }) => ({ kind: 'cut', link: id }) as const);
    const partition = { kind: 'partition', cuts: [...cuts, cuts[0]!].map(({ link }) => ({ link })) } as const;
    expect(
      await verdicts(
        lesson,
        doing(MILLISECOND, ...cuts),
        doing(MILLISECOND, cuts[0]!),
        doing(0, ...cuts),
        doing(MILLISECOND, partition),
        doing(MILLISECOND, { kind: 'crash', node: lesson.scenario.topology.nodes[0]!.id }),
        doing(MILLISECOND, { kind: 'cut', link: 'nowhere' }),
      ),
    ).toEqual([
      'passed',
      'The goal is not reached.',
      'The run was changed before the task begins.',
      'The action “cut” is used 4 times; the limit is 3.',
      'This task does not allow the action “crash”.',
      expect.stringContaining('nowhere'),
    ]);
  });

  test('keep p99 under 200 ms with at most five servers', async () => {
    const parts = {
      users: { is: 'clients', rate: '100/s', calls: 'lb' },
      lb: { is: 'balancer', policy: 'least-connections', calls: 'api' },
      api: { is: 'service', count: 2, workers: 1, work: '20ms' },
    };
    const goal = [{ kind: 'metric', name: 'delayP99Ms', to: 200 }] as const;
    const allow = [{ kind: 'setting', name: 'api.count', max: 5 }] as const;
    const lesson = await published({ parts, until: '3s' }, lessonOf({ says: '', task: { goal, allow } }));
    const sets = [{ 'api.count': 5 }, { 'api.count': 1 }, { 'api.count': 6 }, { 'api.work': MILLISECOND }];
    expect(await verdicts(lesson, ...sets.map((set) => ({ interventions: [], set })))).toEqual([
      'passed',
      expect.stringMatching(/^The goal is not reached: delayP99Ms is \d{3,}\S* after 3s/),
      'api.count may be at most 5.',
      expect.stringMatching(/does not allow changing .?api\.work/),
    ]);
  });

  test('a limit holds for a setting that the learner leaves alone', async () => {
    const parts = { users: { is: 'clients', calls: 'api' }, api: { is: 'service', count: 8 } };
    const goal = [{ kind: 'node', node: 'users', up: true }] as const;
    const allow = [
      { kind: 'setting', name: 'api.count', max: 5 },
      { kind: 'setting', name: 'links.latency', max: 20 * MILLISECOND },
    ] as const;
    const lesson = await published(
      { parts, links: { latency: '30ms' } },
      lessonOf({ says: '', task: { goal, allow } }),
    );
    const [fewer, nearer] = [{ 'api.count': 5 }, { 'links.latency': 20 * MILLISECOND }];
    const attempts = [nearer, fewer, { ...fewer, ...nearer }].map((set) => ({ interventions: [], set }));
    expect(await verdicts(lesson, ...attempts)).toEqual([
      'api.count may be at most 5.',
      'links.latency may be at most 20ms.',
      'passed',
    ]);
  });

  describe('a limit on a setting without a single value', () => {
    const system = {
      parts: {
        users: { is: 'clients', rate: '10/s', calls: 'api' },
        api: { is: 'service', calls: 'db' },
        db: 'database',
      },
      regions: { us: ['users', 'api'], eu: ['db'] },
      links: { within: { latency: '2ms' }, between: { latency: '40ms' } },
      until: '100ms',
    };
    const limit = (name: string, max: number): Permission => ({ kind: 'setting', name, max });
    async function tried(allow: readonly Permission[], ...sets: JsonObject[]): Promise<(string | undefined)[]> {
      const task = { goal: [{ kind: 'node', node: 'users', up: true }], allow } as const;
      const lesson = await published(system, lessonOf({ says: '', task }));
      return verdicts(lesson, ...sets.map((set) => ({ interventions: [], set })));
    }

    test('holds for each link, also after another setting has changed some', async () => {
      const allow = [
        limit('links.latency', 20 * MILLISECOND),
        { kind: 'setting', name: 'links.between.latency' },
      ] as const;
      const between = [20, 21].map((ms) => ({ 'links.between.latency': ms * MILLISECOND }));
      const tooSlow = 'links.latency may be at most 20ms.';
      expect(await tried(allow, {}, ...between)).toEqual([tooSlow, 'passed', tooSlow]);
    });

    test.each(['load', 'links.between.loss'])('asks for a value of %s', async (name) => {
      expect(await tried([limit(name, 0.5)], {}, { [name]: 0.5 }, { [name]: 0.6 })).toEqual([
        `${name} needs a value of at most 0.5.`,
        'passed',
        `${name} may be at most 0.5.`,
      ]);
    });

    test('is not met by an unlimited bandwidth', async () => {
      expect(await tried([limit('links.bandwidth', 1000)], { 'links.bandwidth': 0 })).toEqual([
        'links.bandwidth may be at most 1000, and 0 means unlimited.',
      ]);
    });
  });

  test('an attempt that has failed on the page is run again; without any, the task is skipped', async () => {
    const task = { goal: [{ kind: 'node', node: 'S1', up: false }] } as const;
    const lesson = await published('raft-election', lessonOf({ says: '', task }));
    const crashing = (node: string) => resultOf(lesson, { step: 0, failedAttempt: doing(0, { kind: 'crash', node }) });
    const rows = await graded(lesson, crashing('S2'), crashing('S1'), resultOf(lesson));
    expect(rows.map(({ steps: [mark] }) => mark)).toMatchObject([
      { outcome: 'failed', why: 'The goal is not reached.' },
      { outcome: 'passed' },
      { outcome: 'skipped' },
    ]);
  });

  test('make this code pass, by the checks of the lesson and not by the learner’s', async () => {
    const codeWith = (leads: string, checks: string, name = 'boss'): string => `
      import { defineProtocol } from 'netsplit';
      export default defineProtocol({
        name: '${name}',
        start: (self) => ({ leads: ${leads} }),
        receive: (self, state) => state,
        invariants: { ${checks} },
      });`;
    const check = `'one leader': (states) => Object.values(states).filter(({ leads }) => leads).length === 1`;
    const task = { goal: [{ kind: 'check', violated: false }], allow: [{ kind: 'code' }] } as const;
    const lesson = await published({ code: codeWith('true', check) }, lessonOf({ says: '', task }));
    const mended = `self.id === 'n1'`;
    const codes = [codeWith(mended, check), codeWith('true', ''), codeWith(mended, check, 'other'), 'export default {'];
    expect(await verdicts(lesson, ...codes.map((code) => ({ interventions: [], code })))).toEqual([
      'passed',
      'The goal is not reached: the check “one leader” fails.',
      'The algorithm must keep its name, boss.',
      expect.stringMatching(/^code:1/),
    ]);
  });

  test('with runaway code is stopped, and the next result is graded', async () => {
    const codeWith = (start: string): string =>
      `export default { name: 'p', start() { ${start} }, receive: (self, state) => state,
        invariants: { one: (states) => Object.values(states).every((state) => state === 1) } };`;
    const task = { goal: [{ kind: 'check', violated: false }], allow: [{ kind: 'code' }] } as const;
    const lesson = await published({ code: codeWith('return 0;') }, lessonOf({ says: '', task }));
    const codes = [codeWith(`return 'a'.repeat(1e7).indexOf('a'.repeat(1e6) + 'b');`), codeWith('return 1;')];
    const results = codes.map((code) => resultOf(lesson, { step: 0, attempt: { interventions: [], code } }));
    expect(await graded(lesson, ...results)).toMatchObject([
      { points: 0, refused: expect.stringContaining('stopped') },
      { points: 1, refused: null },
    ]);
  });

  test('is not reached by a late intervention that would move the deadline', async () => {
    const task = { goal: [{ kind: 'node', node: 'S1', up: false }], deadline: SECOND } as const;
    const lesson = await published('raft-election', lessonOf({ says: '', task }));
    const crash = { kind: 'crash', node: 'S1' } as const;
    expect(await verdicts(lesson, doing(SECOND, crash), doing(SECOND + 1, crash))).toEqual([
      'passed',
      'The goal is not reached.',
    ]);
  });
});

describe('a result', { timeout: 60_000 }, () => {
  const leads = (node: string) => ({ says: node, facts: [{ kind: 'role', role: 'leader', node }] }) as const;
  const steps: LessonStep[] = [
    { says: '<b>Who</b> wins?', question: { choices: [leads('S1'), leads('S4')], reveal: { note: 'raft.leader' } } },
    { says: 'Crash S1.', task: { goal: [{ kind: 'node', node: 'S1', up: false }] } },
  ];
  const solved = [
    { step: 0, choice: 1 },
    { step: 1, attempt: doing(SECOND, { kind: 'crash', node: 'S1' }) },
  ];

  test('earns nothing with a changed scenario, a changed lesson, or a claim', async () => {
    const lesson = await published('raft-election', lessonOf(...steps));
    const result = resultOf(lesson, ...solved);
    const rows = await graded(
      lesson,
      result,
      { ...result, seed: 7 },
      { ...result, scenario: { ...result.scenario, horizon: SECOND } },
      { ...result, lesson: lessonOf(steps[0]!) },
      resultOf(lesson, { step: 0, choice: 0 }, { step: 0, choice: 1 }, { step: 1, attempt: { interventions: [] } }),
      { ...result, progress: { step: 0, responses: [{ step: 1, done: true }] } },
      lesson,
    );
    expect(rows.map(({ points, refused }) => [points, refused])).toEqual([
      [2, null],
      [0, 'The scenario was changed.'],
      [0, 'The scenario was changed.'],
      [0, 'The lesson is another one, or was changed.'],
      [0, null],
      [0, expect.stringContaining('progress.responses[0].done')],
      [0, 'This is no result of a lesson.'],
    ]);
  });

  test('has a row in the table and in the CSV, also where it cannot be read', async () => {
    const lesson = await published('raft-election', lessonOf(...steps));
    const result = fileOf({ ...lesson, progress: { step: 0, learner: '=Ada', responses: solved.slice(1) } });
    const csv = path.join(temporaryFolder(), 'marks.csv');
    const { status, out } = await say(['grade', fileOf(lesson), result, '#/raft-election?r=AAAA', '--csv', csv]);
    expect(status).toBe(1);
    expect(out).toMatch(/=Ada +1 +2 +skipped +passed\nlink 2 +0 +2 +refused +refused\n/);
    expect(readFileSync(csv, 'utf8').split('\r\n').slice(0, 2)).toEqual([
      '"recording","learner","points","of","question 1","task 2","remarks"',
      `"${result}","'=Ada",1,2,"skipped","passed",""`,
    ]);
  });

  test('of a lesson of the course is graded by the lesson’s id', async () => {
    const result = resultOf(await published('routing-textbook', 'shortest-paths'), { step: 2, choice: 2 });
    const { status, out } = await say(['grade', 'shortest-paths', fileOf(result), '--json']);
    expect([status, JSON.parse(out)]).toMatchObject([0, { maximum: 2, results: [{ points: 1 }] }]);
  });

  test('is not graded on steps that name what the run does not have, or never come', async () => {
    const faulty = lessonOf(
      { says: '', task: { goal: [{ kind: 'notes', note: 'raft.comit', to: 0 }] } },
      { says: '', when: { note: 'raft.recover' } },
      ...steps,
    );
    const lesson = await published('raft-election', faulty);
    const { out } = await say(['grade', fileOf(lesson), fileOf(resultOf(lesson, { step: 2, choice: 1 })), '--json']);
    expect(JSON.parse(out)).toMatchObject({
      maximum: 2,
      results: [{ points: 1 }],
      warnings: [{ text: expect.stringMatching(/^Step 1 .*raft\.comit/) }, { code: 'lesson.never' }],
    });
  });
});

test('a lesson that is none is bad input', async () => {
  const misspelt = { ...(await published('raft-election', 'who-leads')), lesson: { title: '', steps: [{ sais: '' }] } };
  const answers = [await say(['grade', 'who-led', 'x.json']), await say(['grade', fileOf(misspelt), 'x.json'])];
  expect(answers).toMatchObject([
    { status: 2, error: expect.stringContaining('who-leads') },
    { status: 2, error: expect.stringMatching(/lesson\.steps\[0\]\.sais.*says/) },
  ]);
});

test('the story in a recording of an earlier release is the lesson with its id', async () => {
  const { lesson: _lesson, ...run } = await published('raft-election', 'who-leads');
  const story = { id: 'who-leads', step: 1, told: [{ branch: 0, event: 4, time: 0 }] };
  expect(valueOf(await simulator.readRecording({ ...run, story }))).toMatchObject({
    lesson: 'who-leads',
    progress: { step: 1 },
  });
});
