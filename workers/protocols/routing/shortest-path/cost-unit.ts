import type { LinkSpec } from '../../../core/model/topology.ts';

/**
 * Costs are decimal fractions, and a binary number holds few of those exactly: 0.1 + 0.2 > 0.3. So the costs of a
 * network are counted in one decimal unit in which they are whole numbers: sums are exact, in whatever order they are
 * made.
 *
 * A scale says how many units make a cost of 1; it is a power of ten.
 */

/** 2^51: up to this many units in a path, converting between a cost and its units is lossless. */
const UNITS_MAX = 0x8000000000000;

/** 10^22 is the last power of ten that a number holds exactly. */
const DECIMALS_MAX = 22;

const scales = Array.from({ length: DECIMALS_MAX + 1 }, (_item, decimals) => Number(`1e${decimals}`));

/**
 * The scale at which all costs of a network are integers. If they have more digits than the cost of a path through all
 * nodes can hold (12 with 1,000 nodes, counted from the largest cost on), the finest scale that fits: the last digits
 * are then rounded, once for each link. Cut links count too, so that no cut changes the cost of a path.
 */
export function costScale(nodes: number, links: readonly LinkSpec[]): number {
  const costs = links.flatMap(({ directions }) => [directions[0].cost, directions[1].cost]);
  const longest = nodes * costs.reduce((largest, cost) => Math.max(largest, cost), 0);
  let scale = 1;
  for (const finer of scales) {
    if (longest * finer > UNITS_MAX) break;
    scale = finer;
    if (costs.every((cost) => Math.round(cost * finer) / finer === cost)) break;
  }
  return scale;
}

/** A positive cost is never rounded down to 0 units. */
export function unitsOf(cost: number, scale: number): number {
  return cost > 0 ? Math.max(1, Math.round(cost * scale)) : 0;
}

/** Converts units to a cost: the floating-point number closest to the decimal fraction. */
export function costOfUnits(units: number, scale: number): number {
  return units / scale;
}

/** The exact sum of two costs. */
export function addCosts(a: number, b: number, scale: number): number {
  return costOfUnits(unitsOf(a, scale) + unitsOf(b, scale), scale);
}
