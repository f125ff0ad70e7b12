// The published JSON Schema of scenarios is made of the schema that is validated with.
import { readFileSync, writeFileSync } from 'node:fs';
import { toJsonSchema } from '@valibot/to-json-schema';
import { expect, test } from 'vitest';
import { families, registry } from '../../protocols/registry.ts';
import { interventionSchema, scenarioSchema } from './scenario-schema.ts';
import { SHORT_KEYS } from './short/expand.ts';
import { configurations, requests } from '../testing/settings-schema.ts';
import { shortSchema } from '../testing/short-schema.ts';

const file = new URL('../../../public/schema/scenario.schema.json', import.meta.url);

test('public/schema/scenario.schema.json says what scenario-schema.ts says (NETSPLIT_WRITE=1 writes it)', () => {
  const schema = toJsonSchema(scenarioSchema, {
    target: 'draft-2020-12',
    definitions: { intervention: interventionSchema },
    // JSON has no infinite numbers, and a schema cannot compare a slider's two ends.
    ignoreActions: ['finite', 'check'],
    // Any JSON value: what a protocol's configuration or request holds is said by its protocol, below.
    overrideSchema: ({ valibotSchema }) => (valibotSchema.type === 'custom' ? {} : undefined),
  });
  const { properties = {} } = schema;
  const { processes, workload } = properties as { readonly [name: string]: { readonly items: object } };
  const known = {
    ...properties,
    family: { enum: families.map(({ id }) => id), type: 'string' },
    processes: { ...processes, items: { ...processes?.items, ...configurations(registry) } },
    workload: { ...workload, items: { ...workload?.items, ...requests(registry) } },
  };
  const text = `${JSON.stringify({ title: 'Netsplit scenario', ...schema, properties: known }, null, 2)}\n`;
  if (process.env['NETSPLIT_WRITE'] === '1') writeFileSync(file, text);
  expect(readFileSync(file, 'utf8')).toBe(text);
});

test('public/schema/short.schema.json says what the short form takes (NETSPLIT_WRITE=1 writes it)', () => {
  const short = new URL('short.schema.json', file);
  const text = `${JSON.stringify(shortSchema(registry), null, 2)}\n`;
  if (process.env['NETSPLIT_WRITE'] === '1') writeFileSync(short, text);
  expect(readFileSync(short, 'utf8')).toBe(text);
});

test('the schema of the short form has each of its keys', () => {
  expect(Object.keys(shortSchema(registry)['properties']!).toSorted()).toEqual(SHORT_KEYS.toSorted());
});
