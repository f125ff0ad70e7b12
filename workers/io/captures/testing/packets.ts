/** Builds packets byte by byte, and reads them back. */
import type { CaptureOptions } from '../../../core/contract/types.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Config } from '../../../protocols/messaging/capture/state.ts';
import { registry } from '../../../protocols/registry.ts';
import { bytesOfHex } from '../../../wire/kinds/hex.ts';
import { encodeUtf8 } from '../../../wire/kinds/utf8.ts';
import { warningsOf } from '../../scenarios/warnings.ts';
import { writtenWarning } from '../../scenarios/written-warning.ts';
import { readCapture } from '../read.ts';
import { asPcap } from './files.ts';

export type Bytes = readonly number[];

export const hex = (digits: string): Bytes => [...bytesOfHex(digits.replaceAll(' ', ''))!];
export const text = (words: string): Bytes => [...encodeUtf8(words)];
export const u16 = (value: number): Bytes => [(value >> 8) & 255, value & 255];
export const u32 = (value: number): Bytes => [...u16(value >>> 16), ...u16(value)];

/** IPv4 between 10.0.0.1 and 10.0.0.2. @param fragment the flags and the offset */
export function ip(protocol: number, payload: Bytes, { back = false, fragment = 0, id = 0 } = {}): Bytes {
  const ends = back ? [10, 0, 0, 2, 10, 0, 0, 1] : [10, 0, 0, 1, 10, 0, 0, 2];
  return [0x45, 0, ...u16(20 + payload.length), ...u16(id), ...u16(fragment), 64, protocol, 0, 0, ...ends, ...payload];
}

export const udp = (port: number, payload: Bytes): Bytes => [
  ...u16(40_000),
  ...u16(port),
  ...u16(8 + payload.length),
  ...u16(0),
  ...payload,
];

export const ethernet = (type: number, payload: Bytes): Bytes => [
  ...hex('020000000002 020000000001'),
  ...u16(type),
  ...payload,
];

/** Bytes sent by the client (`>`) or the server (`<`). */
export type Write = readonly ['>' | '<', Bytes];

/** One packet of IP for each write, without a handshake. The sequence numbers wrap around. */
export function segments(port: number, writes: readonly Write[], flags = 0x18): readonly Bytes[] {
  const next = { '>': 0xffff_fff0, '<': 1000 };
  return writes.map(([direction, payload]) => {
    const back = direction === '<';
    const ports = back ? [...u16(port), ...u16(40_000)] : [...u16(40_000), ...u16(port)];
    const head = [
      ...ports,
      ...u32(next[direction]),
      ...u32(next[back ? '>' : '<']),
      0x50,
      flags,
      ...hex('ffff 0000 0000'),
    ];
    next[direction] += payload.length;
    return ip(6, [...head, ...payload], { back });
  });
}

/** A pcap file with a packet every 10 ms, of which at most `snaplen` bytes are captured. */
export function pcapOf(packets: readonly Bytes[], link = 101, snaplen = Infinity): Uint8Array {
  const captured = packets.map((packet, index) => ({
    at: BigInt(index) * 10_000_000n,
    link,
    place: 0,
    offset: 0,
    bytes: Uint8Array.from(packet.slice(0, snaplen)),
    length: packet.length,
  }));
  return asPcap(captured, true, 1000, link);
}

export type Read = {
  readonly scenario: Scenario;
  readonly packets: Config['packets'];
  /** Name and subject of each packet above TCP. */
  readonly said: readonly string[];
  /** The sentences of the report, by their codes without `capture-`. */
  readonly report: { readonly [code: string]: string };
};

export function read(file: Uint8Array, options?: CaptureOptions): Read {
  const scenario = readCapture('test.pcap', file, options)!;
  const packets = scenario.processes[0]!.config['packets'] as Config['packets'];
  const above = packets.filter(({ name }) => !/^(SYN|ACK|FIN|RST)/.test(name));
  const warnings = warningsOf(scenario, registry).map(writtenWarning);
  return {
    scenario,
    packets,
    said: above.map(({ name, about = '' }) => `${name} ${about}`.trim()),
    report: Object.fromEntries(warnings.map(({ code, text: sentence }) => [code.replace('capture-', ''), sentence])),
  };
}
