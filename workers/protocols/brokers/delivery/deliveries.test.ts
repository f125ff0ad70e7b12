import { expect, test } from 'vitest';
import type { WorldView } from '../../../core/model/invariant.ts';
import { emptyTable, tableSet } from '../../../core/util/table.ts';
import { deliveries } from './deliveries.ts';
import { noLedger, type Copy } from './ledger.ts';

test.each([
  ['crash', 'broker.delivery.lost'],
  ['refused', 'broker.delivery.refused'],
  ['unavailable', 'broker.delivery.refused'],
  ['abandoned', 'broker.delivery.abandoned'],
  ['aborted', 'broker.delivery.aborted'],
])('a message is called lost only if its producer was not told: %s', (reason, key) => {
  const copy: Copy = {
    origin: 'shop',
    number: 1,
    group: 'work',
    storedAt: 0,
    keeper: null,
    home: null,
    lasting: false,
    attempts: [],
    stored: 0,
    returned: 0,
    deadAt: null,
    lost: { node: 'broker', at: 1, reason },
  };
  const { activity } = deliveries.read({ ...noLedger, done: tableSet(emptyTable(), 'only', copy) }, 2, {} as WorldView);
  expect(activity?.[0]?.says).toMatchObject([{ key }]);
});
