// The same readings in four encodings. The encoders themselves are judged beside other libraries in workers/wire.
import { expect, test } from 'vitest';
import { encodeRecord, recordOf, type Encoding } from './encoding.ts';
import { network, runTo } from './testing/network.ts';

const readingOf = (encoding: Encoding, sensor: string, number: number, readings: number) =>
  encodeRecord(encoding, recordOf({ record: 'series', readings, sensorId: 1, temperature: 0 }, sensor, number));

test('a hundred temperatures: CBOR has 3 bytes for each, MessagePack 9 for each with a fraction, Protocol Buffers 4, and JSON its digits', () => {
  // {"sensor":"a","number":1,"temperatures":[-10,-6.5,-3]}
  expect(readingOf('json', 'a', 1, 3).length).toBe(54);
  const sizes = (['json', 'cbor', 'messagepack', 'protobuf'] as const).map(
    (encoding) => readingOf(encoding, 'sensor', 1, 100).length,
  );
  expect(sizes).toEqual([415, 238, 539, 413]);
});

test('a message has the bytes of its encoding, and 42 of headers', () => {
  const { notes } = runTo(
    network(['a-b'], { senders: ['a'], receivers: ['b'], encoding: 'cbor', readings: 50, messages: 1 }),
  );
  expect(notes('patterns.send')[0]!.args['bytes']).toBe(42 + readingOf('cbor', 'a', 1, 50).length);
});
