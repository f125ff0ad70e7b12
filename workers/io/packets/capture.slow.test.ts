// Captures as a network analyser reads them: Wireshark in WebAssembly, and tshark where it is installed.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { Kernel } from '../../core/kernel/kernel.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { testedScenarios } from '../../dev/testing/scenarios.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import type { Field } from '../../wire/field.ts';
import { Capture } from './capture.ts';
import { Framer } from './framer.ts';
import { headerLayers, payloadLayers } from './layers.ts';
import { wireshark } from './testing/wireshark.ts';

const EVENTS = 300;
/** Packets of a run that may have fields to compare. */
const COMPARED = 60;
/** Netsplit's fields have the length of the prefix with them, as in 192.0.2.0/24. */
const prefixes: readonly string[] = ['bgp.nlri_prefix', 'bgp.withdrawn_prefix'];

/** Where the fields with a name stand in a packet: offset and length of each. */
type Places = Map<string, string[]>;

function add(places: Places, name: string, offset: number, length: number): void {
  if (length > 0) places.set(name, [...(places.get(name) ?? []), `${offset}+${length}`]);
}

function addFields(places: Places, fields: readonly Field[], before: string): void {
  // Groups begin and end where their fields do.
  for (const { name, offset, length, fields: inner } of fields) {
    if (inner) addFields(places, inner, before);
    else add(places, `${before}.${name}`, offset, length);
  }
}

/** The beginning of a run as a file, and where Netsplit has the fields of its first packets. */
function capture(scenario: Scenario): { readonly file: Uint8Array; readonly places: readonly Places[] } {
  const kernel = new Kernel({
    scenario,
    seed: scenario.seed,
    registry,
    interventions: scenario.interventions,
    folds: 'none',
  });
  kernel.detail = { views: false, states: true };
  const writer = new Capture({ scenario, registry, interventions: scenario.interventions });
  const framer = new Framer(scenario, registry, true);
  const blocks = [...writer.begin()];
  const places: Places[] = [];
  for (let event = kernel.step(); event && event.event < EVENTS; event = kernel.step()) {
    blocks.push(...writer.take(event));
    if (places.length >= COMPARED) continue;
    for (const { bytes, payload } of framer.take(event)) {
      const { layers, start, end } = headerLayers(bytes, null);
      const found: Places = new Map();
      for (const { name, fields } of [...layers, ...payloadLayers(bytes, start, end, payload)]) {
        addFields(found, fields, name);
      }
      places.push(found);
    }
  }
  return { file: Buffer.concat([...blocks, ...writer.end()]), places };
}

/**
 * Where there is no connection, whoever asked is told so; a segment that was sent again came twice, and the receiver
 * says so (RFC 2883).
 */
const deserved = 'tcp.flags.reset == 1 || tcp.options.sack.dsack';
/**
 * Wireshark does not know how brokers of Kafka speak with their controller (KIP-631), and takes ZooKeeper, which it
 * does not know either, for SMPP.
 */
const unknown = 'kafka.request_key in {62, 63} || kafka.response_key in {62, 63} || smpp';
const complaints =
  '_ws.malformed || ip.checksum.status == 0 || tcp.checksum.status == 0 || udp.checksum.status == 0 || _ws.expert.severity >= "Warning"';
const undeserved = `(${complaints}) && !(${deserved} || ${unknown})`;

/** Dijkstra's sends nothing, and algorithms in code and bare store and forward have no wire format. */
const captured = testedScenarios.filter(
  ({ id, processes }) =>
    !id.startsWith('algorithm-') &&
    processes.some(({ protocol }) => !['dijkstra', 'store-and-forward'].includes(protocol)),
);

describe('Wireshark', async () => {
  const open = await wireshark();
  /** Names of fields that stood at the same place, and those that were looked for. */
  const [agreed, compared] = [new Set<string>(), new Set<string>(prefixes)];

  test.each(captured.toReversed().map((scenario) => [scenario.id, scenario] as const))(
    '%s: has nothing to complain of, and fields where Netsplit has them',
    (_, scenario) => {
      const { file, places } = capture(scenario);
      const elsewhere = open(file, ({ matching, lines }) => {
        expect(matching('ip').length).toBeGreaterThanOrEqual(3);
        expect(matching(undeserved)).toEqual([]);
        return places.flatMap((all, at) => {
          const ours = [...all].filter(([name]) => !compared.has(name));
          if (ours.length === 0) return [];
          const theirs: Places = new Map();
          // What came in several segments is a source of its own.
          for (const { filter, start, length, data_source_idx: source } of lines(at + 1)) {
            if (source === 0) add(theirs, filter.split(' ')[0]!, start, length);
          }
          const known = ours.filter(([name]) => theirs.has(name));
          for (const [name] of ours) compared.add(name);
          const same = ([name, found]: readonly [string, readonly string[]]): boolean =>
            found.some((place) => theirs.get(name)!.includes(place));
          for (const one of known) if (same(one)) agreed.add(one[0]);
          return known
            .filter((one) => !same(one))
            .map(([name, found]) => `packet ${at + 1}: ${name} at ${found.join()}, not ${theirs.get(name)!.join()}`);
        });
      });
      expect(elsewhere).toEqual([]);
    },
  );

  test('has fields of published protocols by the same names', () => {
    expect([...agreed]).toEqual(
      expect.arrayContaining([
        'eth.dst',
        'ip.ttl',
        'tcp.window_size_value',
        'udp.length',
        'ospf.packet_length',
        'rip.metric',
        'bgp.marker',
        'grpc.message_length',
        'amqp.channel',
        'mqtt.topic',
        'kafka.correlation_id',
        'tls.app_data',
      ]),
    );
  });
});

function isInstalled(): boolean {
  try {
    return execFileSync('tshark', ['--version'], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).length > 0;
  } catch {
    return false;
  }
}

describe.runIf(isInstalled())('Wireshark (needs the program tshark)', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'capture-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  test.each([
    ['routing-abilene', 'ospf'],
    ['raft-election', 'grpc'],
  ])('%s: finds %s, and nothing to complain of', (id, protocol) => {
    const file = path.join(folder, `${id}.pcapng`);
    writeFileSync(file, capture(builtinScenarios.find((one) => one.id === id)!).file);
    const checks = ['ip', 'tcp', 'udp'].flatMap((below) => ['-o', `${below}.check_checksum:TRUE`]);
    const said = execFileSync(
      'tshark',
      [
        '-r',
        file,
        ...checks,
        '-Y',
        `${protocol} || ${complaints}`,
        '-T',
        'fields',
        '-e',
        '_ws.expert.severity',
        '-e',
        'frame.protocols',
      ],
      { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] },
    );
    const lines = said.split('\n').filter((line) => line !== '');
    expect(lines.length).toBeGreaterThan(3);
    expect(lines.filter((line) => !line.includes(protocol))).toEqual([]);
  });

  test('editcap takes a part of a capture', () => {
    const [file, copy] = [path.join(folder, 'whole.pcapng'), path.join(folder, 'copy.pcapng')];
    writeFileSync(file, capture(builtinScenarios.find(({ id }) => id === 'message-post')!).file);
    execFileSync('editcap', ['-r', file, copy, '1-3']);
    expect(
      execFileSync('tshark', ['-r', copy, '-T', 'fields', '-e', 'tcp.flags'], {
        encoding: 'utf8',
        stdio: ['ignore', 'pipe', 'ignore'],
      })
        .trim()
        .split('\n')
        .map(Number),
    ).toEqual([0x02, 0x12, 0x10]);
  });

  test('names the requests of ZooKeeper with our dissector, and takes nothing for SMPP', () => {
    const file = path.join(folder, 'zookeeper.pcapng');
    writeFileSync(file, capture(builtinScenarios.find(({ id }) => id === 'coordination-lock')!).file);
    const script = `lua_script:${path.join(import.meta.dirname, '../../../docs/zookeeper.lua')}`;
    const said = execFileSync(
      'tshark',
      [
        '-X',
        script,
        '-r',
        file,
        '-Y',
        '_ws.malformed || smpp || zookeeper.type == 1',
        '-T',
        'fields',
        '-e',
        'zookeeper.type',
      ],
      { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] },
    );
    expect(new Set(said.split('\n').slice(0, -1))).toEqual(new Set(['1']));
  });
});
