import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { say, temporaryFile, temporaryFolder } from '../../testing/terminal.ts';

const parts = `parts:
  users: { is: clients, rate: 20/s, calls: api, timeout: 1s }
  api: { is: service, work: 10ms }
`;
const single = `${parts}failures: [{ crash: api, every: 30d, for: 1h }]\nexpect: [availability >= 99.9%]\n`;

const ask = async (text: string, ...options: string[]) =>
  say(['availability', temporaryFile('design.yaml', text), ...options]);

test('an hour a month misses 99.9%, and the settings of the fix reach it', async () => {
  const { status, out } = await ask(single, '--fixes', '--json');
  const result = JSON.parse(out);
  expect(status).toBe(1);
  expect(result.failures).toMatchObject([{ fault: 'crash', target: 'api', badMinutesPerMonth: expect.closeTo(60, 0) }]);
  expect(result.badMinutesPerMonth).toBeCloseTo(43_200 * (1 - result.availability), 6);
  const [fix] = result.fixes;
  const fixed = await ask(single, '--json', ...fix.set.flatMap((setting: string) => ['--set', setting]));
  expect([fixed.status, JSON.parse(fixed.out).availability]).toEqual([0, fix.availability]);
});

test('the text has the share, the table and the verdict', async () => {
  expect((await ask(single)).out).toMatchSnapshot();
});

test('a part that is accepted gets no fix', async () => {
  const { fixes } = JSON.parse((await ask(`${single}accept: [api]\n`, '--fixes', '--json')).out);
  expect(fixes).toEqual([]);
});

test('without failures no rate is invented, and the example that is offered runs', async () => {
  const { status, error } = await ask(parts);
  expect(status).toBe(2);
  expect((await ask(parts + /failures: .*/.exec(error)![0])).status).toBe(0);
});

test('a goal of a group that the run lacks is missed, and so is an expectation that takes a run', async () => {
  const lax = single.replace('99.9%', '99%');
  const statuses = [[], ['--expect', 'mailer.availability>=1%'], ['--expect', 'failed==0']].map(
    async (options) => (await ask(lax, ...options)).status,
  );
  expect(await Promise.all(statuses)).toEqual([0, 1, 1]);
});

test('a run skips a goal, and says so of one in --expect', async () => {
  const file = temporaryFile('design.yaml', single);
  const { status, out, error } = await say(['run', file, '--json', '--expect', 'availability>=99.99%']);
  expect([status, JSON.parse(out).expectations ?? []]).toEqual([0, []]);
  expect(error).toMatchSnapshot();
});

test('a design that is overloaded without any failure gets more instances', async () => {
  const overloaded = single.replace('work: 10ms', 'workers: 1, work: 60ms').replace('99.9%', '90%');
  const { fixes } = JSON.parse((await ask(overloaded, '--fixes', '--json')).out);
  expect(fixes[0]).toMatchObject({ set: [expect.stringMatching(/^api\.count=/)], expectations: [{ met: true }] });
});

test('the report begins with the availability, and fails where the goal is missed', async () => {
  const file = path.join(temporaryFolder(), 'report.html');
  const { status } = await say(['report', temporaryFile('design.yaml', single), '--faults', 'crash', '--out', file]);
  expect(/<h1>(.*?)<\/h1>/s.exec(readFileSync(file, 'utf8'))![1]).toMatchSnapshot();
  expect(status).toBe(1);
});
