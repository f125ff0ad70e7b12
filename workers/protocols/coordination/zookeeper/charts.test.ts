// Who has the lock while one program stands still with it (coordination-fencing): A believes in a lock that B has.
import { expect, test } from 'vitest';
import { Kernel } from '../../../core/kernel/kernel.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { SECOND } from '../../../core/model/time.ts';
import { builtinScenarios, registry } from '../../registry.ts';
import { happens } from '../../shared/scenarios/builder.ts';

function readingAt(id: string, time: number, more: Scenario['interventions'] = []) {
  const scenario = builtinScenarios.find((each) => each.id === id)!;
  const kernel = new Kernel({
    scenario,
    seed: 1,
    registry,
    interventions: [...scenario.interventions, ...more].toSorted((a, b) => a.at.time - b.at.time),
  });
  while (kernel.world.time < time && kernel.step());
  const { activity = [], warnings, sums, panels = [] } = kernel.folds.chartReading(kernel.world, kernel.worldView);
  return {
    rows: new Map(activity.map((row) => [row.node, row])),
    sums,
    violated: kernel.world.violations.map(({ invariant }) => invariant),
    metrics: kernel.folds.metricValues(kernel.world),
    outages: kernel.folds.report(kernel.world)!.outages,
    panels,
    warnings: warnings.map(({ key }) => key),
  };
}

const spansOf = (id: string, time: number, node: string) =>
  readingAt(id, time)
    .rows.get(node)!
    .spans.map(({ kind, text }) => `${kind} ${text}`.trim());

test('until its session ends it has the lock, then it only believes so, until it hears of it', () => {
  expect(spansOf('coordination-fencing', 15 * SECOND, 'A')).toEqual(['works 0']);
  const { rows, warnings } = readingAt('coordination-fencing', 18.9 * SECOND);
  expect(warnings).toEqual(['zookeeper.two-believe']);
  const [a, b] = [rows.get('A')!, rows.get('B')!];
  expect(a.spans.map(({ kind }) => kind)).toEqual(['works', 'held']);
  expect(b.spans.map(({ kind }) => kind)).toEqual(['waits', 'works']);
  // B is told after A's session has ended: never do both have it.
  expect(b.spans[1]!.from).toBeGreaterThanOrEqual(a.spans[0]!.until!);
  expect(spansOf('coordination-fencing', 25 * SECOND, 'A').slice(0, 3)).toEqual(['works 0', 'held 0', 'waits']);
});

test('who is dead believes nothing, though its node stays until its session ends', () => {
  const { spans, marks } = readingAt('coordination-session', 20 * SECOND).rows.get('A')!;
  expect(spans.map(({ kind }) => kind)).toEqual(['works']);
  expect(marks).toEqual([{ kind: 'lost', at: 5 * SECOND, text: '' }]);
  expect(spans[0]!.until).toBeGreaterThan(marks[0]!.at);
});

test.each([
  ['coordination-herd', 5.5, 5],
  ['coordination-lock', 7.5, 1],
])('in %s at %d s, the first release has woken %i programs', (id, seconds, count) => {
  expect(readingAt(id, seconds * SECOND).sums).toMatchObject([
    { key: 'zookeeper.sum.woken', args: { node: 'A', count } },
  ]);
});

test('a release that notifies its own author does not count it as woken', () => {
  expect(readingAt('coordination-herd', 9.5 * SECOND).sums).toMatchObject([{ args: { node: 'B', count: 4 } }]);
});

test('a waiter that has crashed waits no longer than its session lasts', () => {
  const crash = [happens('kill', 3 * SECOND, { kind: 'crash', node: 'C', disk: 'kept' })];
  const saysAt = (seconds: number) => readingAt('coordination-session', seconds * SECOND, crash).rows.get('C')!.says;
  expect(saysAt(10)).toEqual([{ key: 'zookeeper.says.down' }]);
  expect(saysAt(20)).toEqual([]);
});

test('a waiter that closes its session waits no longer', () => {
  const stop = [happens('stop', 3 * SECOND, { kind: 'stop', node: 'C' })];
  expect(readingAt('coordination-session', 4 * SECOND, stop).rows.get('C')!.says).toEqual([]);
});

test('a session that times out only at a leader that is cut off has not expired', () => {
  const cuts = ['S1-S3', 'S2-S3'].map((link) => ({ link }));
  const apart = [happens('apart', 7.9 * SECOND, { kind: 'partition', cuts })];
  const { metrics, rows } = readingAt('coordination-session', 17 * SECOND, apart);
  expect(metrics['sessionsExpired']).toBe(0);
  expect(rows.get('A')!.says).toEqual([{ key: 'zookeeper.says.down' }]);
});

test('the storage refuses the token of whoever had the lock before', () => {
  const refused = readingAt('coordination-fencing', 25 * SECOND)
    .rows.get('storage')!
    .marks.filter(({ kind }) => kind === 'lost');
  expect(refused.map(({ text }) => text)).toEqual(['0']);
});

/** The rows of a program's table: what it is about, what the program believes, and what is true. */
function beliefsOf(seconds: number, program: string) {
  const tables = readingAt('coordination-fencing', seconds * SECOND).panels.flatMap(({ node, panel }) =>
    node === program && panel.kind === 'table' ? panel.rows : [],
  );
  return tables.map(({ cells }) => cells.map(({ value }) => String(value).replace('zookeeper.belief.', '')).join(' '));
}

test('a paused holder is right until its session expires, and wrong about everything after', () => {
  expect(beliefsOf(15, 'A')).toEqual(['lock A A', 'session open open', 'token 0 0']);
  expect(beliefsOf(18, 'A')).toEqual(['lock A B', 'session open expired', 'token 0 1']);
});

test('who watches only the one before it does not know that the line has moved', () => {
  expect(beliefsOf(18, 'C')).toEqual(['lock another another', 'session open open', 'ahead 2 1']);
});

test('a storage that restarts still refuses an old token, and the check notices if it has lost its disk', () => {
  // B has written with token 1, and is down before it could tell the restarted storage that token again.
  const restart = (disk: 'kept' | 'lost') => [
    happens('holder', 18.1 * SECOND, { kind: 'crash', node: 'B' }),
    happens('down', 18.2 * SECOND, { kind: 'crash', node: 'storage', ...(disk === 'lost' && { disk }) }),
    happens('up', 18.4 * SECOND, { kind: 'restart', node: 'storage' }),
  ];
  const kept = readingAt('coordination-fencing', 20 * SECOND, restart('kept'));
  expect(kept.rows.get('storage')!.marks.at(-1)).toMatchObject({ kind: 'lost', text: '0' });
  expect(kept.violated).toEqual([]);
  expect(readingAt('coordination-fencing', 20 * SECOND, restart('lost')).violated).toEqual(['zookeeper.token']);
});

test('a dead storage is one outage, although the lock still passes from client to client', () => {
  const crash = happens('down', 2 * SECOND, { kind: 'crash', node: 'storage' });
  expect(readingAt('coordination-lock', 30 * SECOND, [crash]).outages).toMatchObject([
    { to: null, groups: ['storage'] },
  ]);
});
