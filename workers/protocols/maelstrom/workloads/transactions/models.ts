/**
 * The anomalies that each consistency model forbids, as named by Adya ("Weak Consistency", 1999) and by Elle (Kingsbury
 * and Alvaro, 2020).
 */

/** Cycles of dependencies. Each kind includes those before it. */
export const CYCLES = ['G0', 'G1c', 'G-single', 'G-nonadjacent', 'G2-item'] as const;
export type CycleName = (typeof CYCLES)[number];

/** The order of transactions that also counts as a dependency: of one client, or of all in real time. */
export type Order = 'none' | 'process' | 'realtime';

/** The anomalies that are no cycles. */
export type AnomalyName =
  | 'duplicate-elements'
  | 'G1a'
  | 'G1b'
  | 'incompatible-order'
  | 'future-read'
  | 'internal'
  | 'lost-update';

export type Model = { readonly cycles: CycleName; readonly order: Order; readonly others: readonly AnomalyName[] };

const uncommitted: Model = { cycles: 'G0', order: 'none', others: ['duplicate-elements'] };
const committed = stronger(uncommitted, 'G1c', 'G1a', 'G1b', 'incompatible-order', 'future-read');
const atomic = stronger(committed, 'G1c', 'internal');
const stable = stronger(committed, 'G1c', 'lost-update');
const snapshot = stronger(stable, 'G-nonadjacent', 'internal');
const serializable = stronger(snapshot, 'G2-item');

function stronger(model: Model, cycles: CycleName, ...others: readonly AnomalyName[]): Model {
  return { ...model, cycles, others: [...model.others, ...others] };
}

export const models: ReadonlyMap<string, Model> = new Map([
  ['read-uncommitted', uncommitted],
  ['read-committed', committed],
  ['monotonic-atomic-view', committed],
  ['monotonic-view', committed],
  ['monotonic-snapshot-read', committed],
  ['read-atomic', atomic],
  ['causal-cerone', atomic],
  ['prefix', atomic],
  ['cursor-stability', stable],
  ['parallel-snapshot-isolation', stronger(stable, 'G1c', 'internal')],
  ['consistent-view', stronger(stable, 'G-single')],
  ['forward-consistent-view', stronger(stable, 'G-single')],
  ['update-serializable', stronger(stable, 'G-single')],
  ['repeatable-read', stronger(stable, 'G2-item')],
  ['snapshot-isolation', snapshot],
  ['serializable', serializable],
  ['strong-session-read-uncommitted', { ...uncommitted, order: 'process' }],
  ['strong-session-read-committed', { ...committed, order: 'process' }],
  ['strong-session-snapshot-isolation', { ...snapshot, order: 'process' }],
  ['strong-session-serializable', { ...serializable, order: 'process' }],
  ['strong-read-uncommitted', { ...uncommitted, order: 'realtime' }],
  ['strong-read-committed', { ...committed, order: 'realtime' }],
  ['strong-snapshot-isolation', { ...snapshot, order: 'realtime' }],
  ['strong-serializable', { ...serializable, order: 'realtime' }],
  ['strict-serializable', { ...serializable, order: 'realtime' }],
]);

/** The orders with which a model's cycles are looked for. A client's order is part of the order in real time. */
export function ordersOf({ order }: Model): readonly Order[] {
  return order === 'none' ? ['none'] : ['none', order];
}

export function cyclesOf({ cycles }: Model): readonly CycleName[] {
  return CYCLES.slice(0, CYCLES.indexOf(cycles) + 1);
}

export function nameOf(cycle: CycleName, order: Order): string {
  return order === 'none' ? cycle : `${cycle}-${order}`;
}
