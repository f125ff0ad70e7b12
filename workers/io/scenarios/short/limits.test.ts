// A limit ends the reading before the work that it limits.
import { expect, test } from 'vitest';
import { registry } from '../../../protocols/registry.ts';
import { readShort } from './yaml.ts';

const many = (count: number, line: (at: number) => string): string =>
  Array.from({ length: count }, (_, at) => line(at)).join('');
const mesh = 'run: gossip\nnodes: 190\n';

test.each([
  [
    'interventions',
    `${mesh}events:\n  - { at: 1s, cut: [all, all, all, all, all, all] }`,
    /^Line 4.*more than 100000 interventions/,
  ],
  [
    'named links',
    `${mesh}events:\n  - { at: 1s, heal: [${many(5000, () => 'all, ')}all] }`,
    /^Line 4.*more than 2000000 nodes and links/,
  ],
  ['errors', `run: gossip\n${many(15_000, (at) => `key${at}: 1\n`)}`, /^More than 100 errors\. Line 2,/],
  ['nodes', `run: raft\nregions:\n${many(5001, (at) => `  r${at}: [n${at}]\n`)}`, /^Line 5003.*more than 5000 nodes/],
  ['virtual time', 'run: raft\nuntil: 24000h', /^Line 2.*until is longer than 104 days/],
])('of %s', { timeout: 60_000 }, (_limit, text, sentence) => {
  expect(() => readShort(text, registry)).toThrow(sentence);
});

test.each([
  [
    'parts:\n  users: { is: clients, calls: api }\n  api: { is: service, count: .inf }',
    /^Line 3.*parts\.api\.count holds/,
  ],
  ['run: raft\nseed: 1\nseed: 2', /^Line 3.*unique/],
  ['run: raft\nnodes: &self [*self]', /^Line 2.*would contain itself/],
])('%j is refused at its place', (text, sentence) => {
  expect(() => readShort(text, registry)).toThrow(sentence);
});

test.each([
  ['parts', `parts:\n${many(101, (at) => `  s${at}: service\n`)}`],
  ['instances', `parts:\n${many(60, (at) => `  s${at}: { is: service, count: 100 }\n`)}`],
  ['counted nodes', 'run: raft\nnodes: { s: 5001 }\n'],
])('too many %s are the only error, whatever names them', (_what, text) => {
  const mentions = 'accept: [s1]\nregions: { eu: [s1] }\nevents: [{ at: 1s, crash: s2 }]';
  expect(() => readShort(text + mentions, registry)).toThrow(/^Line \d(?!.*Line).*\b(100|5000)\b/);
});
