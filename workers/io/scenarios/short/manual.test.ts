import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { registry } from '../../../protocols/registry.ts';
import { warningsOf } from '../warnings.ts';
import { eventKinds } from './events.ts';
import { readShort } from './yaml.ts';

const manual = readFileSync(new URL('../../../../docs/scenario-files.md', import.meta.url), 'utf8');
const examples = [...manual.matchAll(/```yaml\n(.*?)```/gs)].map(([, text]) => text!);

test.each(examples)('an example of the manual is read without a warning (%#)', (text) => {
  expect(warningsOf(readShort(text, registry).scenario, registry)).toEqual([]);
});

test('the manual has a row for every kind of intervention', () => {
  expect(Object.keys(eventKinds).filter((kind) => !manual.includes(`\n| \`${kind}: `))).toEqual([]);
});
