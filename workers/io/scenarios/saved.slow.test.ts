// Whatever can be saved can be opened, up to the limits of every format; beyond them, saving says why not.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { INLINE_BYTES_MAX, INLINE_PACKETS_MAX } from '../captures/file.ts';
import { captured, udpCapture } from '../captures/testing/files.ts';
import type { RecordedBranch, Recording } from '../../core/contract/types.ts';
import { canonicalText } from '../../core/util/canonical.ts';
import {
  BRANCHES_MAX,
  COMMENT_LENGTH_MAX,
  EVENTS_MAX,
  HORIZONS_MAX,
  RECORDING_VERSION,
} from '../../core/model/recording.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { builtinScenarios, catalog, registry } from '../../protocols/registry.ts';
import { createSimulator } from '../../service/simulator.ts';
import { BYTES_MAX } from '../text/decode.ts';
import { openFile, savedFile } from '../file.ts';
import { scenarioOf } from './graph-scenario.ts';
import { LINKS_MAX, NODES_MAX } from '../graphs/graph.ts';
import { applySettings } from './settings.ts';
import { bytesOf, complaint, openGraph, openRecording, openScenario, valueOf } from '../testing/read.ts';
import { readTrace } from './trace.ts';

const builtin = (id: string): Scenario => builtinScenarios.find((scenario) => scenario.id === id)!;
const ring = builtin('routing-ring');

function recordingOf(scenario: Scenario, more: Partial<Recording> = {}): Recording {
  const { seed, interventions } = scenario;
  return {
    netsplit: RECORDING_VERSION,
    scenario,
    seed,
    interventions,
    branches: [],
    branch: 0,
    playhead: -1,
    behaviours: {},
    events: 0,
    ...more,
  };
}

/** Compared as texts: a difference between two such values would take minutes to print. */
function comesBack(recording: Recording): boolean {
  return canonicalText(openRecording('saved', savedFile(recording, registry), registry)) === canonicalText(recording);
}

function scenarioComesBack(scenario: Scenario): boolean {
  return canonicalText(openScenario('saved', savedFile(scenario, registry), registry)) === canonicalText(scenario);
}

function graphScenario(graph: object, name = 'graph.json'): Scenario {
  return scenarioOf(openGraph(name, bytesOf(JSON.stringify(graph)), registry), { protocol: 'dijkstra' }, registry);
}

function crashes(count: number, time = 1): RecordedBranch[] {
  return Array.from({ length: count }, (_, at) => ({
    parent: 0,
    edit: {
      kind: 'add',
      id: `c${at}`,
      at: { time, done: 0, order: 0 },
      do: { kind: 'crash', node: ring.topology.nodes[0]!.id },
    },
  }));
}

describe('what is saved opens again', () => {
  test('the largest capture in JSON, beside itself', () => {
    const file = udpCapture(INLINE_PACKETS_MAX, INLINE_BYTES_MAX / INLINE_PACKETS_MAX - 45);
    expect(file.length).toBeGreaterThan(0.99 * INLINE_BYTES_MAX);
    const one = recordingOf(openScenario('largest.pcap', file, registry));
    // Saving has read the file back.
    expect(savedFile({ ...one, beside: one }, registry).length).toBeGreaterThan(3 * INLINE_BYTES_MAX);
  });

  test('a capture of 16 MB, also as earlier versions indented it', () => {
    const recording = recordingOf(openScenario('big.pcap', udpCapture(11_000, 1_400), registry));
    const indented = bytesOf(JSON.stringify(recording, null, 2));
    expect(indented.length).toBeGreaterThan(BYTES_MAX);
    expect(openFile('saved', indented, registry).kind).toBe('recording');
    expect(comesBack(recording)).toBe(true);
    expect(scenarioComesBack(recording.scenario)).toBe(true);
  });

  test.each(['pcapng', 'har', 'shiviz'] as const)('a run that was read from %s', (form) => {
    expect(
      comesBack(recordingOf(openScenario(`run.${form}`, captured(builtin('balance'), 2_000, form), registry))),
    ).toBe(true);
  });

  test('the largest network, with the longest ids, and every node moved', () => {
    const ids = Array.from({ length: NODES_MAX }, (_, at) => String(at).padStart(200, 'n'));
    const edges = Array.from({ length: LINKS_MAX }, (_, at) => [
      ids[at % NODES_MAX],
      ids[(at + 1 + Math.floor(at / NODES_MAX)) % NODES_MAX],
    ]);
    const scenario = graphScenario({ nodes: ids, edges });
    const positions = Object.fromEntries(ids.map((id, at) => [id, [at * 10_000, -at] as const]));
    expect(comesBack(recordingOf(scenario, { positions }))).toBe(true);
  });

  test('the largest trace', () => {
    const lines = Array.from({ length: BYTES_MAX / 50 - 1 }, (_, at) => `${(at / 1000).toFixed(4)},`.padEnd(49, 'k'));
    const trace = readTrace(['time,key', ...lines].join('\n'));
    const recording = recordingOf(applySettings(builtin('balance'), { set: { trace } }, registry));
    expect(savedFile(recording, registry).length).toBeGreaterThan(BYTES_MAX);
  });

  test('the most interventions, branches and events, the latest branch and the longest comment', () => {
    const interventions = crashes(100_000).flatMap(({ edit }, at) =>
      edit.kind === 'add' ? [{ id: `i${at}`, at: edit.at, do: edit.do }] : [],
    );
    expect(comesBack(recordingOf({ ...ring, interventions }))).toBe(true);
    const branches = crashes(BRANCHES_MAX, HORIZONS_MAX * ring.horizon);
    const most = recordingOf(ring, { branches, branch: BRANCHES_MAX, events: EVENTS_MAX, playhead: EVENTS_MAX - 1 });
    expect(comesBack({ ...most, beside: most, comment: '长'.repeat(COMMENT_LENGTH_MAX) })).toBe(true);
  });

  test('every built-in scenario', () => {
    expect(builtinScenarios.filter((scenario) => !scenarioComesBack(scenario)).map(({ id }) => id)).toEqual([]);
  });

  test('any graph that opens, whatever it and its nodes are called and wherever they are moved', () => {
    const awkward = fc.constantFrom(
      'constructor',
      '__proto__',
      'prototype',
      'toString',
      '"',
      '\\',
      '}\n{',
      '京'.repeat(200),
    );
    const ids = fc.uniqueArray(fc.oneof(awkward, fc.stringMatching(/^[!-~]{1,9}$/)), { minLength: 2, maxLength: 6 });
    const title = fc.oneof(awkward, fc.string(), fc.constant('long '.repeat(1_000)));
    const coordinate = fc.integer({ min: -100_000_000, max: 100_000_000 });
    fc.assert(
      fc.property(ids, title, coordinate, (nodes, name, x) => {
        const scenario = graphScenario({ graph: { name }, nodes, edges: nodes.slice(1).map((id) => [nodes[0], id]) });
        const positions = Object.fromEntries(scenario.topology.nodes.map(({ id }) => [id, [x, 1] as const]));
        const again = openRecording('saved', savedFile(recordingOf(scenario, { positions }), registry), registry);
        expect(Object.entries(again.positions ?? {})).toEqual(Object.entries(positions));
        expect(scenarioComesBack(scenario)).toBe(true);
      }),
    );
  });
});

describe.each([
  ['one branch too many', { branches: crashes(BRANCHES_MAX + 1) }, /^branches has 1001 /],
  ['a branch that is too late', { branches: crashes(1, HORIZONS_MAX * ring.horizon + 1) }, /a branch leaves at most/],
  ['one event too many', { events: EVENTS_MAX + 1, playhead: EVENTS_MAX }, /up to event 20000000 at most/],
])('a run with %s', (_, more, sentence) => {
  const recording = recordingOf(ring, more);

  test('is not saved, and saving says why', () => {
    expect(complaint(() => savedFile(recording, registry))).toMatch(sentence);
  });

  test('is read from the storage of the browser', async () => {
    expect(valueOf(await createSimulator(catalog).readRecording(recording))).toEqual(recording);
  });
});
