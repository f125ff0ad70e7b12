// Captures of runs, whose hosts, delays and messages are known, and files that are damaged.
import { gzipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { openFile } from '../file.ts';
import { warningsOf } from '../scenarios/warnings.ts';
import { MILLISECOND } from '../../core/model/time.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Config } from '../../protocols/messaging/capture/state.ts';
import type { CapturedPacket } from './file.ts';
import { readCapture } from './read.ts';
import { asPcap, captured, packetsIn } from './testing/files.ts';
import { catalogOf } from '../../dev/testing/catalog.ts';

const builtin = (id: string): Scenario => builtinScenarios.find((scenario) => scenario.id === id)!;
const queue = captured(builtin('broker-work-queue'), 300);
const packets = packetsIn(queue);

const told = (scenario: Scenario): Config['packets'] => scenario.processes[0]!.config['packets'] as Config['packets'];
/** What the broker says; packets of one instant may change places with those of others where times are rounded. */
const said = (scenario: Scenario): readonly string[] =>
  told(scenario).flatMap(({ from, to, name }) => (from === '10-0-0-2' && to[0] === '10-0-0-3' ? [name] : []));
const read = (file: Uint8Array): Scenario => readCapture('orders.pcapng', file)!;

describe('the capture of a broker', () => {
  const scenario = read(queue);

  test('has its hosts by their names, and the delay of each link', () => {
    expect(scenario.topology.nodes.map(({ label }) => label)).toEqual(['shop', 'broker', 'w1', 'w2']);
    const latencies = scenario.topology.links.map(({ directions: [{ latency }] }) => Math.round(latency / MILLISECOND));
    expect(latencies).toEqual([5, 5, 5]);
  });

  test('names the messages of AMQP, those that share a packet as well', () => {
    const names = told(scenario)
      .filter(({ protocol, from }) => protocol === 'amqp' && from === '10-0-0-1')
      .map(({ name }) => name);
    expect(names.slice(0, 5)).toEqual([
      'AMQP 0-9-1',
      'connection.start-ok',
      'connection.tune-ok',
      'channel.open',
      'basic.publish',
    ]);
    expect(told(scenario).find(({ name }) => name === 'basic.publish')?.about).toBe(
      'work + content header, content body',
    );
  });

  test('is a run: each packet arrives, one way after it was sent', () => {
    const kernel = new Kernel({ scenario, seed: 1, registry, interventions: [] });
    let arrived = 0;
    for (let event = kernel.step(); event; event = kernel.step()) if (event.input.kind === 'receive') arrived += 1;
    expect(arrived).toBe(told(scenario).length);
    expect(kernel.world.drops).toEqual({});
  });
});

describe('the same packets', () => {
  const whole = read(queue);

  test.each([
    [true, 1000],
    [false, 1000],
    [true, 1],
    [false, 1],
  ] as const)('in the classic format, lowest byte first: %s, unit %i ns', (little, unit) => {
    const scenario = read(asPcap(packets, little, unit));
    expect(said(scenario)).toEqual(said(whole));
    expect(told(scenario).at(-1)!.time).toBeCloseTo(told(whole).at(-1)!.time, -4);
  });

  /** The packets with another header below IP. */
  const under = (head: readonly number[]): readonly CapturedPacket[] =>
    packets.map((packet) => ({ ...packet, bytes: Uint8Array.from([...head, ...packet.bytes.subarray(14)]) }));

  test.each([
    ['raw IP', 101, []],
    ['loopback of BSD', 0, [2, 0, 0, 0]],
    ['Linux cooked', 113, [0, 0, 0, 1, 0, 6, 2, 0, 0, 0, 0, 1, 0, 0, 8, 0]],
    ['Linux cooked, version 2', 276, [8, 0, 0, 0, 0, 0, 0, 2, 0, 1, 4, 6, 2, 0, 0, 0, 0, 1, 0, 0]],
    ['a virtual network', 1, [2, 0, 0, 0, 0, 1, 2, 0, 0, 0, 0, 2, 0x81, 0, 0, 7, 8, 0]],
  ] as const)('behind %s', (_name, link, head) => {
    const scenario = read(asPcap(under(head), true, 1, link));
    expect(said(scenario)).toEqual(said(whole));
  });

  test('packed with gzip', () => {
    expect(told(read(gzipSync(queue)))).toEqual(told(whole));
  });

  test('in the modified format, with eight more bytes before each packet', () => {
    const records = packets.flatMap((packet) =>
      [...asPcap([packet], true, 1000).subarray(24)].toSpliced(16, 0, ...new Uint8Array(8)),
    );
    const file = Uint8Array.from([0x34, 0xcd, 0xb2, 0xa1, ...asPcap([], true, 1000).subarray(4), ...records]);
    expect(said(read(file))).toEqual(said(whole));
  });

  test('in any order, as when files were put together', () => {
    expect(told(read(asPcap(packets.toReversed(), true, 1))).length).toBe(told(whole).length);
  });
});

describe('a capture of programs on one machine', () => {
  /** The same packets, all from and to 127.0.0.1; every connection of the run has a client's port of its own. */
  const local = packets.map((packet) => {
    const bytes = packet.bytes.slice();
    for (const address of [26, 30]) bytes.set([127, 0, 0, 1], address);
    return { ...packet, bytes };
  });
  const scenario = read(asPcap(local, true, 1));

  test('has a node for the server, and one for clients without a name, however many connections they open', () => {
    expect(scenario.topology.nodes.map(({ label }) => label).toSorted()).toEqual(['127.0.0.1', '127.0.0.1:5672']);
    expect(scenario.topology.links).toHaveLength(1);
    expect(told(scenario)).toHaveLength(packets.length);
  });
});

test('clients are called as they introduced themselves', () => {
  // CONNECT of MQTT 3.1.1 (section 3.1), client identifier "kitchen", in a segment from port 40000 to 1883.
  const connect = [0x10, 19, 0, 4, 0x4d, 0x51, 0x54, 0x54, 4, 2, 0, 60, 0, 7, ...new TextEncoder().encode('kitchen')];
  const ip = [0x45, 0, 0, 40 + connect.length, 0, 1, 0, 0, 64, 6, 0, 0, 192, 0, 2, 1, 192, 0, 2, 2];
  const tcp = [0x9c, 0x40, 0x07, 0x5b, 0, 0, 0, 1, 0, 0, 0, 1, 0x50, 0x18, 1, 0, 0, 0, 0, 0];
  const bytes = Uint8Array.from([...ip, ...tcp, ...connect]);
  const file = asPcap([{ at: 0n, link: 101, place: 0, offset: 0, bytes, length: bytes.length }], true, 1, 101);
  expect(read(file).topology.nodes).toEqual([
    { id: '192-0-2-1', label: 'kitchen', name: '192.0.2.1' },
    { id: '192-0-2-2', label: '192.0.2.2' },
  ]);
});

describe('a file', () => {
  test('that was cut off is read as far as it goes, and that is said', () => {
    const scenario = read(queue.subarray(0, queue.length - 50));
    expect(told(scenario)).toHaveLength(packets.length - 1);
    expect(warningsOf(scenario, registry)).toContainEqual({ key: 'warning.capture-cut-off', args: {} });
  });

  test('that was packed and then cut off is read as far as it goes, too', () => {
    const packed = gzipSync(queue);
    const { length } = told(read(packed.subarray(0, packed.length - 300)));
    expect(length).toBeGreaterThan(packets.length / 2);
    expect(length).toBeLessThan(packets.length);
  });

  test('that was packed and then changed is refused', () => {
    const packed = gzipSync(queue, { level: 0 });
    expect(() => read(packed.with(packed.length - 20, packed.at(-20)! ^ 1))).toThrow('cut off or damaged');
  });

  test('that is damaged is refused with the place', () => {
    const file = asPcap(packets, true, 1);
    file.fill(0xff, 24 + 8, 24 + 12);
    expect(() => openFile('x.pcap', file, registry)).toThrow('damaged at packet 1, byte 24');
  });

  test('that is compressed and holds no capture is refused', () => {
    expect(() => openFile('x.gz', gzipSync(new TextEncoder().encode('hello')), registry)).toThrow(
      'This file format is not supported',
    );
  });
});

test('nothing can be done to what was recorded', async () => {
  const { createSimulator } = await import('../../service/simulator.ts');
  const simulator = createSimulator(catalogOf(registry));
  const opened = await simulator.openFile({ name: 'orders.pcapng', bytes: queue });
  if (!opened.ok) throw new Error(opened.problem.key);
  expect(opened.value.fixed).toBe(true);
  const answer = await simulator.branch(opened.value.run, 0, {
    kind: 'add',
    at: { time: 0, done: 0, order: 0 },
    do: { kind: 'crash', node: '10-0-0-1' },
  });
  expect(answer).toEqual({ ok: false, problem: { key: 'capture.fixed', args: {} } });
});

test('its packets take display filters, and tell their fields layer by layer', async () => {
  const { createSimulator } = await import('../../service/simulator.ts');
  const simulator = createSimulator(catalogOf(registry));
  const opened = await simulator.openFile({ name: 'orders.pcapng', bytes: queue });
  if (!opened.ok) throw new Error(opened.problem.key);
  const { run } = opened.value;
  await simulator.digest(run, 0);
  const found = await simulator.packets(run, 0, 'amqp.arguments.routing_key == "work" && ip.dst == 10.0.0.2', 0);
  if (!found.ok) throw new Error(found.problem.key);
  expect(found.value.rows.length).toBeGreaterThan(2);
  expect(new Set(found.value.rows.map(({ message }) => (message as { readonly kind: string }).kind))).toEqual(
    new Set(['basic.publish']),
  );
  const detail = await simulator.packet(run, 0, found.value.rows[0]!.packet);
  expect(detail?.layers.map(({ name }) => name)).toEqual(['eth', 'ip', 'tcp', 'amqp', 'amqp', 'amqp']);
});
