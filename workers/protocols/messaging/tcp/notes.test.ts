// What notes and the chart say of connections.
import { expect, test, vi } from 'vitest';
import { notes, run } from '../../../dev/testing/run.ts';
import { hello } from '../scenarios/tcp/hello.ts';
import { pageLoad } from '../scenarios/web/page-load.ts';
import { tcpCharts } from './charts.ts';

test('the last byte, which leaves with the FIN, is not said to be held back', () => {
  expect(notes(run(hello, hello.horizon), 'tcp.small').map(({ args }) => args['bytes'])).toEqual([1, 2, 3]);
});

test('each connection between two nodes has its own curve of the congestion window', () => {
  const { events, kernel } = run(pageLoad, pageLoad.horizon);
  const chart = tcpCharts[0]!;
  const value = events.reduce((before, event) => chart.step(before, event, kernel.worldView, vi.fn()), chart.initial);
  expect(chart.read(value, pageLoad.horizon, kernel.worldView, vi.fn(), vi.fn()).charts).toMatchObject([
    { lines: expect.arrayContaining([expect.objectContaining({ name: 'S → C (2)' })]) as unknown },
  ]);
});
