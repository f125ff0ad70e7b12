// What routers do between a fault and convergence. The suite `convergence` compares the times with FRR.
import { expect, test } from 'vitest';
import { tableGet } from '../../core/util/table.ts';
import { runYaml, warningsIn } from '../../dev/testing/short-run.ts';

const ring = (run: string, ...events: readonly string[]): string => `
nodes: [a, b, c, d, e]
links: { shape: ring, detection: null }
run: [${run}]
events: [${events.join()}]
until: 400s`;

const bgp = '{ path-vector: { advertisementInterval: 0s } }';
const costOf = ({ kernel }: ReturnType<typeof runYaml>) => tableGet(kernel.worldView.routes('a'), 'c')?.cost;

test('TCP sends a lost UPDATE again, later ones wait for it, and the session stays', () => {
  const run = runYaml(
    ring(
      bgp,
      '{ at: 95s, set-link: [a, b], loss: 100% }',
      '{ at: 95s, remove-link: [b, c] }',
      '{ at: 95.1s, set-link: [a, b], loss: 0 }',
      '{ at: 95.1s, add-link: [b, d] }',
    ),
  );
  expect(run.notes('path-vector.resent')[0]).toMatchObject({ node: 'b', message: 'Update', resent: 1 });
  expect(run.notes('path-vector.early')).not.toEqual([]);
  expect([run.notes('path-vector.gap'), run.notes('path-vector.hold-expired'), run.violations]).toEqual([[], [], []]);
  expect(costOf(run)).toBe(3);
});

test('a lossy link ends no BGP session', () => {
  const run = runYaml(ring(bgp, '{ at: 1s, set-link: all, loss: 40% }'));
  expect(run.notes('path-vector.resent')).not.toEqual([]);
  expect(run.notes('path-vector.hold-expired')).toEqual([]);
});

test('the hold timer expires 90 s after the last message, also between two Keepalives', () => {
  const { notes } = runYaml(ring(bgp, '{ at: 100s, cut: [a, b] }'));
  expect(notes('path-vector.hold-expired').map(({ ms }) => Math.round(ms / 1000))).toEqual([180, 180]);
});

test.each([
  [bgp, 'path-vector.ceased'],
  ['{ link-state: {} }', 'link-state.one-way'],
])('with %s the neighbours of a router that is stopped need no timeout', (protocol, key) => {
  const run = runYaml(ring(protocol, '{ at: 100s, stop: b }'));
  expect(run.notes(key).map(({ node, ms }) => `${String(node)} ${Math.round(ms)}`)).toEqual(['a 100001', 'c 100001']);
  expect([costOf(run), run.violations]).toEqual([3, []]);
});

test('RFC 2328, 10.5: routers whose timers differ form no adjacency, and say why', () => {
  const text = ring(
    '{ link-state: { on: [a, c, d, e] } }, { link-state: { on: b, helloInterval: 1s, deadInterval: 4s } }',
  );
  const run = runYaml(text);
  expect([costOf(run), run.kernel.worldView.routes('b').size, run.violations]).toEqual([3, 0, []]);
  expect(run.notes('link-state.hello-mismatch').find(({ node }) => node === 'a')).toMatchObject({
    hello: 10,
    theirHello: 1,
  });
  expect(warningsIn(text)).toMatchObject([{ code: 'timers-differ' }]);
});
