import { expect, test } from 'vitest';
import { bytesOfHex } from '../../wire/kinds/hex.ts';
import { formatOfStream } from './recognition.ts';

test('Kafka is known by its first request at any port, and later on only at its own', () => {
  const [apiVersions, metadata] = [
    bytesOfHex('0000000b0012000000000001000163')!,
    bytesOfHex('000000100003000400000007000163ffffffff01')!,
  ];
  expect([
    formatOfStream(apiVersions, [50_000, 43_305]),
    formatOfStream(metadata, [50_000, 43_305]),
    formatOfStream(metadata, [50_000, 9092]),
  ]).toEqual(['kafka', null, 'kafka']);
});
