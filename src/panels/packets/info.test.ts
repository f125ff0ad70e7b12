import { expect, test } from 'vitest';
import { describeMessage } from './info.ts';

test('the line of a segment has an acknowledgement only where the segment has one', () => {
  const segment = { kind: 'Segment', seq: 0, length: 0, window: 64_240 };
  expect(describeMessage({ ...segment, flags: 'SYN' }, 'tcp')).toBe('[SYN] seq 0, length 0, window 64240');
  expect(describeMessage({ ...segment, flags: 'SYN,ACK', ack: 1 }, 'tcp')).toBe(
    '[SYN,ACK] seq 0, ack 1, length 0, window 64240',
  );
});
