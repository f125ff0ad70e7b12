import { describe, expect, test } from 'vitest';
import { tableGet, tableKeys } from '../../../core/util/table.ts';
import { SECOND } from '../../../core/model/time.ts';
import { linkStateWithProbe } from '../scenarios/build.ts';
import { twoAreas } from '../scenarios/two-areas.ts';
import { at, notes, run, violations, type Run } from '../../../dev/testing/run.ts';
import { network, stateOf } from '../testing/network.ts';
import { areaStatesOf } from './area-states.ts';
import { linkStateWarnings } from './checks/warnings.ts';

const BACKBONE = ['A', 'B', 'C'];
const calm = { ...twoAreas, interventions: [] };
const costOf = ({ kernel }: Run, from: string, to: string): number | undefined =>
  tableGet(kernel.worldView.routes(from), to)?.cost;
/** Who has run Dijkstra since a moment. */
const computed = (done: Run, since: number): string[] =>
  [
    ...new Set(
      done.events.flatMap(({ node, time, input }) =>
        node !== null && time >= since && input.kind === 'timer' && /^spf(:|$)/.test(input.timer) ? [node] : [],
      ),
    ),
  ].sort((a, b) => (a < b ? -1 : 1));
const origins = (done: Run, node: string, part = 0): string[] =>
  areaStatesOf(stateOf(done, node))[part]!.database.chunks.flatMap(({ copies }) => copies.map(({ lsa }) => lsa.origin));

describe('two areas and a border router (RFC 2328, section 3)', () => {
  const done = run(twoAreas, 40 * SECOND);

  test('3: no area knows the links of the other; 3.3: the border router has both databases', () => {
    expect(origins(done, 'A')).toEqual(['A', 'B', 'C', 'D', 'E D', 'F D', 'G D']);
    expect(origins(done, 'D')).toEqual(origins(done, 'A'));
    expect(origins(done, 'D', 1)).toEqual(origins(done, 'F'));
  });

  test('12.4.3 and 16.2: to another area it is as far as to the border router, and from there on', () => {
    const before = run(calm, 10 * SECOND);
    expect([costOf(before, 'A', 'D'), costOf(before, 'D', 'F'), costOf(before, 'A', 'F')]).toEqual([20, 20, 40]);
    expect([costOf(done, 'D', 'F'), costOf(done, 'A', 'F')]).toEqual([30, 50]);
    expect(tableKeys(done.kernel.worldView.routes('D'))).toEqual(['A', 'B', 'C', 'E', 'F', 'G']);
    expect(violations(done)).toEqual([]);
  });

  test('16.5: a cut in one area makes nobody run Dijkstra in the other', () => {
    expect(computed(done, 12 * SECOND)).toEqual(['D', 'E', 'F', 'G']);
    expect(
      notes(done, 'link-state.summary-route')
        .filter(({ time }) => time > 12 * SECOND)
        .map(({ node }) => node)
        .sort((a, b) => (a! < b! ? -1 : 1)),
    ).toEqual(BACKBONE);
    const other = run(calm, 20 * SECOND, [at(12 * SECOND, { kind: 'cut', link: 'A-B' })]);
    expect(computed(other, 12 * SECOND)).toEqual(['A', 'B', 'C', 'D']);
  });

  test('12.4.3: what an area can no longer reach is taken back, and comes again', () => {
    const gone = run(calm, 30 * SECOND, [at(12 * SECOND, { kind: 'crash', node: 'F' })]);
    expect(costOf(gone, 'A', 'F')).toBeUndefined();
    expect(violations(gone)).toEqual([]);
    const back = run(calm, 60 * SECOND, [
      at(12 * SECOND, { kind: 'crash', node: 'F' }),
      at(30 * SECOND, { kind: 'restart', node: 'F' }),
    ]);
    expect(costOf(back, 'A', 'F')).toBe(40);
    expect(violations(back)).toEqual([]);
  });

  test('13.4: a border router that comes back outbids what it told before', () => {
    const back = run(calm, 70 * SECOND, [
      at(12 * SECOND, { kind: 'crash', node: 'D' }),
      at(30 * SECOND, { kind: 'restart', node: 'D' }),
    ]);
    expect(costOf(back, 'A', 'F')).toBe(40);
    expect(violations(back)).toEqual([]);
  });
});

test('two areas hear of each other over the backbone, and take the nearer of two border routers', () => {
  const edges = [
    ['a', 'p', { cost: 1 }],
    ['p', 'm', { cost: 5 }],
    ['m', 'q', { cost: 5 }],
    ['q', 'z', { cost: 1 }],
    ['m', 'r', { cost: 1 }],
    ['r', 'z', { cost: 2 }],
  ] as const;
  const areas = ['p m q r', 'a p', 'q r z'];
  const done = run(network(edges, {}, { processes: linkStateWithProbe('a', 'z', { areas }) }), 40 * SECOND);
  expect(tableGet(done.kernel.worldView.routes('a'), 'z')).toEqual({ cost: 9, next: [{ link: 'a-p', node: 'p' }] });
  expect(tableGet(done.kernel.worldView.routes('m'), 'z')).toEqual({ cost: 3, next: [{ link: 'm-r', node: 'r' }] });
  expect(violations(done)).toEqual([]);
});

test('a router may have the name of a summary-LSA', () => {
  const edges = [
    ['z p', 'p', { cost: 1 }],
    ['p', 'z', { cost: 2 }],
  ] as const;
  const processes = linkStateWithProbe('z p', 'z', { areas: ['z\\ p p', 'p z'] });
  const done = run(network(edges, {}, { processes }), 40 * SECOND);
  // Two router-LSAs, and the summary of z by p.
  expect(origins(done, 'z p')).toHaveLength(3);
  expect([costOf(done, 'z p', 'z'), costOf(done, 'z', 'z p')]).toEqual([3, 3]);
  expect(violations(done)).toEqual([]);
});

test('3.7: the parts of an area that a cut has split reach each other over the backbone', () => {
  const edges = ['AE', 'EB', 'AC', 'CD', 'DB'].map((ends) => [ends[0]!, ends[1]!, { cost: 10 }] as const);
  const cut = at(30 * SECOND, { kind: 'cut', link: 'C-D' });
  const done = run(network(edges, { areas: ['A B E', 'A B C D'] }), 120 * SECOND, [cut]);
  expect([costOf(done, 'C', 'B'), costOf(done, 'C', 'D'), violations(done)]).toEqual([30, 40, []]);
});

describe('a shared segment', () => {
  const star = ['a', 'b', 'c', 'd'].map((router) => [router, 'LAN'] as const);

  test('whose switch is in none of its routers’ areas gets a warning', () => {
    const warningsWith = (area: string) => linkStateWarnings(network(star, { segments: ['LAN'], areas: ['a', area] }));
    expect(warningsWith('a b c d')).toEqual([{ key: 'warning.link-in-no-area', args: { a: 'b', b: 'LAN', count: 3 } }]);
    expect(warningsWith('a b c d LAN')).toEqual([]);
  });

  test('8.2: in two areas joins only routers of the same area', () => {
    const done = run(network(star, { segments: ['LAN'], areas: ['a b LAN', 'c d LAN'] }), 120 * SECOND);
    const reached = ['a', 'c'].map((node) => tableKeys(done.kernel.worldView.routes(node)));
    expect([reached, violations(done)]).toEqual([[['b'], ['d']], []]);
  });
});
