// The picture of every built-in scenario, from the scene's own geometry: no browser draws it.
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { Kernel } from '../../workers/core/kernel/kernel.ts';
import type { TapeEvent } from '../../workers/core/model/event.ts';
import type { Scenario } from '../../workers/core/model/scenario.ts';
import { findPartNode } from '../../workers/io/scenarios/short/part-nodes.ts';
import { setupOf } from '../../workers/dev/testing/small.ts';
import { builtinScenarios, registry } from '../../workers/protocols/registry.ts';
import { loadProtocols } from '../base/i18n/text.ts';
import { kindsIn } from '../base/protocols/appearance.ts';
import type { Frame } from '../run/state/types.ts';
import { Arrangement } from './arrangement.ts';
import { distance, overlap, type Box, type Size } from './layout/geometry.ts';
import { findAreas } from './overlays/regions/areas.ts';
import { blockPainter } from './paint/block.ts';
import { createCamera } from './paint/camera.ts';
import { linkLabels } from './paint/link-labels.ts';
import { nodeLabels, placedWords } from './paint/node-labels.ts';
import { placeLabels, withPlaces } from './labels/place.ts';
import { roomOf } from './paint/placer.ts';
import { wordDetailFor } from './layout/detail.ts';
import type { Layers } from './paint/layers.ts';
import { Appearance } from './scene/appearance.ts';
import type { NodeMark } from './scene/scene.ts';
import { layOutStrip } from './scene/strip.ts';
import { frameOf, linkAt } from './testing/network.ts';

/** The stage in a window of 1440 × 900 beside an inspector, the same above a drawer, and in one of 390 × 844. */
const stages: readonly Size[] = [
  { width: 1076, height: 644 },
  { width: 1076, height: 390 },
  { width: 378, height: 300 },
];
/** The events after which the picture is taken, if the run has so many. */
const MOMENTS = [100, 1500];

beforeAll(() => loadProtocols(builtinScenarios.flatMap(({ processes }) => processes.map(({ protocol }) => protocol))));

function takeFrames(scenario: Scenario) {
  const kernel = new Kernel(setupOf(scenario, registry, scenario.interventions));
  const world = kernel.worldView;
  let [count, current]: [number, TapeEvent | null] = [0, null];
  return MOMENTS.map((moment) => {
    for (; count < moment; count++) current = kernel.step(scenario.horizon) ?? current;
    const nodes = scenario.topology.nodes.map((spec) => ({
      spec,
      up: world.isUp(spec.id),
      processes: [...new Set(scenario.processes.map(({ protocol }) => protocol))].flatMap((process) => {
        const state = world.state(spec.id, process);
        const { presenter } = registry.find(({ protocol }) => protocol.name === process)!;
        return state === undefined ? [] : [{ process, state, view: presenter.project(state) }];
      }),
    }));
    return {
      ...frameOf(
        [],
        scenario.topology.links.map((link) => linkAt(link)),
        world.time,
      ),
      nodes,
      current,
    };
  });
}

/** D3 draws nothing into a missing element. */
const noLayers = {
  all: { style: {} },
  land: { setAttribute() {}, hasAttribute: () => true, closest: () => null },
  links: null,
  nodes: null,
};

async function arrange(scenario: Scenario, frame: Frame, size: Size, showsLatency = false) {
  const camera = createCamera(size, { moving() {}, moved() {} });
  const sheet = { positions: new Map(), places: null, stretch: 1, lanes: null, moved: false, fillsStage: false };
  let complete = (): void => {};
  const completed = new Promise<void>((resolve) => (complete = resolve));
  const arrangement = new Arrangement({
    sheet: { ...sheet, restore() {}, carry() {}, put() {} },
    layers: noLayers as object as Layers,
    camera: () => camera,
    frame: () => frame,
    chunk: () => null,
    scenario: () => scenario,
    partOf: (node) => findPartNode(node, scenario)?.part ?? node,
    join() {},
    redraw() {},
    complete,
  });
  arrangement.size = size;
  arrangement.follow(frame);
  await Promise.all([completed, vi.dynamicImportSettled()]);
  const chips = { x: size.width / 5, y: 24, halfWidth: size.width / 5, halfHeight: 20 };
  const tools = { x: size.width - 96, y: 30, halfWidth: 88, halfHeight: 22 };
  arrangement.setControls([chips, tools]);
  arrangement.fit();
  arrangement.place();
  const { scene, lanes, search } = arrangement;
  const appearance = new Appearance();
  appearance.blockPainter = blockPainter;
  lanes?.update(frame, scene);
  appearance.update(frame, { ...appearance.attention, lanes, search, showsLatency, isPaused: true });
  const room = roomOf(scene, size, [chips, tools, ...(lanes?.draw(size.width)?.taken ?? [])]);
  const detail = lanes ? scene.detail : wordDetailFor(scene.detail, size.width, size.height);
  const ofNodes = nodeLabels(scene, appearance, detail);
  const ofLinks = linkLabels(scene, appearance, detail);
  const placement = placeLabels([...ofNodes, ...ofLinks], room);
  const labels = { places: placedWords(ofNodes, placement), costs: withPlaces(ofLinks, placement) };
  return { scene, size, controls: [chips, tools], named: appearance.named, labels };
}

/** A box without the air around its letters, and a disc as the square within it. */
const inner = (box: Box, by: number): Box => ({
  ...box,
  halfWidth: box.halfWidth - by,
  halfHeight: box.halfHeight - by,
});
const bodyOf = ({ box, round, disc }: NodeMark): Box =>
  round ? { ...box, halfWidth: 0.7 * disc, halfHeight: 0.7 * disc } : inner(box, 1);

function findOverlaps({ scene, labels }: Awaited<ReturnType<typeof arrange>>): readonly string[] {
  const marks = [
    ...scene.nodes.map((node) => ({ name: node.spec.id, box: bodyOf(node) })),
    ...[...labels.places].map(([id, { box }]) => ({ name: `the words of ${id}`, box: inner(box, 3) })),
    ...labels.costs.map(({ link, box }) => ({ name: `the cost of ${link.spec.id}`, box: inner(box, 3) })),
  ];
  const discs = scene.nodes.filter(({ round, outline }) => round && outline !== 'diamond');
  return [
    ...marks.flatMap((a, at) =>
      marks.slice(at + 1).flatMap((b) => (overlap(a.box, b.box) > 0 ? `${b.name} on ${a.name}` : [])),
    ),
    ...discs.flatMap((a, at) =>
      discs
        .slice(at + 1)
        .flatMap((b) => (distance(a.box, b.box) < a.disc + b.disc ? `${b.spec.id} touches ${a.spec.id}` : [])),
    ),
  ];
}

describe.each(builtinScenarios.map((scenario) => [scenario.id, scenario] as const))('%s', (_id, scenario) => {
  let frames: ReturnType<typeof takeFrames> = [];
  const pictures: (Awaited<ReturnType<typeof arrange>> & { readonly stage: string })[] = [];
  beforeAll(async () => {
    frames = takeFrames(scenario);
    for (const frame of frames) {
      for (const size of stages) {
        pictures.push({ ...(await arrange(scenario, frame, size)), stage: `${size.width}×${size.height}` });
      }
    }
    return () => void ([frames, pictures.length] = [[], 0]);
  });

  test('every node is drawn, and no node or label lies on another', () => {
    expect(pictures.map(({ scene }) => scene.nodes.length)).toEqual(pictures.map(() => scenario.topology.nodes.length));
    expect(pictures.flatMap((picture) => findOverlaps(picture).map((found) => `${picture.stage}: ${found}`))).toEqual(
      [],
    );
  });

  test('each node is whole on the stage with its ring, and under no control', () => {
    const hidden = pictures.flatMap(({ scene, size, controls, stage }) => {
      const isOutside = ({ x, y, halfWidth, halfHeight }: Box): boolean =>
        Math.min(x, size.width - x) < halfWidth || Math.min(y, size.height - y) < halfHeight;
      return scene.nodes
        .filter(
          ({ box, round, disc }) =>
            isOutside(inner(box, round && disc < box.halfWidth ? -1.5 : -5)) ||
            controls.some((control) => overlap(box, control) > 0),
        )
        .map(({ spec }) => `${stage}: ${spec.id}`);
    });
    expect(hidden).toEqual([]);
  });

  test('each node that the step names has its label on the stage', () => {
    const unnamed = pictures.flatMap(({ scene, labels, named, stage }) =>
      named.flatMap((id) => {
        const { inside, spec } = scene.node(id)!;
        return inside ||
          scene.faces?.sizeOf(scene.node(id)!) ||
          [spec.label, spec.name].includes(labels.places.get(id)?.words.text ?? '')
          ? []
          : `${stage}: ${id}`;
      }),
    );
    expect(unnamed).toEqual([]);
  });

  test('a table stands nearer to its own node than to another', () => {
    const strays = pictures.flatMap(({ scene, labels, stage }) =>
      [...labels.places].flatMap(([id, { box, words }]) => {
        if (!words.block?.table) return [];
        const nearest = Math.min(...scene.nodes.map((node) => distance(node.box, box)));
        return nearest < 0.9 * distance(scene.node(id)!.box, box) ? `${stage}: ${id}` : [];
      }),
    );
    expect(strays).toEqual([]);
  });

  test('a node that has the room of a frame is drawn as one', () => {
    const diamonds = pictures.flatMap(({ scene }) => scene.nodes.filter(({ outline }) => outline === 'diamond'));
    expect(diamonds.filter(({ round }) => !round).map(({ spec }) => spec.id)).toEqual([]);
  });

  test('a node in a column has that column before it starts', () => {
    const planned = kindsIn(scenario);
    const unplanned = pictures[0]!.scene.nodes.filter(
      ({ kind, spec }) => kind.column !== undefined && !planned.has(spec.id),
    );
    expect(unplanned.map(({ spec }) => spec.id)).toEqual([]);
  });

  test('each region is an area of its own', () => {
    const areas = pictures.flatMap(({ scene, size }) =>
      findAreas(
        scene.nodes.map(({ spec: { id, region }, box }) => ({ id, region, box })),
        size,
      ),
    );
    expect(areas.filter(({ box }) => box === null).map(({ region }) => region)).toEqual([]);
  });

  test('arrows lead to nodes, and a Raft log is underlined as far as its commit index', () => {
    const processes = frames.flatMap(({ nodes }) => nodes.flatMap((node) => node.processes));
    const targets = processes.flatMap(({ view }) => view.arrows ?? []).flatMap(({ to }) => to);
    expect(scenario.topology.nodes.map(({ id }) => id)).toEqual(expect.arrayContaining(targets));
    for (const { state, view } of processes.filter(({ process }) => process === 'raft')) {
      const underlined = layOutStrip(view.strip!).findLast(({ isCommitted }) => isCommitted)?.last ?? 0;
      expect(state).toMatchObject({ commitIndex: underlined });
    }
  });
});

test('among regions, a link of the default latency has a label too', async () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'system-raft-regions')!;
  const { labels } = await arrange(scenario, takeFrames(scenario)[0]!, stages[0]!, true);
  expect(new Set(labels.costs.map(({ text }) => text))).toEqual(new Set(['1 ms', '80 ms']));
});

test('of the like links between two regions, at most two have a label', async () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'system-raft-regions')!;
  const { labels } = await arrange(scenario, takeFrames(scenario)[0]!, stages[0]!, true);
  expect(labels.costs.filter(({ text }) => text === '80 ms').length).toBeLessThanOrEqual(3 * 2);
});
