// A link that loses every packet keeps its carrier: only the protocols' timers can find it out.
import { expect, test } from 'vitest';
import { SECOND } from '../../core/model/time.ts';
import { tableGet } from '../../core/util/table.ts';
import { at, run, violations } from '../../dev/testing/run.ts';
import { network } from './testing/network.ts';

const triangle = [
  ['a', 'b'],
  ['b', 'c'],
  ['a', 'c'],
] as const;

test.each([
  ['link-state', {}],
  ['link-state', { deadInterval: 300 * SECOND }],
  ['link-state', { helloInterval: 60 * SECOND, deadInterval: 240 * SECOND }],
  ['distance-vector', {}],
  ['path-vector', {}],
])('%s %j routes around total loss, and no check complains meanwhile', (protocol, config) => {
  const scenario = network(triangle, {}, { processes: [{ protocol, nodes: 'all', config }] });
  for (const second of [0, 100, 107, 119, 121]) {
    const done = run(scenario, 600 * SECOND, [
      at(second * SECOND, { kind: 'set-link', link: 'a-b', set: { loss: 1 } }),
    ]);
    expect([second, tableGet(done.kernel.worldView.routes('a'), 'b')?.cost, violations(done)]).toEqual([second, 2, []]);
  }
});
