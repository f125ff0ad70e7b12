import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { JsonObject } from '../../../../workers/core/util/json.ts';
import { registry } from '../../../../workers/protocols/registry.ts';
import { drawn } from '../../../../workers/io/scenarios/drawn.ts';
import { shortFormOf } from '../../../../workers/io/scenarios/short/describe.ts';
import { readShort, restoreCut, writeShort } from '../../../../workers/io/scenarios/short/yaml.ts';
import { inRegions, nameCopies, renamed, withCopies, without, completeEdit } from './document.ts';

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
const form = shortFormOf(readShort(text, registry).scenario, registry);
const { document } = form;
const parts = ['users', 'api', 'db', 'ads', 'mail'];

function cutAndPaste(part: string, typeBetween = (cut: string) => cut): string {
  const rest: JsonObject = completeEdit(document, without(document, [part], form), form);
  const pasted = withCopies(rest, document, nameCopies(rest, [part]), form);
  return writeShort(restoreCut({ document: pasted, text: typeBetween(writeShort({ document: rest, text })) }, text));
}

test.each(parts)('renaming %s changes nothing but that name in the text', (part) => {
  expect(writeShort({ document: renamed(document, part, 'other', form), text })).toBe(text.replaceAll(part, 'other'));
});

test.each(parts)('cut and paste of %s gives the same text', (part) => {
  expect(cutAndPaste(part)).toBe(text);
});

const alike = `parts:
  api: { is: service, calls: api-2 }
  api-2: { is: service, count: 2 }
  users: { is: clients, calls: api }
regions: { eu: [api], us: [api-2-1, api-2-2] }
events: [{ at: 1s, crash: api-2-1 }]
`;

describe.each([
  ['that runs', alike],
  ['with a balancer that has no servers yet', alike.replace('  users', '  lb: balancer\n  users')],
])('in a system %s, the instances of api-2 are not those of api', (_name, written) => {
  const { scenario } = readShort(alike, registry);
  const source = { document: parse(written) as JsonObject, text: written };
  const known = shortFormOf(drawn(scenario, { kind: 'source', source }, registry), registry);
  const kept = { regions: { us: ['api-2-1', 'api-2-2'] }, events: [{ crash: 'api-2-1' }] };

  test('when one of them is renamed', () => {
    expect(renamed(known.document, 'api', 'web', known)).toMatchObject(kept);
    expect(renamed(known.document, 'api-2', 'pay', known)).toMatchObject({ events: [{ crash: 'pay-1' }] });
  });

  test('when api is removed or moved', () => {
    expect(without(known.document, ['api'], known)).toMatchObject(kept);
    expect(inRegions(known.document, 'api', ['us'], known)).toMatchObject(kept);
  });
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
