import { expect, test } from 'vitest';
import { readSetting } from '../../../workers/io/scenarios/read-setting.ts';
import { readShort } from '../../../workers/io/scenarios/short/yaml.ts';
import { linkSettings } from '../../../workers/core/model/parameter.ts';
import { registry } from '../../../workers/protocols/registry.ts';
import { readField } from '../../panels/inspector/quantities.ts';
import { typedValue } from '../../stage/editor/system/values.ts';
import { parseFieldValue } from './values.ts';

const fileWith = (line: string) => readShort(`run: raft\nnodes: [a, b]\nlinks:\n  ${line}\n`, registry).scenario;

test.each([
  ['latency', '1,5 ms', 1_500_000],
  ['latency', '２０ｍｓ', 20_000_000],
  ['bandwidth', '1 MB/s', 8_000_000],
  ['bandwidth', '10kbit', 10_000],
  ['loss', '0,5 %', 0.005],
] as const)('%s: %s is the same in a file, after --set, and in every field', (name, typed, value) => {
  const scenario = fileWith(`${name}: ${typed}`);
  expect([
    scenario.topology.links[0]!.directions[0][name],
    readSetting(scenario, `links.${name}`, typed),
    readField(name, typed),
    parseFieldValue({ ...linkSettings[name], name }, typed),
    typedValue(linkSettings[name], name, typed, '')[1],
  ]).toEqual(Array.from({ length: 5 }, () => value));
});

test('a file with an ambiguous comma is refused with that reason', () => {
  expect(() => fileWith('latency: 1,500 ms')).toThrow('can be read in two ways');
  const list = 'parts:\n  a:\n    is: service\n    calls: [b, c]\n    callShares: 1,0\n  b: service\n  c: service';
  expect(() => readShort(list, registry)).toThrow('can be read in two ways');
});

test('a field does not take a bare number for nanoseconds', () => {
  expect(parseFieldValue({ type: 'duration' }, '5')).toBe('5');
});
