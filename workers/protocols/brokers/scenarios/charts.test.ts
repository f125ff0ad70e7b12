import { expect, test } from 'vitest';
import { applySettings } from '../../../formats/settings.ts';
import { SECOND } from '../../../model/time.ts';
import { registry } from '../../registry.ts';
import { run } from '../../routing/testing/run.ts';
import { exactlyOnce } from './exactly-once.ts';

const { kernel } = run(applySettings(exactlyOnce, { set: { 'transactional.id': 'billing' } }, registry), 4.5 * SECOND);
const { charts } = kernel.folds.chartReading(kernel.world, kernel.look);

function lastOf(id: string, line: string): number | undefined {
  return charts.flatMap((chart) => (chart.kind === 'lines' && chart.id === id ? chart.lines : [])).find(({ name }) => name === line)?.points.at(-1)?.[1];
}

test('offsets that a transaction commits lower the lag', () => {
  expect(lastOf('lag', 'orders-0')).toBeLessThan(10);
});

test('a consumer that keeps up handles the 10 messages a second that are published', () => {
  expect(Math.abs(lastOf('handled', 'billing')! - 10)).toBeLessThanOrEqual(2);
});
