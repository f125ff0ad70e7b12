import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { writeReport as writeFromPage } from '../../../analysis/report/report.ts';
import { catalog } from '../../../protocols/registry.ts';
import { findScenario } from '../../system/input.ts';
import { say, temporaryFile, temporaryFolder } from '../../testing/terminal.ts';

async function writeReport(scenario: string, ...options: string[]) {
  const file = path.join(temporaryFolder(), 'report.html');
  const { status } = await say(['report', temporaryFile('model.yaml', scenario), '--out', file, ...options]);
  return { status, html: readFileSync(file, 'utf8') };
}

const unescaped = (html: string): string => html.replace(/&#(\d+);/g, (_entity, code) => String.fromCharCode(code));

const network = `
title: <script>alert(1)</script>
nodes: [a, { id: b, label: '<img src=x>', name: '"><b>' }, c]
links: { shape: line }
run: { link-state: {}, probe: { from: a, to: c, interval: 100ms } }
`;

test('the report of a system has its capacity, its worst failure, and what it misses', async () => {
  const system = `
parts:
  users: { is: clients, rate: 20/s, calls: api }
  api: { is: service, workers: 1, work: 10ms }
expect: [reliability >= 99%]`;
  const { status, html } = await writeReport(system, '--faults', 'crash');
  // One worker that needs 10 ms serves at most 100 a second.
  expect(html).toMatch(/It handles about [89]\d(\.\d)? requests a second; api is the limit/);
  expect(html).toMatch(/When api crashes, (99|100)% of requests fail/);
  expect(html).toContain('is missed in 1 of 1 failures');
  expect(html).toContain('<tr class="marked"><th>api</th>');
  expect(html.match(/<svg/g)).toHaveLength(2);
  expect(html).toContain('<title>model.yaml: capacity');
  expect(html).toContain('add --fixes');
  expect(html).toContain('“late” if it takes over 1 s');
  expect(status).toBe(1);
});

test('a report tells what is dead from the start, and its model keeps its parts beside --expect', async () => {
  const system = `
parts:
  users: { is: clients, rate: 5/s, calls: api }
  api: { is: service, steps: [{ call: db, timeout: 2s }] }
  db: { is: database, connections: 1, work: 100ms }
  spare: { is: service }
events: [{ at: 0s, crash: spare }]`;
  const html = unescaped((await writeReport(system, '--faults', 'crash', '--expect', 'reliability>=50%')).html);
  expect(html).toContain('<th>From the start</th><td>events: [{ at: 0s, crash: spare }]</td>');
  expect(html).toContain('timeout 2 s for db');
  expect(html).toMatch(/<pre>\s*parts:.*expect:.*reliability>=50%/s);
});

test('names stay text, and nothing is loaded or run', async () => {
  const { html } = await writeReport(network, '--language', 'zh');
  expect(html).not.toMatch(/<script|<img|"><b>|<link|url\(|undefined|NaN/);
  expect(unescaped(html)).toContain('<script>alert(1)</script>：薄弱点');
  expect(unescaped(html)).toContain('"><b> 崩溃时');
});

test('the command and the model in a report make the same report', async () => {
  const { html } = await writeReport(network, '--for', '2s', '--set', 'links.latency=7ms', '--expect', 'failed<5');
  const [command, model] = [...html.matchAll(/<pre>(.*?)<\/pre>/gs)].map(([, text]) => unescaped(text!));
  const again = await writeReport(model!, ...command!.split(' ').slice(3, -2));
  expect(again.html).toBe(html);
  expect(html).not.toContain('href=');
});

test('a report links to its model only on a page that others can open', async () => {
  const file = temporaryFile('model.yaml', `${network}expect: [failed<5]`);
  const weakSpots = JSON.parse((await say(['weak-spots', file, '--faults', 'crash', '--json'])).out);
  const { scenario } = await findScenario(file, catalog);
  const request = { language: 'en', weakSpots, capacity: null, options: [] } as const;
  const linkFrom = async (page: string) =>
    /href="(.*?)"/.exec(await writeFromPage(scenario, { ...request, page }, catalog))?.[1];
  for (const page of ['http://localhost:4173/', 'http://127.0.0.1/', 'http://[::1]/', 'file:///index.html']) {
    expect(await linkFrom(page)).toBeUndefined();
  }
  const { out } = await say(['run', (await linkFrom('https://example.org/'))!, '--json']);
  expect(JSON.parse(out).expectations).toMatchObject([{ text: 'failed<5', met: true }]);
});

test('a report gives the reason and the fix, and is no longer red with the changed line', async () => {
  const system = `
parts:
  users: { is: clients, rate: 20/s, calls: api }
  api: { is: service, steps: [{ call: ads, optional: true }] }
  ads: { is: service, workers: 1, work: 10ms }
accept: [api]
expect: [reliability >= 99%]`;
  const { html } = await writeReport(system, '--faults', 'pause', '--fixes');
  expect(html).toContain('class="grave">One serious weak spot. When ads hangs');
  expect(html).toMatch(/<td><div>Calls .*without a timeout.*Fix: .*% → 0%.*<summary>1 accepted.*<svg/s);
  expect(html.match(/<path class="lit"/g)).toHaveLength(2);
  const line = unescaped(/<ins>\+(.*?)<\/ins>/.exec(html)![1]!);
  const mended = await writeReport(system.replace(/ {2}api:.*/, line), '--faults', 'pause');
  expect(mended.html).not.toMatch(/class="(grave|missed)"/);
  expect(mended.html).toContain('holds through every failure that is not accepted');
  expect(mended.status).toBe(0);
});

test('report names its file on standard error only', async () => {
  const file = path.join(temporaryFolder(), 'report.html');
  const { out, error } = await say(['report', 'routing-two-ways', '--faults', 'crash', '--out', file]);
  expect(error).toBe(`netsplit: wrote ${file}\n`);
  expect(out).not.toContain(file);
});

const compose = `services:
  web: { image: web, ports: [80], depends_on: [db], environment: { PAY_URL: 'https://pay.test' } }
  db: { image: postgres }`;

test.each([
  ['compose.yaml', compose, /whom it calls was guessed/],
  ['nginx.conf', 'upstream app {\n server a:80;\n queue 5;\n}', /Left out: queue/],
])('the report of %s begins with what was guessed, and gives no capacity', async (name, text, guess) => {
  const out = temporaryFile('report.html', '');
  await say(['report', temporaryFile(name, text), '--out', out, '--faults', 'crash']);
  const html = readFileSync(out, 'utf8');
  expect(html.slice(0, html.indexOf('<h1>'))).toMatch(guess);
  expect(html).toContain('No capacity is given');
  expect(html).not.toMatch(/It handles|<h2>Capacity/);
});

test.each([
  [['web.work=100ms'], 'web is the limit'],
  [['db.work=1ms', 'web.workers=1'], 'No capacity is given'],
])('an import has a capacity if the limiting part has a time of its own: %j', async (settings, sentence) => {
  const { html } = await writeReport(compose, '--faults', 'crash', ...settings.flatMap((each) => ['--set', each]));
  expect(html).toContain(sentence);
});
