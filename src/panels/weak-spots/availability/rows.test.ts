import { expect, test } from 'vitest';
import { expandShort, shortFormOf } from '../../../../workers/io/scenarios/short/describe.ts';
import { registry } from '../../../../workers/protocols/registry.ts';
import { listRows, withFix, withTimes } from './rows.ts';

const parts = { users: 'clients', api: { is: 'service' }, db: 'database' };
const instances = [
  { id: 'users', part: 'users', region: 'home' },
  { id: 'api-1', part: 'api', region: 'a' },
  { id: 'api-2', part: 'api', region: 'b' },
  { id: 'db', part: 'db', region: 'a' },
];
const failures = [{ crash: 'db', every: '1y', for: '1h' }];
const { kinds } = shortFormOf(expandShort({ parts: {} }, registry).scenario, registry);
const design = { document: { parts, failures }, instances, kinds };
const idOf = (target: string): string => listRows(design).find((row) => row.target === target)!.id;

test('the stated failures come first, and all else that can fail has an empty row', () => {
  expect(listRows(design).map((row) => [row.fault, row.target, row.every, row.isOfEach])).toEqual([
    ['crash', 'db', '1y', false],
    ['crash', 'api', '', true],
    ['crash', 'a', '', false],
    ['crash', 'b', '', false],
    ['partition', 'a', '', false],
    ['partition', 'b', '', false],
    ['rolling-update', 'api', '', false],
  ]);
});

test('a row is added, changed and taken out, and keeps its id', () => {
  const document = withTimes(design, idOf('api'), { every: '1d', for: '2s' });
  expect(document['failures']).toEqual([...failures, { crash: 'api', every: '1d', for: '2s' }]);
  expect(listRows({ ...design, document })[1]).toMatchObject({ id: idOf('api'), index: 1 });
  expect(withTimes(design, idOf('db'), { every: '2y' })['failures']).toEqual([{ ...failures[0], every: '2y' }]);
  expect(withTimes(design, idOf('db'), null)).toEqual({ parts });
});

test('a fix keeps a rate that was edited meanwhile, and gives way to an edit of the parts', () => {
  const fixed = { ...design.document, parts: { ...parts, api: { is: 'service', count: 3 } } };
  const edited = withTimes(design, idOf('db'), { every: '2y' });
  expect(withFix(edited, design.document, fixed)).toEqual({ ...edited, parts: fixed.parts });
  const rebuilt = { ...design.document, parts: { users: 'clients' } };
  expect(withFix(rebuilt, design.document, fixed)).toBe(rebuilt);
});
