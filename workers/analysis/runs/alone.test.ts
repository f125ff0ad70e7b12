import { expect, test } from 'vitest';
import { listHit } from '../../core/model/intervention.ts';
import { expandShort } from '../../io/scenarios/short/expand.ts';
import { registry } from '../../protocols/registry.ts';
import { splitByPart } from './alone.ts';

const parts = {
  users: { is: 'clients', calls: 'lb' },
  lb: { is: 'balancer', calls: 'api' },
  api: { is: 'service', count: 2, region: ['a', 'b'], calls: 'stock' },
  stock: { is: 'service', count: 2, region: ['a', 'b'] },
};

function listShares(event: object) {
  const { scenario } = expandShort({ parts, events: [{ at: '1s', for: '2s', ...event }] }, registry);
  return splitByPart(scenario.interventions, scenario).map(({ part, interventions }) => [
    part,
    interventions.map((each) => [each.do.kind, ...listHit(each.do)].join(' ')),
  ]);
}

test('the crash of a zone is split into the crash and the restart of each part’s instances', () => {
  expect(listShares({ crash: 'a' })).toEqual([
    ['api', ['crash api-1', 'restart api-1']],
    ['stock', ['crash stock-1', 'restart stock-1']],
  ]);
});

test('a border is split into each part’s links across it', () => {
  expect(listShares({ partition: ['a'] })).toMatchInlineSnapshot(`
    [
      [
        "lb",
        [
          "partition lb-api-1",
          "heal lb-api-1",
        ],
      ],
      [
        "api",
        [
          "partition lb-api-1 api-1-stock-2 api-2-stock-1",
          "heal lb-api-1 api-1-stock-2 api-2-stock-1",
        ],
      ],
      [
        "stock",
        [
          "partition api-1-stock-2 api-2-stock-1",
          "heal api-1-stock-2 api-2-stock-1",
        ],
      ],
    ]
  `);
});

test.each([{ crash: 'api' }, { cut: ['lb', 'api-1'] }])('%j has no shares', (event) => {
  expect(listShares(event)).toEqual([]);
});
