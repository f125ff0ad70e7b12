import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { noted } from '../../shared/scenarios/builder.ts';
import { link } from '../../shared/scenarios/topology.ts';
import { linkStateWithProbe, plainNode, routingScenario, usualParameters } from './build.ts';

const SIDE = 4;
const PROBE_INTERVAL = 20 * MILLISECOND;
const rows = Array.from({ length: SIDE }, (_item, index) => index + 1);

/** Row and column, from 1: `r23`. */
const at = (row: number, column: number): string => `r${row}${column}`;

/** Sixteen routers in a square, all links alike: most destinations are reached over two next hops at the same cost. */
export const grid = routingScenario({
  id: 'routing-grid',
  text: {
    en: {
      title: 'ECMP: many paths of equal cost in a grid',
      watch:
        'In a grid of equal links, most destinations can be reached over two next hops at the same cost. The forwarding table holds both.',
      try: 'Cut one of the two links of r11: its forwarding table then has a single next hop for every destination.',
    },
    zh: {
      title: '等价多路径：网格里有许多一样短的路',
      watch: '网格中所有链路的代价相同，到多数目的节点都有两个等价的下一跳，转发表里两个都会保留。',
      try: '切断 r11 两条链路中的一条：它的转发表里，每个目的节点就只剩一个下一跳。',
    },
  },
  suggestion: {
    do: [{ kind: 'cut', link: 'r11-r12' }],
    expect: [noted('link-state.carrier-lost', { node: 'r11' }), 'state = healthy'],
  },
  nodes: rows.flatMap((row) =>
    rows.map((column) => ({ ...plainNode(at(row, column)), drawn: { x: 160 * column, y: 100 * row } })),
  ),
  links: rows.flatMap((row) =>
    rows.flatMap((column) => [
      ...(column < SIDE ? [link(at(row, column), at(row, column + 1), {})] : []),
      ...(row < SIDE ? [link(at(row, column), at(row + 1, column), {})] : []),
    ]),
  ),
  processes: linkStateWithProbe('r11', 'r44', {}, { interval: PROBE_INTERVAL }),
  parameters: usualParameters,
  horizon: 30 * SECOND,
  opening: { time: 11 * SECOND, speed: 0.01, select: 'r11' },
});
