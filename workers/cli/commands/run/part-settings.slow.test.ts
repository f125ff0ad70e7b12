// Settings and switches that a system takes on the command line.
import { describe, expect, test } from 'vitest';
import { say, temporaryFile } from '../../testing/terminal.ts';

async function run(scenario: string, ...more: string[]) {
  const name =
    scenario.includes('parts:') || scenario.includes('run:') ? temporaryFile('scenario.yaml', scenario) : scenario;
  const { out, error } = await say(['run', name, '--json', ...more]);
  if (out === '') throw new Error(error);
  return JSON.parse(out);
}

describe('a part with measured steps, as a trace gives it', () => {
  const model = (more = '') => `
parts:
  users: { is: clients, rate: 100/s, calls: front/buy }
  front:
    is: service
    workers: 100
    endpoints: { buy: [{ work: { min: 1ms, max: 3ms } }, { call: pay/charge }, { call: stock }, { work: { histogram: { 4ms: 1 } } }] }
  pay: { is: service, workers: 100, endpoints: { charge: [{ work: { min: 10ms, max: 10ms } }] }${more} }
  stock: { is: service, workers: 100, steps: [{ work: { min: 20ms, max: 20ms } }] }
links: { latency: 0, bandwidth: 0 }
until: 5s`;
  const headlineWith = async (setting: string) => (await run(model(), '--set', setting)).headline;

  test.each([
    ['pay.work=50ms', 74],
    ['front.work=8ms', 38],
    ['stock.work=0', 14],
    ['front.parallel=true', 24],
    ['front.callShares=1,0', 14],
    ['front.callShares=0', 24],
  ])('takes %s, and a request then takes %d ms', async (setting, delay) => {
    expect((await headlineWith(setting)).delayMeanMs).toBeCloseTo(delay, 0);
  });

  test('takes a distribution in the place of its measured times', async () => {
    expect((await headlineWith('front.distribution=constant')).delayP99Ms).toBeCloseTo(34, 0);
    expect((await headlineWith('pay.distribution=exponential')).delayP99Ms).toBeGreaterThan(60);
  });

  test('takes its work from an event too', async () => {
    const { headline } = await run(`${model()}\nevents: [{ at: 0s, configure: pay, set: { work: 50ms } }]`);
    expect(headline.delayMeanMs).toBeCloseTo(74, 0);
  });

  test('refuses more shares than it has calls, and a wrong time where it stands', async () => {
    await expect(headlineWith('front.callShares=1,1,1')).rejects.toThrow('callShares has 3 entries; at most 2');
    const event = '\nevents: [{ at: 0s, configure: pay, set: { work: soon } }]';
    await expect(run(model() + event)).rejects.toThrow('events[0].set.work');
  });

  test.each([
    ['in the file', model(', distribution: constant'), 'pay.distribution'],
    ['that needs regions', model().replace('rate:', 'preferLocal: true, rate:'), 'users.preferLocal'],
    ['in an event', `${model()}\nevents: [{ at: 1s, configure: pay, set: { breakerTime: 1s } }]`, 'pay.breakerTime'],
  ])('says that a setting %s has no effect', async (_where, file, name) => {
    expect((await run(file, '--until', '0s')).warnings).toEqual([
      { code: 'parts-setting', text: expect.stringContaining(name) },
    ]);
  });
});

describe('a system', () => {
  const system = 'parts: { users: { is: clients, rate: 10/s, calls: api }, api: service }\nuntil: 2s\n';

  test('takes a bug switch of TCP, on the command line and in its file, and then uses TCP', async () => {
    const { digest } = await run(`${system}transport: tcp\nbugs: window-ignored`);
    expect((await run(system, '--bug', 'window-ignored')).digest).toBe(digest);
    expect((await run(`${system}bugs: window-ignored`)).digest).toBe(digest);
    expect(await run('system-metastable', '--bug', 'window-ignored', '--until', '0.1s')).toMatchObject({
      violations: [],
    });
  });

  test('counts the calls that a dead part refuses in drops.connection, as TCP does', async () => {
    const crashed = `${system}events: [{ at: 1s, crash: api }]\n`;
    const { drops } = await run(`${crashed}transport: tcp`);
    expect(drops.connection).toBeGreaterThan(5);
    expect((await run(crashed)).drops).toEqual(drops);
  });
});
