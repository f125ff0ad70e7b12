/** Capture files in common formats, generated from runs with known results. */
import type { CaptureForm } from '../../../core/contract/types.ts';
import { captureOf } from '../../packets/capture.ts';
import { registry } from '../../../protocols/registry.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { finish } from '../../../dev/testing/small.ts';
import { joined } from '../../../wire/joined.ts';
import type { CapturedPacket } from '../file.ts';
import { readPcapng } from '../pcapng.ts';

/** Netsplit's own capture of a run's first `events` events. */
export function captured(scenario: Scenario, events: number, form: CaptureForm = 'pcapng'): Uint8Array {
  return finish(
    captureOf({ scenario, seed: scenario.seed, registry, interventions: scenario.interventions }, events, form),
  );
}

export const packetsIn = (file: Uint8Array): readonly CapturedPacket[] => [...readPcapng(file)];

/** Classic pcap, little- or big-endian, with sub-second timestamps in units of `unit` nanoseconds. */
export function asPcap(packets: readonly CapturedPacket[], little: boolean, unit: 1 | 1000, link = 1): Uint8Array {
  const parts = packets.map(({ at, bytes, length }) => {
    const part = new Uint8Array(16 + bytes.length);
    const view = new DataView(part.buffer);
    const numbers = [Number(at / 1_000_000_000n), Math.floor(Number(at % 1_000_000_000n) / unit), bytes.length, length];
    for (const [place, number] of numbers.entries()) view.setUint32(4 * place, number, little);
    part.set(bytes, 16);
    return part;
  });
  const head = new Uint8Array(24);
  const view = new DataView(head.buffer);
  view.setUint32(0, unit === 1 ? 0xa1b23c4d : 0xa1b2c3d4, little);
  view.setUint32(20, link, little);
  return joined([head, ...parts]);
}

/** A pcap file of `count` UDP packets from one host to another, each with `payload` bytes. */
export function udpCapture(count: number, payload: number): Uint8Array {
  const bytes = new Uint8Array(28 + payload).fill(65, 28);
  const view = new DataView(bytes.buffer);
  // IPv4 from 10.0.0.1 to 10.0.0.2, then UDP from port 40000 to 9999.
  bytes.set([0x45, 0, 0, 0, 0, 0, 0, 0, 64, 17, 0, 0, 10, 0, 0, 1, 10, 0, 0, 2, 0x9c, 0x40, 0x27, 0x0f]);
  view.setUint16(2, bytes.length);
  view.setUint16(24, 8 + payload);
  const packets = Array.from({ length: count }, (_, at): CapturedPacket => {
    view.setUint16(4, at);
    return { at: BigInt(at) * 100_000n, link: 101, place: 0, bytes: bytes.slice(), length: bytes.length, offset: 0 };
  });
  return asPcap(packets, true, 1000, 101);
}
