/** The invariants of load balancing, and the bug switches that violate them. */
import type { Invariant, WorldView } from '../../../core/model/invariant.ts';
import { joinNames, splitNames } from '../../../core/util/names.ts';
import type { BugSwitch } from '../../../core/model/protocol.ts';
import { emptyTable, tableGet, tableKeys, tableRemove, tableSet, type Table } from '../../../core/util/table.ts';
import { notesIn, notesOf } from '../../shared/folds/notes.ts';
import { isEjected } from './balancer/available.ts';
import { conservation, littlesLaw } from './checks/flow.ts';
import { maglevSteady, ringMonotone } from './checks/hash.ts';
import { weightedCounts } from './checks/weighted.ts';
import { stateAt } from './world-view.ts';

export { balanceMetrics } from './checks/metrics.ts';
import { offUnless } from '../../shared/folds/access.ts';
import { balance } from './protocol.ts';
import { checkNotes } from '../../shared/folds/checks.ts';

export const balanceBugs: readonly BugSwitch[] = [
  { name: 'errors-ignored', rule: 'Envoy, outlier detection: consecutive errors eject a server' },
  {
    name: 'no-retry-budget',
    rule: 'Envoy, retry budget: retries in flight are at most a part of the requests in flight',
  },
  {
    name: 'hash-modulo-n',
    rule: 'Karger et al. 1997, section 4, "monotone": a key moves only to a server that is new',
  },
];

const endsWithoutSuccess = ['balance.bad', 'balance.timeout', 'balance.abandoned'] as const;

/** The number of unanswered requests, by balancer and by server. */
type Underway = Table<Table<number>>;

const changesOfActive = ['balance.pick', 'balance.reply', ...endsWithoutSuccess] as const;

/**
 * A balancer's count of active requests at each server equals the requests sent there, minus those answered or given
 * up.
 */
const activeCounts: Invariant<Underway> = {
  name: 'balance.active-counts',
  source: 'nginx, ngx_http_upstream_least_conn: conns goes up with each pick and down with each free',
  on: ['start', ...changesOfActive],
  initial: emptyTable<Table<number>>(),
  step(value, event, worldView, broken) {
    const node = String(event.node);
    if (event.input.kind === 'start') return tableRemove(value, node);
    let counts = tableGet(value, node) ?? emptyTable<number>();
    let touched: { readonly server: number; readonly target: string } | null = null;
    for (const { key, args } of notesIn(event, changesOfActive)) {
      if (key === 'balance.reply' && args.status !== 200) continue;
      const { server, target } = args;
      counts = tableSet(counts, target, (tableGet(counts, target) ?? 0) + (key === 'balance.pick' ? 1 : -1));
      if (server !== undefined) touched = { server, target };
    }
    const state = stateAt(worldView, node);
    if (touched && state?.role === 'balancer') {
      const { server, target } = touched;
      const counted = tableGet(counts, target) ?? 0;
      const { active } = state.servers[server]!;
      if (counted !== active) broken({ node, server, active, counted });
    }
    return tableSet(value, node, counts);
  },
};

const retryBudget = checkNotes('balance.retry', {
  name: 'balance.retry-budget',
  source: 'Envoy, circuit breakers, retry_budget: 20 % of the requests in flight, and 3 in any case',
  isOff: offUnless(balance, ({ attempts }) => attempts !== 1),
  violation: ({ node, retries, allowed }) => (allowed !== '∞' && retries > allowed ? { node, retries, allowed } : null),
});

/** Errors in a row, by balancer and server. */
type Streaks = Table<number>;

const outlierEjected: Invariant<Streaks> = {
  name: 'balance.outlier-ejected',
  source: 'Envoy, outlier detection, consecutive_5xx and max_ejection_percent',
  isOff: offUnless(balance, ({ ejectAfter }) => ejectAfter > 0),
  restsWhileOff: true,
  on: ['balance.bad', 'balance.reply', 'balance.eject', 'balance.spare', 'start'],
  initial: emptyTable<number>(),
  step(value, event, worldView, broken) {
    if (value.size === 0 && notesOf(event, 'balance.bad').length === 0) return value;
    let streaks = value;
    const set = ({ node, target }: { readonly node: string; readonly target: string }, streak: number): void => {
      streaks = tableSet(streaks, joinNames([node, target]), streak);
    };
    // A balancer that restarts has counted no errors.
    if (event.input.kind === 'start') {
      for (const name of tableKeys(streaks).filter((key) => splitNames(key)[0] === event.node)) {
        streaks = tableRemove(streaks, name);
      }
    }
    if (streaks.size > 0) for (const args of notesOf(event, 'balance.reply')) if (args.status === 200) set(args, 0);
    const decided = [...notesOf(event, 'balance.eject'), ...notesOf(event, 'balance.spare')];
    for (const args of notesOf(event, 'balance.bad')) {
      const { node, target, limit } = args;
      const errors = (tableGet(streaks, joinNames([node, target])) ?? 0) + 1;
      set(args, errors);
      const isDecided = decided.some((other) => other.target === target) || isOut(worldView, node, target);
      if (limit > 0 && errors >= limit && !isDecided) broken({ node, target, errors, limit });
    }
    for (const args of decided) set(args, 0);
    return streaks;
  },
};

function isOut(worldView: WorldView, node: string, target: string): boolean {
  const state = stateAt(worldView, node);
  return state?.role === 'balancer' && state.servers.some((known) => known.server === target && isEjected(known));
}

export const balanceInvariants: readonly Invariant[] = [
  conservation,
  littlesLaw,
  activeCounts,
  retryBudget,
  outlierEjected,
  weightedCounts,
  ringMonotone,
  maglevSteady,
];
