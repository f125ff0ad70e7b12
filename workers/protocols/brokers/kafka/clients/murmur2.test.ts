import { expect, test } from 'vitest';
import { murmur2, partitionOfGroup, partitionOfKey } from './murmur2.ts';

// What Kafka's own `UtilsTest.testMurmur2` expects.
test.each([
  ['21', -973_932_308],
  ['foobar', -790_332_482],
  ['a-little-bit-long-string', -985_981_536],
  ['a-little-bit-longer-string', -1_486_304_829],
  ['lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8', -58_897_971],
  ['abc', 479_470_107],
])('murmur2 of %s', (text, hash) => expect(murmur2(text)).toBe(hash));

test('the partition of a key is the hash without its sign, modulo the number of partitions', () => {
  expect(partitionOfKey('foobar', 1000)).toBe((-790_332_482 & 0x7fffffff) % 1000);
});

test('a group finds its partition by the hash code of Java', () => {
  // "billing".hashCode() by the formula of java.lang.String.
  const hash = Array.from('billing').reduce(
    (sum, letter) => BigInt.asIntN(32, sum * 31n + BigInt(letter.charCodeAt(0))),
    0n,
  );
  expect(partitionOfGroup('billing', 50)).toBe(Number(hash & 0x7fffffffn) % 50);
});
