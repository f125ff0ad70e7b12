import { describe, expect, test } from 'vitest';
import { valuesAtPath } from '../../core/model/filter.ts';
import type { Json } from '../../core/util/json.ts';
import { readFilter } from './filter.ts';

const packet: { readonly [name: string]: readonly Json[] } = {
  raft: [true],
  'raft.term': [4],
  'raft.kind': ['AppendEntries'],
  'raft.entries': [[{ term: 4 }]],
  'raft.success': [false],
  'ip.dst': ['10.0.0.5'],
  'ip.addr': ['10.0.0.4', '10.0.0.5'],
};
const matches = (text: string): boolean => readFilter(text).matches((name) => packet[name] ?? []);

// Wireshark User's Guide, section 6.4: "Building Display Filter Expressions".
describe('a display filter', () => {
  test.each([
    ['raft', true],
    ['tcp', false],
    ['raft.term > 3 && ip.dst == 10.0.0.5', true],
    ['raft.term gt 4 or ip.dst eq 10.0.0.4', false],
    ['!(raft.term == 4)', false],
    ['ip.dst == 10.0.0.0/24', true],
    ['ip.dst == 10.0.1.0/24', false],
    // Any of several values is enough for ==, and != is about all of them.
    ['ip.addr == 10.0.0.4', true],
    ['ip.addr != 10.0.0.4', false],
    ['raft.kind contains "Append"', true],
    ['raft.term in {1, 4}', true],
    ['raft.term in {1 3..5}', true],
    ['raft.term in {1..3, 5..9}', false],
    ['raft.kind matches "^append.*s$"', true],
    ['raft.kind ~ "vote"', false],
    ['ip.dst ~ "^\\d+\\.0" && ip.dst ~ "^\\\\d+\\\\.0"', true],
    ['raft.entries > 0', true],
    ['raft.success == false', true],
    ['raft.kind == "RequestVote" || raft && raft.term >= 4', true],
    ['raft.none == 0', false],
  ])('%s', (text, expected) => expect(matches(text)).toBe(expected));

  test.each([
    ['raft.term >', 'The filter ends too early; 3, 10.0.0.5, "…" is expected next.'],
    ['raft.term > 3 ip.dst', 'Character 15: found "ip.dst"; &&, || is expected.'],
    ['raft.term > 3 &&', 'The filter ends too early; raft.term, ip.dst, … is expected next.'],
    ['(raft', 'The filter ends too early; ) is expected next.'],
    ['raft.kind matches "("', 'Character 19: "(" is not a valid regular expression'],
    ['raft.kind ~ "a{200}" || raft.kind ~ "b{200}"', 'Character 37: the regular expression "b{200}" is too large'],
    ['raft.term = 3', 'Character 11: found "="; == is expected.'],
    ['raft # 3', 'Character 6: found "# 3"'],
  ])('%s is refused, with the place', (text, problem) => expect(() => readFilter(text)).toThrow(problem));

  test('cannot be nested until the stack overflows', () => {
    expect(matches(`${'!'.repeat(996)}raft`)).toBe(true);
    expect(() => readFilter('('.repeat(100_000))).toThrow('A filter can have at most');
  });

  test('finds no field by the name of what every object inherits', () =>
    expect(valuesAtPath({ term: 4 }, ['constructor'])).toEqual([]));
});
