/** What a user does with the trace: fit a model, tell it the sizes of the pools, and run it at other loads. */
import { measure } from '../../../analysis/sweep/measure.ts';
import { predict as predictLimit } from '../../../core/model/prediction.ts';
import { withPoolSize } from '../../../core/model/recorded.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { objectIn, type JsonObject } from '../../../core/util/json.ts';
import { expandShort } from '../../../io/scenarios/short/expand.ts';
import { simulated } from '../../../io/simulate/simulate.ts';
import { readTraces } from '../../../io/traces/read.ts';
import { registry } from '../../../protocols/registry.ts';
import { pickByWeight } from '../../../protocols/systems/service/serving/weighted.ts';
import { quantile } from '../quantile.ts';
import { DATABASE, findKillTime, listArrivals, PHASES, SATURATING, type Case, type Phase } from './cases.ts';
import { unpackSpans } from './packed-spans.ts';
import type { Figures, Measured } from './real.ts';

export type Predicted = {
  readonly saturation: number;
  readonly phases: readonly Figures[];
  /** When it is saturated. */
  readonly bottleneck: string | null;
  /** Without the sizes of the pools: the load at which the first limit that the trace shows is reached, if it shows any. */
  readonly shown: number | null;
};

const SEEDS = [1, 2, 3];
/** PostgreSQL's default of `max_connections`. */
const CONNECTIONS_MAX = 100;

function withRealPools(model: JsonObject, { services }: Case): JsonObject {
  const sizes = services.flatMap(({ name, workers, connections }): (readonly [string, number])[] => [
    [`${name}.workers`, workers],
    ...(connections > 0
      ? ([
          [`${name}.pool`, connections],
          [`${DATABASE}.connections`, CONNECTIONS_MAX],
        ] as const)
      : []),
  ]);
  const known = sizes.filter(([name]) => Object.hasOwn(objectIn(model['parts']), name.split('.')[0]!));
  return known.reduce((document, [name, size]) => withPoolSize(document, name, size), model);
}

/** The model with another load in the place of the recorded one. */
function withLoad(model: JsonObject, load: JsonObject, rest: JsonObject) {
  const parts = objectIn(model['parts']);
  const clients = { is: 'clients', calls: objectIn(parts['clients'])['calls']!, timeout: '60s', ...load };
  return expandShort({ ...model, parts: { ...parts, clients }, ...rest }, registry).scenario;
}

/** @param expected about the result, which tells how long to run */
function predictSaturation(model: JsonObject, expected: number) {
  const until = `${Math.ceil(SATURATING.requests / expected)}s`;
  const closed = withLoad(model, { users: SATURATING.users, think: '1ms' }, { until });
  const { metrics, bottleneck = null } = measure(closed, registry, {
    until: null,
    warmUp: { share: 0.2 },
  });
  return { saturation: Number(metrics['throughputPerS']!.toFixed(2)), bottleneck };
}

function predictPhase(model: JsonObject, given: Case, phase: Phase, saturation: number): Figures {
  const arrivals = listArrivals(given, phase.load * saturation, phase.requests);
  const mix = Object.entries(objectIn(objectIn(objectIn(model['parts'])['clients'])['calls']));
  // An endpoint whose requests take several ways is several in the model.
  const chooseWay = (endpoint: number, at: number): string => {
    const ways = mix.filter(([name]) => name.includes(`/front${endpoint}`));
    const shareOf = ([, share]: (typeof ways)[number]) => Number.parseFloat(JSON.stringify(share).slice(1));
    const total = ways.reduce((sum, way) => sum + shareOf(way), 0);
    return pickByWeight(ways, shareOf, ((at * 0.618_034) % 1) * total)[0];
  };
  const trace = arrivals.map(({ ms, endpoint }, at) => `${ms}ms ${chooseWay(endpoint, at)}`).join('; ');
  const events = 'kills' in phase ? [{ at: `${findKillTime(arrivals)}ms`, crash: `${given.killed}-1` }] : [];
  const end = arrivals.at(-1)!.ms * MILLISECOND;
  const scenario = withLoad(model, { trace }, { events, until: `${Math.ceil(end / SECOND) + 10}s` });
  const runs = SEEDS.map((seed) => measure({ ...scenario, seed }, registry, { until: null, warmUp: { share: 0 } }));
  const median = (metric: string): number =>
    quantile(
      runs.map(({ metrics }) => metrics[metric] ?? NaN),
      0.5,
    );
  return {
    p50: Math.round(median('delayP50Ms')),
    p99: Math.round(median('delayP99Ms')),
    failed: Math.round((1 - median('reliability')) * arrivals.length),
  };
}

export function predict(given: Case, { spans, saturation }: Measured): Predicted {
  const fitted = simulated(readTraces(unpackSpans(spans), 'OpenTelemetry', 'trace'), registry).source!.document;
  const informed = withRealPools(fitted, given);
  const phases = PHASES.map((phase, at) => predictPhase(at === 0 ? fitted : informed, given, phase, saturation));
  return {
    ...predictSaturation(informed, saturation),
    phases,
    shown: predictLimit(fitted)!.limit?.requestsPerS ?? null,
  };
}
