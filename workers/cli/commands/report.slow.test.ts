import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test, vi } from 'vitest';
import { say, temporaryFile, temporaryFolder } from '../testing/terminal.ts';

vi.setConfig({ testTimeout: 120_000 });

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

test('the command and the model in a report make the same report, and its link opens the model', async () => {
  const { html } = await writeReport(network, '--for', '2s', '--set', 'links.latency=7ms', '--expect', 'failed<5');
  const [command, model] = [...html.matchAll(/<pre>(.*?)<\/pre>/gs)].map(([, text]) => unescaped(text!));
  const again = await writeReport(model!, ...command!.split(' ').slice(3, -2));
  const withoutLink = (text: string): string => text.replace(/href=".*?"/, '');
  expect(withoutLink(again.html)).toBe(withoutLink(html));
  const { out } = await say(['run', /href="(.*?)"/.exec(html)![1]!, '--json']);
  expect(JSON.parse(out).expectations).toMatchObject([{ text: 'failed<5', met: true }]);
});
