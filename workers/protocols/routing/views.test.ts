import { describe, expect, test } from 'vitest';
import { SECOND } from '../../core/model/time.ts';
import type { Panel } from '../../core/model/presentation/panel.ts';
import { registry } from '../registry.ts';
import { abilene } from './scenarios/abilene.ts';
import { textbook } from './scenarios/textbook.ts';
import { twoAreas } from './scenarios/two-areas.ts';
import { dijkstraPresenter } from './dijkstra/panels.ts';
import type { State as DijkstraState } from './dijkstra/state.ts';
import { linkStatePresenter } from './link-state/panels.ts';
import { texts as dijkstraTexts } from './dijkstra/text.en.ts';
import { texts as linkStateTexts } from './link-state/text.en.ts';
import { texts as probeTexts } from './probe/text.en.ts';
import { texts as routingTexts } from './text.en.ts';
import { at, received, run, type Run } from '../../dev/testing/run.ts';
import { network, stateOf } from './testing/network.ts';

const texts: { readonly [key: string]: string } = {
  ...dijkstraTexts,
  ...linkStateTexts,
  ...probeTexts,
  ...routingTexts,
};

function panel<Kind extends Panel['kind']>(
  panels: readonly Panel[],
  kind: Kind,
  id: string,
): Extract<Panel, { kind: Kind }> {
  const found = panels.find(
    (candidate): candidate is Extract<Panel, { kind: Kind }> => candidate.kind === kind && candidate.id === id,
  );
  if (!found) throw new Error(`No panel ${id}`);
  return found;
}

const values = (table: Extract<Panel, { kind: 'table' }>): (string | number | null)[][] =>
  table.rows.map(({ cells }) => cells.map((cell) => cell.value));

test('a summary-LSA stands under its border router, and does not pass for a link of the other area', () => {
  const { rows } = panel(linkStatePresenter.panels(stateOf(run(twoAreas, 11 * SECOND), 'A')), 'table', 'database');
  expect(rows.map(({ cells }) => cells[0]?.node)).toEqual(['A', 'B', 'C', 'D', 'D', 'D', 'D']);
  expect(rows[4]?.cells[2]).toMatchObject({ value: 'link-state.type.summary', nodes: [{ node: 'E', value: 10 }] });
});

describe('Link-State at Indianapolis after Denver–Kansas City is cut', () => {
  const done = run(abilene, 14 * SECOND, [at(11 * SECOND, { kind: 'cut', link: 'DNVR-KSCY' })]);
  const panels = linkStatePresenter.panels(stateOf(done, 'IPLS'));

  test('the forwarding table says what each destination cost before', () => {
    const rows = values(panel(panels, 'table', 'forwarding'));
    expect(rows.filter((row) => row[2] !== null)).toEqual([
      ['DNVR', 'KSCY', 1187, 5004],
      ['LOSA', 'KSCY', 2848, 3343],
      ['SNVA', 'KSCY', 2482, 3709],
      ['STTL', 'KSCY', 3282, 4570],
    ]);
    expect(rows).toHaveLength(10);
    expect(panel(panels, 'table', 'forwarding').aside).toEqual({
      key: 'routing.panel.forwarding.changed',
      args: { changed: 4 },
    });
  });

  test('the tree has every router in the order of settling, and the ten links that lead there', () => {
    const tree = panel(panels, 'tree', 'tree');
    expect(tree.settled.map(({ node, distance }) => `${node} ${distance}`)).toEqual([
      'IPLS 0',
      'CHIN 260',
      'KSCY 548',
      'ATLA 587',
      'NYCM 960',
      'WASH 1193',
      'HSTN 1450',
      'LOSA 3343',
      'SNVA 3709',
      'STTL 4570',
      'DNVR 5004',
    ]);
    expect([...tree.links].sort((a, b) => (a < b ? -1 : 1))).toEqual([
      'ATLA-IPLS',
      'CHIN-IPLS',
      'CHIN-NYCM',
      'DNVR-SNVA',
      'HSTN-KSCY',
      'HSTN-LOSA',
      'IPLS-KSCY',
      'LOSA-SNVA',
      'NYCM-WASH',
      'SNVA-STTL',
    ]);
  });

  test('the last LSA says what was removed, and which sequence number it had before', () => {
    const fields = panel(panels, 'fields', 'last').fields;
    expect(fields[0]).toEqual({ name: 'sequence', was: '…01', value: '0x80000002' });
    const [removed] = fields.find(({ name }) => name === 'link-state.field.removed')?.nodes ?? [];
    expect(['DNVR', 'KSCY']).toContain(removed?.node);
    expect(removed?.value).toBe(639);
  });

  test('the database has a row a router, the neighbours one an interface', () => {
    const row = panel(panels, 'table', 'database').rows.find(({ cells }) => cells[0]?.value === 'KSCY');
    expect(row?.cells[1]?.value).toBe('0x80000002');
    expect(row?.cells[2]?.nodes).toEqual([
      { node: 'HSTN', value: 902 },
      { node: 'IPLS', value: 548 },
    ]);
    expect(values(panel(panels, 'table', 'neighbours'))).toEqual([
      ['ATLA', 'Full', 587, 0],
      ['CHIN', 'Full', 260, 0],
      ['KSCY', 'Full', 548, 0],
    ]);
  });

  test('the tree stays that of the last run while newer LSAs come in', () => {
    const before = run(abilene, 11.03 * SECOND, [at(11 * SECOND, { kind: 'cut', link: 'DNVR-KSCY' })]);
    const state = stateOf(before, 'IPLS');
    expect(state.spf.lsas).not.toEqual(state.database.chunks.flatMap(({ copies }) => copies).map(({ lsa }) => lsa));
    expect(
      panel(linkStatePresenter.panels(state), 'tree', 'tree').settled.find(({ node }) => node === 'DNVR')?.distance,
    ).toBe(1187);
  });

  test('the same state gives the same panels, so that only changes have to travel', () => {
    const again = linkStatePresenter.panels(stateOf(done, 'IPLS'));
    for (const id of ['forwarding', 'tree', 'last', 'neighbours']) {
      expect(again.find((item) => item.id === id)).toBe(panels.find((item) => item.id === id));
    }
  });

  test('what a router knows is what updates carry: an update is news until the receiver knows its versions', () => {
    const [update] = received(done, 'LinkStateUpdate').filter((event) => event.time > 11 * SECOND);
    const [version] = linkStatePresenter.versionsIn!(update!.input.message as never);
    expect(linkStatePresenter.project(stateOf(done, 'IPLS')).knows).toContainEqual(version);
  });

  test('at most 64 versions are known, the newest last', () => {
    const large = run(network(Array.from({ length: 80 }, (_item, index) => ['hub', `n${index}`] as const)), 5 * SECOND);
    const { knows, numbers } = linkStatePresenter.project(stateOf(large, 'n0'));
    expect(knows).toHaveLength(64);
    expect(numbers['lsas']).toBe(81);
    const rows = values(panel(linkStatePresenter.panels(stateOf(large, 'n0')), 'table', 'database'));
    expect(rows).toHaveLength(64);
    expect(rows[0]?.[0]).toBe(knows?.at(-1)?.[0]);
  });
});

test('a destination that is lost stands in the table with what it cost', () => {
  const done = run(
    network([
      ['a', 'b'],
      ['b', 'c'],
    ]),
    20 * SECOND,
    [at(12 * SECOND, { kind: 'cut', link: 'b-c' })],
  );
  expect(values(panel(linkStatePresenter.panels(stateOf(done, 'a')), 'table', 'forwarding'))).toEqual([
    ['c', null, 2, '∞'],
    ['b', 'b', null, 1],
  ]);
});

describe('Dijkstra on the textbook graph', () => {
  const stateAfter = (events: number): DijkstraState => {
    const done: Run = run(textbook, SECOND, [], events);
    return done.kernel.worldView.state('u', 'dijkstra') as DijkstraState;
  };

  test('after u is settled and v, w, x are found: queue and distances', () => {
    // Start, settle u, three links.
    const panels = dijkstraPresenter.panels(stateAfter(5));
    expect(values(panel(panels, 'table', 'queue'))).toEqual([
      ['x', 1],
      ['v', 2],
      ['w', 5],
    ]);
    expect(values(panel(panels, 'table', 'distances'))).toEqual([
      ['u', 0, null, 1],
      ['v', 2, 'u', null],
      ['w', 5, 'u', null],
      ['x', 1, 'u', null],
      ['y', '∞', null, null],
      ['z', '∞', null, null],
    ]);
    expect(panel(panels, 'tree', 'tree').settled).toEqual([{ node: 'u', distance: 0, current: true }]);
  });

  test('relaxing x–w gives up the way over u–w: 1 + 3 = 4 instead of 5', () => {
    // As above; then settle x, and three of its links.
    const { search } = dijkstraPresenter.project(stateAfter(9));
    expect(search?.nodes.map(({ node, distance, standing }) => `${node} ${distance ?? '∞'} ${standing}`)).toEqual([
      'u 0 settled',
      'x 1 settled',
      'v 2 queued',
      'w 4 queued',
      'y ∞ unfound',
      'z ∞ unfound',
    ]);
    expect(search?.tried).toEqual({
      link: 'w-x',
      from: 'x',
      to: 'w',
      distance: 1,
      cost: 3,
      sum: 4,
      known: 5,
      outcome: 'taken',
      replaced: ['u-w'],
    });
    expect(search?.ways).toContainEqual({ link: 'w-x', to: 'w' });
    expect(search?.ways.map(({ link }) => link)).not.toContain('u-w');
  });

  test('at the end: the whole tree and the routes', () => {
    const panels = dijkstraPresenter.panels(stateAfter(100));
    expect(panel(panels, 'tree', 'tree').links).toEqual(['u-x', 'u-v', 'x-y', 'w-y', 'y-z']);
    expect(values(panel(panels, 'table', 'forwarding'))).toHaveLength(5);
  });
});

describe('Dijkstra on a large map', () => {
  /** A hub with so many spokes, the last the cheapest, and a ring of links around it, after so many events. */
  const wheel = (spokes: number, events: number): DijkstraState => {
    const ids = Array.from({ length: spokes }, (_item, index) => `n${String(index).padStart(4, '0')}`);
    const edges = ids.flatMap(
      (id, index) =>
        [
          ['hub', id, { cost: spokes - index }],
          [id, ids[(index + 1) % spokes]!, { cost: 1 }],
        ] as const,
    );
    const scenario = network(
      edges,
      {},
      { processes: [{ protocol: 'dijkstra', nodes: ['hub'], config: { stepped: true } }] },
    );
    return run(scenario, SECOND, [], events).kernel.worldView.state('hub', 'dijkstra') as DijkstraState;
  };

  test('each step shows the nearest hundred of the queue, and the distances around the current node', () => {
    // Start, settle the hub, its links, settle the nearest, one of its links.
    const panels = dijkstraPresenter.panels(wheel(150, 154));
    const queue = panel(panels, 'table', 'queue');
    expect(queue.aside?.args).toEqual({ shown: 100, size: 149 });
    expect(values(queue).slice(0, 2)).toEqual([
      ['n0148', 2],
      ['n0147', 3],
    ]);
    expect(values(panel(panels, 'table', 'distances')).map(([node]) => node)).toEqual([
      'n0149',
      'n0148',
      'hub',
      'n0000',
    ]);
  });

  test('the link being tried is among the hundred of a hub', () => {
    const rows = panel(dijkstraPresenter.panels(wheel(150, 142)), 'table', 'distances').rows;
    expect(rows).toHaveLength(101);
    expect(rows.find(({ highlight }) => highlight)?.cells[0]?.value).toBe('n0139');
  });

  test('above a thousand nodes the tree comes when the search has ended, with all distances', () => {
    expect(dijkstraPresenter.panels(wheel(1_000, 1_100)).map(({ id }) => id)).toEqual(['queue', 'distances']);
    const done = dijkstraPresenter.panels(wheel(1_000, 10_000));
    expect(done.map(({ id }) => id)).toEqual(['distances', 'tree', 'forwarding']);
    expect(panel(done, 'table', 'distances').rows).toHaveLength(1_001);
  });

  test('the tree is made once for each node that is settled, and anew where a link of cost 0 adds a way', () => {
    const edges = [
      ['s', 'a', { cost: 1 }],
      ['s', 'b', { cost: 1 }],
      ['a', 'b', { cost: 0 }],
      ['b', 'c', { cost: 1 }],
      ['b', 'd', { cost: 2 }],
    ] as const;
    const { kernel } = run(
      network(edges, {}, { processes: [{ protocol: 'dijkstra', nodes: ['s'], config: { stepped: true } }] }),
      SECOND,
      [],
      1,
    );
    const trees = new Set<Panel>();
    let steps = 0;
    do {
      const state = kernel.worldView.state('s', 'dijkstra') as DijkstraState;
      const tree = panel(dijkstraPresenter.panels(state), 'tree', 'tree');
      expect(tree).toEqual(panel(dijkstraPresenter.panels(structuredClone(state)), 'tree', 'tree'));
      trees.add(tree);
      steps++;
    } while (kernel.step(SECOND));
    // At the beginning, for each of the five nodes, with each of the last three links of b, and at the end.
    expect({ steps, trees: trees.size }).toEqual({ steps: 17, trees: 10 });
  });
});

test('every title and column of every panel is a text', () => {
  const done = run(abilene, 12 * SECOND, [at(11 * SECOND, { kind: 'cut', link: 'DNVR-KSCY' })]);
  const shown = abilene.processes.flatMap(({ protocol }) => {
    const { presenter } = registry.find((entry) => entry.protocol.name === protocol)!;
    return abilene.topology.nodes.flatMap(({ id }) => presenter.panels(done.kernel.worldView.state(id, protocol)!));
  });
  const steps = [1, 5, 100].flatMap((events) =>
    dijkstraPresenter.panels(
      run(textbook, SECOND, [], events).kernel.worldView.state('u', 'dijkstra') as DijkstraState,
    ),
  );
  const keys = [...shown, ...steps].flatMap((item) => [
    item.title.key,
    ...(item.aside ? [item.aside.key] : []),
    ...(item.kind === 'table' ? item.columns.map(({ title }) => title) : []),
  ]);
  expect(keys.length).toBeGreaterThan(50);
  expect(Object.keys(texts)).toEqual(expect.arrayContaining([...new Set(keys)]));
});
