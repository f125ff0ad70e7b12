import { expect, test } from 'vitest';
import { partsOf, type Written } from '../testing/system.ts';
import { compose } from './compose.ts';

function remarksOn(written: Written): readonly string[] {
  const result = compose(partsOf(written));
  return ('problems' in result ? result.problems : result.warnings).map(
    ({ part, key }) => `${part} ${key.split('.')[1]}`,
  );
}

const users = { is: 'clients', calls: ['api'] } as const;
const api = { is: 'service' } as const;

test.each<[string, Written]>([
  ['users unknown', { users }],
  ['users arrow', { users, api: { is: 'kafka' } }],
  ['users no-topic', { users: { ...users, calls: ['api/orders'] }, api }],
  ['api cycle', { users, api: { ...api, calls: ['api'] } }],
  ['api no-servers', { users, api: { is: 'balancer' } }],
  ['api weights', { users, api: { is: 'balancer', weights: [1, 2], calls: ['web'] }, web: api }],
  ['api-1 node-twice', { users, api: { ...api, count: 2 }, 'api-1': api }],
  ['api one-client', { users, api: { ...api, calls: ['a', 'b'] }, a: { is: 'raft' }, b: { is: 'raft' } }],
  ['web parts-unused', { users, api, web: api }],
  ['users parts-nothing', { users: { is: 'clients' } }],
  ['users parts-fan-out', { users: { ...users, fanOut: 3 }, api }],
  ['api parts-setting', { users, api: { ...api, retries: 2 } }],
  ['api parts-setting', { users, api: { ...api, rateBurst: 3 } }],
  ['api parts-setting', { users, api: { is: 'balancer', weights: [9, 1], calls: ['web'] }, web: { ...api, count: 2 } }],
  ['api parts-setting', { users, api: { is: 'balancer', slowStart: 1e9, calls: ['web'] }, web: api }],
  ['api parts-setting', { users, api: { is: 'balancer', choices: 3, calls: ['web'] }, web: api }],
  ['db parts-setting', { users, api: { ...api, calls: ['db'] }, db: { is: 'database', deadlines: true } }],
  [
    'api parts-setting',
    {
      users: { is: 'clients', publishes: ['bus'] },
      bus: { is: 'mqtt' },
      api: { ...api, rateLimit: 5, consumes: ['bus'] },
    },
  ],
  [
    'api parts-workers',
    {
      users: { is: 'clients', publishes: ['bus'] },
      bus: { is: 'kafka', partitions: 2 },
      api: { ...api, workers: 8, consumes: ['bus'] },
    },
  ],
  [
    'api parts-unread',
    { users: { is: 'clients', publishes: ['bus/a'] }, bus: { is: 'kafka' }, api: { ...api, consumes: ['bus/b'] } },
  ],
])('what cannot run or has no effect is said: %s', (remark, written) => {
  expect(remarksOn(written)).toEqual([remark]);
});

test('a deadline reaches a database through a balancer and a service that passes it on', () => {
  const web = { ...api, deadlines: true, calls: ['db'] };
  const db = { is: 'database', deadlines: true } as const;
  expect(remarksOn({ users, api: { is: 'balancer', calls: ['web'] }, web, db })).toEqual([]);
});

test('a part stands to the right of those that send to it, also in a pipeline', () => {
  const result = compose(
    partsOf({
      users,
      api: { ...api, publishes: ['bus/a'] },
      bus: { is: 'mqtt' },
      step: { ...api, consumes: ['bus/a'], publishes: ['bus/b'] },
    }),
  );
  expect('nodes' in result && result.nodes.map(({ column }) => column)).toEqual([0, 1, 2, 3]);
});
