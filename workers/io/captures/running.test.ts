// Captures of systems that are already running: begun late, with packets missed, seen twice, cut short, in tunnels.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import lz4js from 'lz4js';
import { describe, expect, test } from 'vitest';
import { MILLISECOND } from '../../core/model/time.ts';
import { registry } from '../../protocols/registry.ts';
import { lz4, zstd } from '../../wire/codecs/encodings/compression.ts';
import { openFile, savedFile } from '../file.ts';
import { warningsOf } from '../scenarios/warnings.ts';
import { every, segmentsIn } from '../simulate/messages.ts';
import { udpCapture } from './testing/files.ts';
import { ethernet, hex, ip, pcapOf, read, segments, text, u16, u32, udp } from './testing/packets.ts';
import type { Bytes, Read, Write } from './testing/packets.ts';

const sample = (name: string): Read => read(readFileSync(path.join(import.meta.dirname, '../fixtures/recorded', name)));
const count = ({ packets }: Read, name: string): number => packets.filter((packet) => packet.name === name).length;
const stream = (port: number, ...writes: readonly Write[]): Read => read(pcapOf(segments(port, writes)));
const messagesIn = (packets: Read['packets']) => segmentsIn(packets).flatMap(({ messages }) => messages);
const valuesOf = ({ packets }: Read, field: string) =>
  messagesIn(packets).flatMap(({ fields }) => every(fields, field));

describe('the samples', () => {
  test.each([
    ['any-twice.pcap', 12],
    ['any-twice-real.pcap', 36],
    ['reordered.pcap', 9],
  ])('%s has %i packets, of which none is lost or repeated', (name, length) => {
    const { packets, scenario } = sample(name);
    expect(packets).toHaveLength(length);
    expect(packets.filter(({ lost, repeats }) => lost || repeats)).toEqual([]);
    expect(scenario.topology.links[0]!.directions[0].latency).toBeGreaterThan(0);
  });

  test.each([
    ['gap.pcap', { GET: 5, 200: 4 }, 'gaps'],
    ['bgp-as4.pcap', { 'OPEN Message': 2, 'KEEPALIVE Message': 8, 'NOTIFICATION Message': 1 }, 'read'],
    ['running-other-port.pcap', { Produce: 6 }, 'guessed'],
    ['running-broker.pcap', { 'basic.publish': 5, 'basic.deliver': 5, 'basic.ack': 5 }, 'guessed'],
    ['tunnel.pcap', { GET: 3, 200: 3 }, 'tunnels'],
    ['below-ip.pcap', { GET: 1, 200: 1 }, 'tunnels'],
    ['snaplen.pcap', { GET: 4, 200: 4 }, 'truncated'],
    ['dns.pcap', { query: 1, answer: 1 }, 'read'],
    ['upgrade.pcap', { GET: 1, 101: 1, Binary: 3 }, 'read'],
  ])('%s has %o, and reports "%s"', (name, counts, warning) => {
    const found = sample(name);
    expect(Object.fromEntries(Object.keys(counts).map((key) => [key, count(found, key)]))).toEqual(counts);
    expect(found.report).toHaveProperty(warning);
  });

  test('a missing response is not taken for the next one', () => {
    const requests = sample('gap.pcap').scenario.processes[0]!.config['requests'];
    expect(requests).toMatchObject([200, 0, 200, 200, 200].map((status) => ({ status })));
  });

  test('paths have AS numbers of four bytes', () => {
    expect(valuesOf(sample('bgp-as4.pcap'), 'as4')).toEqual([65_001, 65_002]);
  });

  test('hosts are the ends inside the tunnel', () => {
    expect(sample('tunnel.pcap').scenario.topology.nodes.map(({ label }) => label)).toEqual(['10.1.0.2', '10.1.0.3']);
  });

  test('a SYN may carry the request', () => expect(sample('data-in-syn.pcap').said[0]).toBe('GET /fast'));

  test('records of Kafka are read behind snappy, and in version 13 of Produce', () => {
    const keys = valuesOf(sample('kafka-plain-control.pcap'), 'message_key');
    expect(new Set(keys)).toEqual(new Set(['red', 'green']));
    expect(valuesOf(sample('kafka-packed.pcap'), 'message_key')).toEqual(keys);
    expect(valuesOf(sample('kafka-4.pcap'), 'Record')).toHaveLength(3);
  });
});

test('LZ4 and Zstandard are unpacked, and other bytes are not', () => {
  const plain = Uint8Array.from(text('a'.repeat(100)));
  // A frame with one block that repeats a byte (RFC 8878, section 3.1.1.2).
  expect(zstd.unpack(Uint8Array.from(hex('28b52ffd 2064 230300 61')))).toEqual(plain);
  expect(lz4.unpack(lz4js.compress(plain))).toEqual(plain);
  expect([lz4.unpack(plain), zstd.unpack(plain), lz4.unpack(lz4js.compress(plain).subarray(0, 12))]).toEqual([
    null,
    null,
    null,
  ]);
});

const publish = (topic: string): Bytes => [
  0x30,
  topic.length + 32,
  ...u16(topic.length),
  ...text(topic + 'x'.repeat(30)),
];
const heartbeat = (id: number): Bytes => [
  ...hex('00000017 000c 0000'),
  ...u32(id),
  ...hex('0003 617070 0001 67 00000001 0001 6d'),
];
const amqpAck = hex('01 0001 0000000d 003c 0050 0000000000000001 00 ce');
const keepalive = hex(`${'ff'.repeat(16)} 0013 04`);
/** POST, and three headers that were learnt before the capture; then a message of gRPC. */
const grpcCall = hex('000004 01 04 00000065 83 c0 bf be  000007 00 01 00000065 00 00000002 0801');

describe.each([
  ['MQTT', 'Publish Message', () => publish('plant/1')],
  ['Kafka', 'Heartbeat', heartbeat],
  ['AMQP', 'basic.ack', () => amqpAck],
  ['BGP', 'KEEPALIVE Message', () => keepalive],
  ['gRPC', 'HEADERS', () => grpcCall],
  ['HTTP', 'GET', () => text('GET /a HTTP/1.1\r\nHost: shop\r\n\r\n')],
] as const)('%s on any port, after the connection was opened', (protocol, name, message) => {
  const bytes = [1, 2, 3, 4, 5, 6].map((id) => message(id));
  const whole = ({ packets }: Read): number => messagesIn(packets).filter((one) => one.name === name).length;

  test('is recognised', () => {
    const found = stream(50_123, ...bytes.map((one): Write => ['>', one]));
    expect(whole(found)).toBe(6);
    expect(found.report['read']).toContain(protocol);
    expect(found.report).not.toHaveProperty('malformed');
  });

  test('is found again within the segment behind a gap', () => {
    const [first, second, third, ...rest] = bytes;
    const writes = [first!, [...second!, ...third!.slice(0, 12)], [...third!.slice(12), ...rest.flat()]];
    const packets = segments(
      50_123,
      writes.map((one) => ['>', one]),
    );
    const found = read(pcapOf(packets.toSpliced(1, 1)));
    expect(whole(found)).toBe(4);
    expect(found.report['gaps']).toContain(`: ${writes[1]!.length}.`);
  });
});

test('a message that overruns its own length takes no other with it', () => {
  const { said, report } = stream(1883, ['>', publish('a')], ['>', hex('30 04 00ff 6161')], ['>', publish('b')]);
  expect(said).toEqual(['Publish Message a', 'Publish Message [malformed]', 'Publish Message b']);
  expect(report['malformed']).toContain('1 (MQTT)');
});

test('bytes that were cut off are not made up', () => {
  const found = read(
    pcapOf(
      segments(1883, [
        ['>', publish('plant/1')],
        ['>', publish('plant/2')],
      ]),
      101,
      54,
    ),
  );
  expect(found.said).toEqual(['Publish Message plant/1 [incomplete]', 'Publish Message plant/2 [incomplete]']);
  expect(valuesOf(found, 'msg')).toEqual(['xxx', 'xxx']);
});

test('random bytes stay data, and the report names their port', () => {
  let seed = 1;
  const random = (): number => (seed = (seed * 48_271) % 0x7fff_ffff) & 255;
  const writes = Array.from({ length: 100 }, (_, at): Write => ['>', Array.from({ length: 5 + at }, random)]);
  const { packets, report } = stream(7000, ...writes);
  expect(new Set(packets.map(({ name }) => name))).toEqual(new Set(['data']));
  expect(report['data']).toContain('5450 (TCP 7000)');
});

test('behind CONNECT, the protocol is recognised anew', () => {
  const { said } = stream(
    3128,
    ['>', text('CONNECT broker:1883 HTTP/1.1\r\n\r\n')],
    ['<', text('HTTP/1.1 200 OK\r\n\r\n')],
    ['>', hex('10 0d 0004 4d515454 04 02 003c 0001 63')],
  );
  expect(said).toEqual(['CONNECT broker:1883', '200 OK', 'Connect Command c']);
});

test('prefixes with path identifiers are told from those without', () => {
  const update = (prefixes: Bytes): Write => [
    '>',
    [...keepalive.slice(0, 16), ...u16(23 + prefixes.length), 2, ...u32(0), ...prefixes],
  ];
  const { said } = stream(179, update(hex('00000001 18 c00002')), update(hex('18 c00002 00')));
  expect(said).toEqual(['UPDATE Message 192.0.2.0/24', 'UPDATE Message 192.0.2.0/24 0.0.0.0/0']);
});

const query = hex('0001 0100 0001 0000 0000 0000 04 73686f70 07 6578616d706c65 00 0001 0001');
const asked = ip(17, udp(53, query));
const framed = ethernet(0x0800, asked);

test.each([
  ['Geneve', ip(17, udp(6081, [...hex('0100 6558 00000100 00000000'), ...framed]))],
  ['VXLAN', ip(17, udp(8472, [...hex('08000000 00000100'), ...framed]))],
  ['GRE', ip(47, [...hex('2000 0800 00000007'), ...asked])],
  ['ERSPAN', ip(47, [...hex('1000 88be 00000001 1000000000000000'), ...framed])],
  ['IP in IP', ip(4, asked)],
  ['MPLS', ip(137, [...hex('00010040 00011140'), ...asked])],
])('%s is opened', (name, packet) => {
  const { said, report } = read(pcapOf([packet]));
  expect(said).toEqual(['query shop.example']);
  expect(report['tunnels']).toContain(name);
});

test('fragments are put together in any order, and a missing one is reported', () => {
  const datagram = udp(53, query);
  const first = ip(17, datagram.slice(0, 16), { id: 7, fragment: 0x2000 });
  const last = ip(17, datagram.slice(16), { id: 7, fragment: 2 });
  const found = read(pcapOf([last, first]));
  expect(found.said).toEqual(['fragment', 'query shop.example']);
  expect(messagesIn(found.packets).map(({ name }) => name)).toEqual(['query']);
  expect(read(pcapOf([first])).report).toHaveProperty('fragments');
});

test('DNS is recognised on any port but that of NetBIOS', () => {
  expect(read(pcapOf([ip(17, udp(8053, query)), ip(17, udp(137, query))])).said).toEqual([
    'query shop.example',
    'data',
  ]);
});

test('a host that speaks only to itself is a node, so that the run can be saved', () => {
  const toItself = ip(1, hex('0800 0000 0001 0001')).toSpliced(12, 8, 127, 0, 0, 1, 127, 0, 0, 1);
  const { scenario } = read(pcapOf([asked, toItself]));
  expect(scenario.topology.nodes.map(({ label }) => label)).toContain('127.0.0.1');
  expect(openFile('saved.json', savedFile(scenario, registry), registry).kind).toBe('scenario');
});

describe('"Decode as"', () => {
  const file = pcapOf(segments(50_123, [['>', hex('00000008 fffffffe 0000000b')]]));

  test('names the protocol of a port, also in the run that is saved and opened again', () => {
    expect(read(file).said).toEqual(['data']);
    const found = read(file, { decodeAs: ['50123=zookeeper'] });
    expect(found.said).toEqual(['ping']);
    expect(messagesIn(found.packets)).toMatchObject([{ name: 'ping', sender: 'client' }]);
    const again = openFile('saved.json', savedFile(found.scenario, registry), registry);
    expect(again).toMatchObject({ scenario: { processes: [{ config: { packets: found.packets } }] } });
    expect(again.kind === 'scenario' && warningsOf(again.scenario, registry)).toEqual(
      warningsOf(found.scenario, registry),
    );
  });

  test.each(['kafka', '70000=kafka', '80=gopher'])('refuses %s', (one) => {
    expect(() => read(file, { decodeAs: [one] })).toThrow('PORT=PROTOCOL is expected');
  });
});

describe('a selection', () => {
  const file = udpCapture(101, 0);

  test('a range of time and the packets of a filter open', () => {
    const { packets, report } = read(file, {
      from: MILLISECOND,
      to: 2 * MILLISECOND,
      filter: 'udp.port == 9999 && frame.number != 15',
    });
    expect(packets).toHaveLength(10);
    expect(report['selected']).toBe('Of the 101 packets of the file, 10 were selected.');
  });

  test('a filter on messages is refused, not answered with nothing', () => {
    expect(() => read(file, { filter: 'http.method == "GET"' })).toThrow('cannot use http.method');
  });
});

test('an answer that goes on after the capture is named, and marked as incomplete', () => {
  const answer = text('HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n7\r\ndata: 1\r\n');
  const { said } = stream(80, ['>', text('GET /a HTTP/1.1\r\nHost: a\r\n\r\n')], ['<', answer]);
  expect(said[1]).toMatch(/^200 .*\[incomplete]$/);
});

test('WebSocket is known by a frame of text, where its handshake was not captured', () => {
  const found = stream(8080, ['>', hex('8182 01020304 696b')], ['<', [0x81, 2, ...text('ho')]]);
  expect(count(found, 'Text')).toBe(2);
});

test.each([
  ['an alert', [21]],
  ['an alert after data', [23, 21]],
  ['a renegotiation', [23, 22]],
])('TLS that began before the capture has encrypted %s, which is not malformed', (_what, types) => {
  const records = types.map((type): Write => ['>', [type, 3, 3, ...u16(26), ...hex('a7'.repeat(26))]]);
  const { packets, report } = stream(443, ...records);
  expect(messagesIn(packets).map(({ length }) => length)).toEqual(types.map(() => 31));
  expect(report).not.toHaveProperty('malformed');
});
