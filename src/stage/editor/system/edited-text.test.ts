import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../workers/core/util/json.ts';
import { registry } from '../../../../workers/protocols/registry.ts';
import { drawn } from '../../../../workers/io/scenarios/drawn.ts';
import { shortFormOf } from '../../../../workers/io/scenarios/short/describe.ts';
import { readShort, restoreCut, writeShort } from '../../../../workers/io/scenarios/short/yaml.ts';
import { nameCopies, renamed, withCopies, without, withoutStaleAccepted } from './document.ts';

const text = `# Shop
parts:
  users:
    is: clients
    calls:
      api: 0.7   # most
      ads: 0.3
  api: { is: service, steps: [{ call: db, timeout: 80ms }, { work: &w 5ms }] }
  # sized in May
  db: database # primary

  ads: &small { is: service, work: *w, calls: [mail] }
  mail: { is: service, steps: { work: 1ms } }
regions:
  eu: [users, api, db, ads]
  us: mail
links: { between: { latency: 40ms } }
accept: db # for now
positions: { db: [0, 0], ads: [300, 0] }
expect: db.busy < 90%
`.replaceAll('\n', '\r\n');
const { document, kinds } = shortFormOf(readShort(text, registry).scenario, registry);
const parts = ['users', 'api', 'db', 'ads', 'mail'];

function cutAndPaste(part: string, typeBetween = (cut: string) => cut): string {
  const rest: JsonObject = withoutStaleAccepted(document, without(document, [part], kinds), kinds);
  const pasted = withCopies(rest, document, nameCopies(rest, [part]), kinds);
  return writeShort(restoreCut({ document: pasted, text: typeBetween(writeShort({ document: rest, text })) }, text));
}

test.each(parts)('renaming %s changes nothing but that name in the text', (part) => {
  expect(writeShort({ document: renamed(document, part, 'other', kinds), text })).toBe(text.replaceAll(part, 'other'));
});

test.each(parts)('cut and paste of %s gives the same text', (part) => {
  expect(cutAndPaste(part)).toBe(text);
});

test('a comment that is typed between cut and paste stays, and the part comes back with its own', () => {
  const type = (before: string): string => before.replace('# Shop', '# Our shop');
  expect(cutAndPaste('db', type).split('accept: db')).toEqual([
    type(text).replace('accept: db # for now\r\n', ''),
    '\r\n',
  ]);
});

test('a redrawn network keeps the lines that are not about its nodes and links', () => {
  const rest = '# Ours\nrun:  raft # as in production\nevents: [{at: 1s, crash: a}]\nuntil: 4s\n';
  const { scenario } = readShort(`${rest}nodes: [a, b, c]\n`, registry);
  const redrawn = drawn(scenario, { kind: 'remove-node', node: 'c' }, registry);
  const written = shortFormOf(redrawn, registry, undefined, scenario.source).text;
  expect(written).toContain(rest);
  expect(readShort(written, registry).scenario.topology).toEqual(redrawn.topology);
});
