// One declaration says what a value may be, wherever it comes from.
import { describe, expect, test } from 'vitest';
import type { Json } from '../util/json.ts';
import { validateValue, validateSetting, validateDependentBounds, type Setting, type Shape } from './setting.ts';
import { MILLISECOND, SECOND } from './time.ts';

const nodes = new Set(['S1', 'S2']);
const keyOf = (shape: Shape, value: Json): string | null => validateValue(shape, value, 'it', nodes)?.key ?? null;

test.each<readonly [Shape, readonly Json[], readonly (readonly [Json, string])[]]>([
  [
    { type: 'integer', minimum: 1, maximum: 9 },
    [1, 9],
    [
      [0, 'settings.minimum'],
      [10, 'settings.maximum'],
      [1.5, 'settings.integer'],
      ['x', 'settings.integer'],
      [null, 'settings.integer'],
    ],
  ],
  [
    { type: 'integer', prime: true },
    [2, 251],
    [
      [1, 'settings.prime'],
      [250, 'settings.prime'],
    ],
  ],
  [
    { type: 'number', minimum: 0 },
    [0, 0.5, 1e308],
    [
      [-1, 'settings.minimum'],
      [true, 'settings.number'],
    ],
  ],
  [
    { type: 'duration', maximum: SECOND },
    [0, SECOND],
    [
      [-1, 'settings.minimum'],
      [SECOND + 1, 'settings.maximum'],
      ['10s', 'settings.duration'],
    ],
  ],
  [
    { type: 'boolean' },
    [true, false],
    [
      ['true', 'settings.boolean'],
      [1, 'settings.boolean'],
    ],
  ],
  [
    { type: 'text', choices: ['open', 'closed'] },
    ['open'],
    [
      ['closd', 'settings.choice'],
      [1, 'settings.text'],
    ],
  ],
  [
    { type: 'node' },
    ['S1'],
    [
      ['S3', 'settings.node'],
      ['', 'settings.node'],
    ],
  ],
  [
    { type: 'text', between: '>', list: true },
    [[], ['S2>S1']],
    [
      [['S2>S3'], 'settings.node'],
      [['S1>'], 'settings.node'],
      [['S1 S2'], 'settings.between'],
    ],
  ],
  [
    { type: 'node', list: true },
    [[], ['S2', 'S1']],
    [
      ['S1', 'settings.list'],
      [['S1', 'S1'], 'scenario.duplicate'],
      [['S3'], 'settings.node'],
    ],
  ],
  [
    { type: 'number', list: true, filled: true },
    [[1]],
    [
      [[], 'value.too-few'],
      [[1, 'x'], 'settings.number'],
    ],
  ],
  [
    { type: 'trace' },
    [[], [1, { time: 2, key: 'ann' }]],
    [
      [[-1], 'settings.trace'],
      [1, 'settings.trace'],
    ],
  ],
  [{ type: 'json' }, [null, [{}]], []],
  [
    { type: 'object', fields: { a: { type: 'text', orNull: true }, b: { type: 'integer', optional: true } } },
    [{ a: null }, { a: '', b: 1 }],
    [
      [{}, 'value.missing'],
      [{ a: 1 }, 'settings.text'],
      [{ a: '', c: 1 }, 'value.unknown-key'],
      [[], 'value.type'],
    ],
  ],
  [
    { type: 'variant', by: 'op', of: { get: { key: { type: 'text' } }, stop: {} } },
    [{ op: 'stop' }, { op: 'get', key: 'x' }],
    [
      [{ op: 'put' }, 'value.one-of'],
      [{ op: 'get' }, 'value.missing'],
      [{}, 'value.missing'],
    ],
  ],
  [
    { type: 'variant', by: 'op', of: { stop: {} }, list: true },
    [[], [{ op: 'stop' }]],
    [
      [5, 'settings.list'],
      [[{ op: 'stop' }, { op: 'put' }], 'value.one-of'],
    ],
  ],
])('%j', (shape, fitting, others) => {
  for (const value of fitting) expect(keyOf(shape, value)).toBeNull();
  for (const [value, key] of others) expect([value, keyOf(shape, value)]).toEqual([value, key]);
});

describe('a setting', () => {
  test('may always have its default: no node, nothing on the disk', () => {
    expect(validateSetting({ type: 'node', default: '' }, '', 'it', nodes)).toBeNull();
    expect(validateSetting({ type: 'object', fields: {}, default: null }, null, 'it', nodes)).toBeNull();
  });

  test('may have a bound that depends on another one, which the refusal names', () => {
    const interval: Setting = {
      type: 'duration',
      default: 0,
      bounds: ({ loop }) => (loop === 'open' ? { minimum: MILLISECOND, because: 'loop' } : null),
    };
    expect(validateDependentBounds(interval, { interval: 0, loop: 'closed' }, 'interval', 'it')).toBeNull();
    expect(validateDependentBounds(interval, { interval: 0, loop: 'open' }, 'interval', 'it')).toEqual({
      key: 'settings.minimum-with',
      args: { name: 'it', found: 0, minimum: MILLISECOND, because: 'loop', value: '"open"' },
      times: true,
    });
  });
});
