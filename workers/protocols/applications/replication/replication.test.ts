// What MySQL and PostgreSQL say of their replication, and what is lost where they promise nothing. Each rule that can
// be turned off is missed by a check.
import { describe, expect, test } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { huntSeed } from '../../../analysis/hunt/hunt.ts';
import { survivableFaults } from '../../../core/model/fault.ts';
import { VIOLATIONS_MAX } from '../../../core/model/invariant.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { run } from '../../../dev/testing/run.ts';
import { lostWrite, ownWrites } from '../scenarios/replication.ts';
import { entryAt } from '../../shared/layers/database-log.ts';
import type { ServerState } from './state.ts';

type Run = ReturnType<typeof run>;

function ran(set: JsonObject, scenario = lostWrite): Run {
  return run(applySettings(scenario, { set }, registry), scenario.horizon);
}

const lost = ({ kernel }: Run): number =>
  kernel.world.losses.filter(({ invariant }) => invariant === 'replication.kept').length;
const server = ({ kernel }: Run, node: string): ServerState =>
  kernel.worldView.state(node, 'replication') as ServerState;

describe('the primary is cut off, and comes back', () => {
  test('asynchronous: what only it had is lost, and it deletes that to follow the new one', () => {
    const done = ran({ mode: 'asynchronous' });
    expect(lost(done)).toBeGreaterThan(5);
    expect([server(done, 'db1').role, server(done, 'db2').role]).toEqual(['replica', 'primary']);
    const { log } = server(done, 'db1');
    expect(Array.from({ length: log.length }, (_entry, index) => entryAt(log, index + 1))).toEqual(
      Array.from({ length: log.length }, (_entry, index) => entryAt(server(done, 'db2').log, index + 1)),
    );
  });

  test('a write that waits through the cut is one slow write, and its outage lasts until the next one is confirmed', () => {
    const { kernel } = ran({ mode: 'semi-synchronous', fallback: 0 });
    const { headline, outages } = kernel.folds.report(kernel.world)!;
    expect(headline).toMatchObject({ failed: 0, delayP99Ms: expect.closeTo(3230, 0) });
    expect(outages.map(({ to }) => to! / MILLISECOND)).toEqual([expect.closeTo(5630, 0)]);
  });

  test('semi-synchronous without an end to the waiting: nothing is lost', () => {
    expect(lost(ran({ mode: 'semi-synchronous', fallback: 0 }))).toBe(0);
  });

  // MySQL 8.4 Reference Manual, section 19.4.10.2: after rpl_semi_sync_source_timeout the source reverts to
  // asynchronous replication.
  test('semi-synchronous that reverts to asynchronous: what it confirms from then on is lost', () => {
    expect(lost(ran({ mode: 'semi-synchronous', fallback: 400 * MILLISECOND }))).toBeGreaterThan(0);
  });

  // PostgreSQL 17, pg_rewind: after the timelines have diverged, the old primary cannot follow without it.
  test('without pg_rewind the former primary stays outside', () => {
    expect(server(ran({ rewind: false }), 'db1').role).toBe('diverged');
  });
});

test('a replica that waits for the client’s own writes never gives it an old value', () => {
  const stale = (own: boolean): number => ran({ ownWrites: own }, ownWrites).kernel.world.losses.length;
  expect([stale(false) > 0, stale(true)]).toEqual([true, 0]);
});

/** Seeds among which random faults find what a missing rule does. */
const SEEDS = 30;

test.each([
  ['sent-is-received', 'replication.kept', lostWrite],
  ['any-replica', 'replication.kept', lostWrite],
  ['gap-ignored', 'replication.same-log', lostWrite],
  ['read-at-once', 'replication.own-writes', ownWrites],
] as const)('without the rule %s, a hunt finds %s broken', (bug, broken, scenario) => {
  const ready = applySettings(
    scenario,
    { set: scenario === ownWrites ? { ownWrites: true } : { mode: 'semi-synchronous' } },
    registry,
  );
  const found = (bugs: readonly string[], seed: number): string | null => {
    const { outcome } = huntSeed({ scenario: { ...ready, bugs }, registry, faults: survivableFaults }, seed);
    return outcome.result === 'violation' ? outcome.invariant : null;
  };
  const seed = Array.from({ length: SEEDS }, (_seed, at) => at + 1).find((each) => found([bug], each) === broken);
  expect(seed).toBeDefined();
  expect(found([], seed!)).toBeNull();
});

test('the former primary discards as many entries as confirmed writes were lost, and the first chart says so', () => {
  const { kernel } = run(lostWrite, lostWrite.horizon);
  const [chart] = kernel.folds.chartReading(kernel.world, kernel.worldView).charts;
  expect(chart).toMatchObject({ id: 'lengths', findings: [{ args: { discarded: kernel.world.losses.length } }] });
});

test('where clients read, the first chart shows what fresh values cost, and counts as many stale reads as were kept as losses', () => {
  const [atOnce, waiting] = [false, true].map((own) => {
    const { kernel } = ran({ ownWrites: own }, ownWrites);
    const [chart] = kernel.folds.chartReading(kernel.world, kernel.worldView).charts;
    expect(chart).toMatchObject({ id: 'reads', findings: [{ args: { stale: kernel.world.losses.length } }, {}] });
    return chart?.kind === 'lines' ? chart.lines.flatMap(({ points }) => points.map(([, took]) => took)) : [];
  });
  expect(atOnce!.length).toBeGreaterThan(VIOLATIONS_MAX);
  expect(Math.min(...waiting!)).toBeGreaterThan(Math.max(...atOnce!));
});

test('a write that waits out the cut is timed from its first sending', () => {
  const { kernel } = ran({ mode: 'semi-synchronous', fallback: 0 });
  const { charts } = kernel.folds.chartReading(kernel.world, kernel.worldView);
  expect(charts.at(1)).toMatchObject({ findings: [{ args: { slowest: expect.closeTo(3230, 0) } }] });
});
