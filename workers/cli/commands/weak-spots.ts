import { DURATION_STEP } from '../../analysis/weak-spots/period.ts';
import { rankSpots } from '../../analysis/weak-spots/report/ranking.ts';
import type { Spot, WeakSpotMethod } from '../../core/contract/weak-spots.ts';
import { singleFaults } from '../../core/model/fault.ts';
import { parseDuration, SECOND } from '../../core/model/time.ts';
import { warningsOf } from '../../io/scenarios/warnings.ts';
import { shown } from '../../io/text/input-error.ts';
import type { Catalog } from '../../protocols/catalog.ts';
import { planWeakSpots } from '../../analysis/weak-spots/plan.ts';
import { findScenario } from '../system/input.ts';
import { interruptedStatus } from '../system/interrupt.ts';
import { CommandError, jsonText, type Terminal } from '../system/terminal.ts';
import { prepared } from './prepare.ts';
import {
  checkScenarioOrMerge,
  createContext,
  fingerprintOf,
  inBatches,
  seedsOf,
  shardOf,
  share,
  type Context,
} from './shards.ts';
import { checkHeap, warn } from './warnings.ts';
import { describeWeakSpots, isBroken, mergeWeakSpots, type WeakSpotsResult } from './weak-spots-result.ts';

export type WeakSpotsOptions = {
  readonly faults: string;
  readonly for: string;
  readonly seeds?: string;
  readonly set?: readonly string[];
  readonly bug?: readonly string[];
  readonly expect?: readonly string[];
  readonly shard?: string;
  readonly merge?: readonly string[];
  readonly json?: true;
};

const DURATION_MAX = 300 * SECOND;
const SEEDS_MAX = 1000;

function readMethod(options: WeakSpotsOptions): WeakSpotMethod {
  const names = options.faults.split(',').map((name) => name.trim());
  const unknown = names.find((name) => !singleFaults.some((fault) => fault === name));
  if (unknown !== undefined) {
    const args = { unknown: shown(unknown), known: [...singleFaults] };
    throw new CommandError('--faults names {unknown}; there are: {known}', args);
  }
  const duration = parseDuration(options.for);
  if (!duration || duration % DURATION_STEP !== 0 || duration > DURATION_MAX) {
    const args = { text: shown(options.for) };
    throw new CommandError('--for is {text}; a time from 100ms to 300s is expected, in steps of 100ms', args);
  }
  return { faults: singleFaults.filter((fault) => names.includes(fault)), duration };
}

/** Tries this shard's part of each seed's failures. */
export async function findWeakSpots(
  { scenario, registry, warnings }: ReturnType<typeof prepared>,
  options: WeakSpotsOptions,
  context: Context,
): Promise<WeakSpotsResult> {
  const [method, shard] = [readMethod(options), shardOf(options.shard)];
  const seeds = seedsOf(options.seeds ?? String(scenario.seed), SEEDS_MAX);
  checkHeap(scenario, registry, method.duration);
  const written = warn([...warnings, ...warningsOf(scenario, registry)], context.terminal);
  const plans = share(seeds, shardOf(undefined)).map((seed) => {
    context.terminal.progress?.(`seed ${seed} without any failure`);
    return { seed, ...planWeakSpots({ scenario: { ...scenario, seed }, registry }, method) };
  });
  const unwell = plans.find(({ terms }) => terms.baseline.outage);
  const { baseline } = (unwell ?? plans.find(({ terms }) => terms.baseline.missed.length > 0) ?? plans[0]!).terms;
  const all = unwell ? [] : plans.flatMap(({ seed, terms, trials }) => trials.map((trial) => ({ seed, terms, trial })));
  const mine = share({ first: 0, last: all.length - 1 }, shard).map((index) => all[index]!);
  const spots: Spot[] = [];
  await inBatches(mine, 1, context, async (workerPool, [next]) => {
    context.terminal.progress?.(`${spots.length} of ${mine.length} failures`);
    spots.push(await workerPool.tryFailure({ ...scenario, seed: next!.seed }, next!.terms, next!.trial));
  });
  return {
    weakSpots: 1,
    scenario: scenario.id,
    of: fingerprintOf({ scenario, method }),
    seeds,
    shardCount: shard.count,
    shards: [shard.index],
    total: all.length,
    tried: spots.length,
    ...(spots.length < mine.length && { interrupted: true }),
    warnings: written,
    baseline,
    spots: rankSpots(spots),
  };
}

/** Ranks the single failures of a scenario, or merges the results of shards. */
export async function weakSpots(
  name: string | undefined,
  options: WeakSpotsOptions,
  terminal: Terminal,
  catalog: Catalog,
  newWorkerPool: Context['newWorkerPool'],
): Promise<number> {
  checkScenarioOrMerge(name, options.merge);
  const loaded = name === undefined ? null : prepared(await findScenario(name, catalog, { terminal }), options);
  const context = createContext(terminal, newWorkerPool);
  const result = loaded ? await findWeakSpots(loaded, options, context) : mergeWeakSpots(options.merge!);
  await terminal.write(options.json ? jsonText(result) : describeWeakSpots(result));
  const { shards, shardCount, interrupted } = result;
  if (!loaded && shards.length < shardCount) {
    terminal.fail(`netsplit: Only ${shards.length} of ${shardCount} shares were merged.`);
  }
  if (isBroken(result)) return 1;
  return interrupted ? interruptedStatus(context.signal) : 0;
}
