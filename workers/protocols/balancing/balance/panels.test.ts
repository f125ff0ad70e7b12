import { expect, test } from 'vitest';
import { SECOND } from '../../../core/model/time.ts';
import { at, run } from '../../../dev/testing/run.ts';
import { builtinScenarios } from '../../registry.ts';
import { emptyQueue } from '../../shared/requests/queue.ts';
import { balancePresenter } from './panels.ts';
import type { BalancerState, Job, ServerState } from './state.ts';

test.each([
  ['a request', { check: 0, client: 'C1', request: 7, attempt: 1 }, ['C1', 7, 1]],
  ['a health check', { check: 3, client: '', request: 0, attempt: 0 }, ['balance.message.HealthCheck', null, null]],
])('the row of %s in a server’s queue', (_what, job, values) => {
  const serving: readonly { job: Partial<Job> }[] = [{ job }];
  const [panel] = balancePresenter.panels({ role: 'server', waiting: emptyQueue<Job>(), serving } as ServerState);
  expect(panel?.kind === 'table' && panel.rows[0]!.cells.slice(1, 4).map(({ value }) => value)).toEqual(values);
});

test('a balancer shows its own queue while it has one', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'balance-two-choices')!;
  const state = run(scenario, 0).kernel.worldView.state('LB', 'balance') as BalancerState;
  const said = [0, 3].map((backlogged) => balancePresenter.project({ ...state, backlogged }).says);
  expect(said).toEqual([undefined, { key: 'balance.says.waiting', args: { waiting: 3 } }]);
});

test('the chart of waiting requests has those that a paused server has not read', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'balance-round-robin')!;
  const interventions = [at(3 * SECOND, { kind: 'pause', node: 'S2' })];
  const { folds, world, worldView } = run({ ...scenario, interventions }, 6 * SECOND).kernel;
  const chart = folds.chartReading(world, worldView).charts.find(({ id }) => id === 'waiting');
  const line = chart?.kind === 'lines' ? chart.lines.find(({ name }) => name === 'S2') : undefined;
  // A third of 100 requests a second, for 3 s.
  expect(line?.points.at(-1)?.[1]).toBe(100);
});

test('the health checks that a paused server has not read are no waiting requests', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'balance-slow-start')!;
  const interventions = [at(5 * SECOND, { kind: 'pause', node: 'S1' })];
  const waitingAt = (seconds: number) => {
    const { folds, world, worldView } = run({ ...scenario, interventions }, seconds * SECOND).kernel;
    const chart = folds.chartReading(world, worldView).charts.find(({ id }) => id === 'waiting');
    return chart?.kind === 'lines' && chart.lines.find(({ name }) => name === 'S1')!.points.at(-1)![1];
  };
  // The balancer has taken S1 out by 6 s.
  expect(waitingAt(6)).toBeGreaterThan(0);
  expect(waitingAt(8)).toBe(waitingAt(6));
});
