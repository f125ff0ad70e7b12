// Captures that are too large for a scenario's JSON stay in their files.
import { describe, expect, test } from 'vitest';
import { attachedHeader, attachmentOf } from '../../core/model/attachment.ts';
import { catalog } from '../../protocols/registry.ts';
import type { Result, RunInfo, Simulator } from '../../service/contract.ts';
import { createSimulator } from '../../service/simulator.ts';
import { joined } from '../../wire/joined.ts';
import { BLOCK_BYTES, BlockCache, type FileBytes } from '../file-bytes.ts';
import { valueOf } from '../testing/read.ts';
import { INLINE_PACKETS_MAX, PACKETS_MAX } from './file.ts';
import { readCapture } from './read.ts';
import { udpCapture } from './testing/files.ts';
import { ip, pcapOf, segments, text, udp } from './testing/packets.ts';

const inBlocks = (file: Uint8Array): FileBytes => new BlockCache(file.length, (start, end) => file.slice(start, end));

/** A request whose two halves have as many datagrams between them as a scenario in JSON holds. */
const [begun, ended] = segments(80, [
  ['>', text('GET /late HTTP/1.1\r\nHo')],
  ['>', text('st: example\r\n\r\n')],
]);
const datagram = ip(17, udp(9999, text('x')));
const file = pcapOf([begun!, ...Array.from({ length: INLINE_PACKETS_MAX }, () => datagram), ended!]);
const request = { name: 'large.pcap', bytes: { id: 'large', blob: new Blob([new Uint8Array(file)]) } };

describe('a capture with more packets than JSON holds', async () => {
  const simulator = createSimulator(catalog);
  const info = valueOf(await simulator.openFile(request));
  const recording = structuredClone(await simulator.export(info.run, 0, 100));
  const json = valueOf(await simulator.save(recording));
  const saved = joined([new TextEncoder().encode(attachedHeader(json.length)), json, file]);

  async function digestOf(open: (other: Simulator) => Promise<Result<RunInfo>>): Promise<string | null> {
    const other = createSimulator(catalog);
    const { run } = valueOf(await open(other));
    return other.digest(run, 0, recording.events).finally(() => other.close(run));
  }

  test('reaches the page without its packets, and fits no link', async () => {
    expect(attachmentOf(info.scenario)).toMatchObject({ name: 'large.pcap', size: file.length });
    expect(JSON.stringify(structuredClone(info)).length).toBeLessThan(5_000);
    expect(await simulator.share(info.run, 0, 0)).toBeNull();
  });

  test('opens again from storage and from its saved file, with the same digest', async () => {
    expect(await digestOf((other) => other.openRecording(recording))).toBe(recording.digest);
    expect(await digestOf((other) => other.openFile({ name: 'saved', bytes: saved }))).toBe(recording.digest);
  });

  test.each([
    ['its JSON alone', json],
    ['a saved file that is cut off', saved.subarray(0, -1)],
  ])('%s is refused, not opened without packets', async (_, bytes) => {
    expect(await simulator.openFile({ name: 'saved', bytes })).toMatchObject({
      problem: { key: 'capture.not-attached' },
    });
  });

  test('the list says where it ends, and a later packet is decoded with the earlier ones of its connection', async () => {
    await simulator.locate(info.run, 0, info.scenario.horizon);
    expect(valueOf(await simulator.packets(info.run, 0, '', 0))).toMatchObject({ all: 100_000, isCut: true });
    const number = INLINE_PACKETS_MAX + 2;
    const detail = await simulator.packet(info.run, 0, `10-0-0-1.${number}`);
    expect(detail).toMatchObject({ number, bytes: Uint8Array.from(ended!) });
    expect(JSON.stringify(detail?.layers.at(-1))).toContain('/late');
  });

  test('reading tells its progress, and can be stopped', async () => {
    const other = createSimulator(catalog);
    const opening = other.openFile(request);
    while ((await other.progress('read')) === null) await new Promise(setImmediate);
    await other.stop('read');
    expect(await opening).toMatchObject({ problem: { key: 'capture.stopped' } });
  });
});

test('a file that is read in blocks gives the same run, also where packets span two blocks', () => {
  const small = udpCapture(600, 1_400);
  expect(small.length).toBeGreaterThan(3 * BLOCK_BYTES);
  expect(readCapture('small.pcap', inBlocks(small))).toEqual(readCapture('small.pcap', small));
});

test('of more packets than a run holds, the refusal says what to select from', () => {
  const one = udpCapture(1, 0);
  const [head, record] = [one.subarray(0, 24), one.subarray(24)];
  const tooMany = joined([head, ...Array.from({ length: PACKETS_MAX + 1 }, () => record)]);
  expect(() => readCapture('many.pcap', tooMany)).toThrow(/1000001 packets .*at most 1000000 \(500 MB\).*--from/);
});
