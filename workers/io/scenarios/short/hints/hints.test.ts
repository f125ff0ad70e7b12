import { readdirSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse, parseDocument, type Document } from 'yaml';
import { builtinScenarios, registry } from '../../../../protocols/registry.ts';
import { asScenario } from '../../../file.ts';
import { loaded } from '../../../testing/load.ts';
import { fixture } from '../../../testing/read.ts';
import { decodeText } from '../../../text/encoding.ts';
import type { InputError } from '../../../text/input-error.ts';
import { warningsOf } from '../../warnings.ts';
import { withPlainPunctuation } from '../punctuation.ts';
import type { Finding, Path } from '../reader.ts';
import { hintsFor } from './document.ts';

const open = async (text: string, name = 'typed.yaml') => asScenario(await loaded(name, text));
const linesFor = (text: string) =>
  open(text).then(
    () => [],
    (error: InputError) => error.lines,
  );
const textOf = (name: string): string => decodeText(fixture(`typed/${name}`));

/** Does what a hint says, by its sentence alone. Whole parts are collected in `parts`. */
function follow(document: Document, parts: object, { path, error: { message } }: Finding): void {
  const quoted = [...message.replace(/ instead of .*|under “parts:”/, '').matchAll(/“(.*?)”/g)];
  const written = Object.assign({}, ...quoted.map(([, line]) => parse(line!)));
  const put = (at: Path, values: object): void => {
    for (const [key, value] of Object.entries(values)) document.setIn([...at, key], value);
  };
  const before = path.reduce((value, key) => value?.[key], document.toJS());
  if (/^(Write this part|Move|Nothing sends)/.test(message)) Object.assign(parts, written);
  if (/^(Add the line|Nothing sends|Write this part)/.test(message)) return;
  if (message.startsWith('Add')) return put(path, written);
  if (message.startsWith('Write this event')) return document.setIn(path, written);
  document.deleteIn(path);
  if (message.includes('to the top level')) put([], before);
  else if (/^Write “\w+:”/.test(message)) put(path.slice(0, -1), { [Object.keys(written)[0]!]: before });
  else if (message.startsWith('Write')) put(path.slice(0, -1), written);
  else if (!/^Move|leave (it )?out/i.test(message)) throw new Error(`This does not say what to write: ${message}`);
}

test.each(readdirSync(new URL('../../../fixtures/typed', import.meta.url)))(
  '%s gets short hints, and after following them once every part gets requests',
  async (name) => {
    const document = parseDocument(withPlainPunctuation(textOf(name)));
    const hints = hintsFor(document.toJS(), registry);
    const lines = await linesFor(textOf(name));
    expect(lines.filter((line) => line.length < 160)).toHaveLength(hints.length);
    const parts = {};
    for (const hint of hints.toSorted((a, b) => b.path.length - a.path.length)) follow(document, parts, hint);
    const { parts: kept, ...others } = document.toJS();
    const scenario = await open(JSON.stringify({ ...others, parts: { ...(!Array.isArray(kept) && kept), ...parts } }));
    expect(warningsOf(scenario, registry).filter(({ key }) => /idle|unused|nothing|unread/.test(key))).toEqual([]);
  },
);

test.each([
  [
    'the settings of a call',
    'api: { calls: [{ service: db, timeout: 1s, retry: { attempts: 3 } }] }',
    '{ call: db, timeout: 1s, retries: 2 }',
  ],
  [
    'a key that a rewritten value loses',
    'api: { latency: { mean: 5ms, stddev: 1ms } }',
    '"parts.api.latency.stddev" is not known',
  ],
  ['a setting of a listed edge', 'api: service\nedges: [{ from: api, to: db, timeout: 1s }]', 'edges[0].timeout'],
  ['a rate under any key', 'users: { sends: 20 requests per second, calls: db }', '“rate: 20/s”'],
  [
    'the length of a queue',
    'api: { publishes: jobs }\nqueues: { jobs: { max_size: 100 } }',
    'jobs: { is: rabbitmq, max-length: 100 }',
  ],
  ['a hit rate', 'redis: { hit_rate: 90% }', 'hits follow from “size”'],
  [
    'the fallback of a cache',
    'api: { is: service, calls: redis }\n  redis: { fallback: db }',
    '{ call: redis, otherwise: db }',
  ],
  [
    'an autoscaler',
    'api: { is: service }\n  more: { type: hpa, target: api, max: 5 }',
    'api: { is: service, count: { max: 5 } }',
  ],
  ['a kind that is guessed', 'wall: { type: firewall }', '“is: service” is a guess'],
  ['a queue that is named kafka', 'kafka: { kind: queue }', '“is: kafka”'],
])('the hints keep or name %s', async (_what, parts, hint) => {
  expect((await linesFor(`parts:\n  db: database\n  ${parts}`)).join('\n')).toContain(hint);
});

test('a right key gets no hint beside a wrong one', () => {
  const systems = builtinScenarios.flatMap(({ source }) => (source?.document['parts'] ? [source.document] : []));
  const hints = systems.flatMap((system) => hintsFor({ ...system, colour: 'red' }, registry));
  expect(new Set(hints.map(({ error }) => error.message))).toEqual(
    new Set(['"colour" is not known here; leave it out.']),
  );
});

test('errors that a wrong word or value would hide are told with it, at their places', async () => {
  expect(
    await linesFor(`parts:
  users: { is: clients, calls: api }
  api: { is: service, replicas: 2, workers: many }
faults: [{ at: 1s, crash: api-3 }]`),
  ).toEqual([
    expect.stringMatching(/^4 errors\. Line 3, .*Write “count: 2”/),
    expect.stringMatching(/^Line 3, column 45: .*whole number/),
    expect.stringContaining('Write “events:”'),
    expect.stringMatching(/^Line 4, column 27: .*"api-3"/),
  ]);
});

test.each([
  [
    'full-width signs',
    'title：你好，世界\nparts：\n\u3000用户：｛is：clients，calls：【接口】｝\n\u3000接口： service',
  ],
  [
    'a Markdown fence',
    '```yaml\ntitle: 你好，世界\nparts:\n  用户: { is: clients, calls: [接口] }\n  接口: service\n```\n',
  ],
  ['tabs, and no space after a colon', 'title: 你好，世界\nparts:\n\t用户: {is:clients,calls:[接口]}\n\t接口: service'],
])('a text with %s is read, and its title stays', async (_what, text) => {
  expect((await open(text, 'pasted')).source?.document).toEqual({
    title: '你好，世界',
    parts: { 用户: { is: 'clients', calls: ['接口'] }, 接口: 'service' },
  });
});

test('usual words in any arrangement get hints or none, and never make the search fail', () => {
  const words =
    'type name calls replicas latency endpoints steps events at for kill slow configure set api db kafka clients links slo 5s constructor';
  const word = fc.constantFrom(...words.split(' '));
  const anything = fc.object({
    key: word,
    values: [word, fc.constantFrom(null, 0, 3, true, '')],
    maxDepth: 2,
    maxKeys: 4,
  });
  fc.assert(
    fc.property(anything, anything, anything, (top, api, event) => {
      const document = JSON.parse(JSON.stringify({ services: { api, db: 'postgres' }, faults: [event], ...top }));
      expect(() => hintsFor(document, registry)).not.toThrow();
    }),
  );
});
