// Generated systems that are healthy or faulty by construction, and single systems whose verdict is known.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { say, temporaryFile } from '../../testing/terminal.ts';

type System = { readonly parts: object; readonly events?: readonly object[]; readonly until: string };
type Outage = { readonly from: number; readonly to: number | null; readonly failed: number };

async function verdictOf(system: object, ...flags: string[]): Promise<{ state: string; outages: Outage[] }> {
  const file = temporaryFile('system.json', JSON.stringify(system));
  const { out, error } = await say(['run', file, '--no-digest', '--json', ...flags]);
  if (out === '') throw new Error(error);
  const { headline, outages } = JSON.parse(out);
  return { state: headline.state, outages };
}

/** A chain of up to three services, none more than 60% busy, and a fault that begins at 10 s and lasts. */
function generate(seed: number): { readonly healthy: System; readonly faulty: System } {
  let random = seed * 7919 + 13;
  const pick = <Item>(...items: Item[]): Item => items[(random = (random * 48_271) % 2_147_483_647) % items.length]!;
  const rate = pick(5, 10, 20);
  const names = ['a', 'b', 'c'].slice(0, pick(1, 2, 3));
  const services = names.map((name, at) => {
    const work = pick(2, 10, 40);
    const workers = Math.ceil((rate * work) / 1000 / pick(0.2, 0.6));
    const spread = pick<object>({}, { distribution: 'constant' }, { distribution: 'log-normal', shape: 1 });
    return [
      name,
      { is: 'service', work: `${work}ms`, workers, ...spread, ...(names[at + 1] && { calls: names[at + 1] }) },
    ];
  });
  const users = { is: 'clients', rate: `${rate}/s`, calls: 'a', timeout: pick('0s', '2s', '10s') };
  const victim = pick(...names);
  const fault = pick<object>(
    { crash: victim },
    { pause: victim },
    { partition: [victim] },
    { configure: victim, set: { errors: '40%' } },
    { configure: victim, set: { work: '3s' } },
  );
  const healthy = { parts: { users, ...Object.fromEntries(services) }, until: '20s' };
  return { healthy, faulty: { ...healthy, events: [{ at: '10s', ...fault }] } };
}

test('at most one verdict in thirty is wrong', async () => {
  const wrong: string[] = [];
  for (let seed = 1; seed <= 30; seed++) {
    const { healthy, faulty } = generate(seed);
    const [well, broken] = [await verdictOf(healthy), await verdictOf(faulty)];
    if (well.state !== 'healthy' || well.outages.length > 0) wrong.push(`false alarm ${seed}`);
    const [first] = broken.outages;
    const isFound = first?.to === null && Math.abs(first.from / 1e9 - 11) < 2;
    if (!isFound || ['healthy', 'idle'].includes(broken.state)) wrong.push(`missed ${seed}`);
  }
  expect(wrong.slice(2)).toEqual([]);
});

test.each([1, 2, 3, 4, 5])(
  'system %i keeps its verdict with an unused part, a fault of it, or another order',
  async (seed) => {
    const { faulty } = generate(seed);
    const parts = Object.fromEntries(
      Object.entries({ ...faulty.parts, spare: { is: 'service', work: '9s' } }).toReversed(),
    );
    const events = [...faulty.events!, { at: '3s', crash: 'spare' }, { at: '15s', restart: 'spare' }];
    const [plain, changed] = [await verdictOf(faulty), await verdictOf({ ...faulty, parts, events })];
    const spans = ({ outages }: typeof plain) => outages.map(({ from, to, failed }) => [from, to, failed]);
    expect([changed.state, spans(changed)]).toEqual([plain.state, spans(plain)]);
  },
);

const users = { is: 'clients', rate: '20/s', calls: 'api' };
const calling = (step: object) => ({ is: 'service', steps: [{ work: '5ms' }, step] });
const crash = (node: string) => [{ at: '3s', crash: node }];

test.each<[string, string, System]>([
  [
    'a rare endpoint of which every request fails',
    'failing',
    {
      parts: {
        users: { ...users, calls: { 'api/view': '98%', 'api/pay': '2%' } },
        api: { is: 'service', endpoints: { view: [{ work: '5ms' }], pay: [{ call: 'psp' }] } },
        psp: { is: 'service' },
      },
      events: crash('psp'),
      until: '30s',
    },
  ],
  [
    'a dead endpoint that is optional',
    'healthy',
    {
      parts: {
        users,
        api: calling({ call: 'ads/show', optional: true, timeout: '50ms' }),
        ads: { is: 'service', endpoints: { show: [{ work: '5ms' }] } },
      },
      events: crash('ads'),
      until: '8s',
    },
  ],
  [
    'an async callee at four times its capacity',
    'falling-behind',
    {
      parts: { users, api: calling({ call: 'mail', async: true }), mail: { is: 'service', workers: 1, work: '200ms' } },
      until: '8s',
    },
  ],
  [
    'one user who waits for a frozen database',
    'stalled',
    {
      parts: {
        users: { is: 'clients', users: 1, think: '100ms', timeout: '0s', calls: 'db' },
        db: { is: 'database' },
      },
      events: [{ at: '3s', pause: 'db' }],
      until: '8s',
    },
  ],
  [
    'a stated heavy tail',
    'healthy',
    { parts: { users, api: { is: 'service', workers: 50, work: { p50: '10ms', p99: '500ms' } } }, until: '20s' },
  ],
])('%s is %s', async (_what, state, system) => {
  expect(await verdictOf(system)).toMatchObject({ state, outages: state === 'healthy' ? [] : [{ to: null }] });
});

test('a store without a majority is an outage, unless nobody calls it', async () => {
  const parts = { users, store: { is: 'raft' } };
  const events = [{ at: '3s', crash: ['store-1', 'store-2'] }];
  const outagesWith = async (api: object) =>
    (await verdictOf({ parts: { ...parts, api }, events, until: '3.5s' })).outages;
  expect(await outagesWith(calling({ call: 'store' }))).toMatchObject([{ from: 3e9, to: null }]);
  expect(await outagesWith({ is: 'service' })).toEqual([]);
});

test('a reroute that loses one probe is an outage, and a lossy link that does is none', async () => {
  const run = { 'link-state': {}, probe: { from: 'a', to: 'b', start: '15s', interval: '100ms' } };
  const ring = { nodes: ['a', 'b', 'c'], run, until: '20s' };
  const outagesAfter = async (...events: object[]) => (await verdictOf({ ...ring, events })).outages;
  expect(await outagesAfter({ at: '15.999s', cut: ['a', 'b'] })).toMatchObject([{ failed: 1, to: expect.any(Number) }]);
  const lossOf = (at: string, loss: string) => ({ at, 'set-link': ['a', 'b'], loss });
  expect(await outagesAfter(lossOf('15.95s', '100%'), lossOf('16.05s', '0%'))).toEqual([]);
});

test('each row of the time series has the state that the outages of the whole run give it', async () => {
  const series = temporaryFile('series.csv', '');
  const events = [
    { at: '2.5s', pause: 'api' },
    { at: '5.5s', resume: 'api' },
  ];
  await verdictOf({ parts: { users, api: { is: 'service' } }, events, until: '7s' }, '--timeseries', series);
  const rows = readFileSync(series, 'utf8').trim().split(/\r?\n/).slice(1);
  expect(rows.map((row) => /[a-z-]+/.exec(row)![0]).join(' ')).toBe(
    'healthy healthy stalled stalled stalled healthy healthy',
  );
});
