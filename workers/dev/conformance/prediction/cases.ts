/** Small systems of services with bounded pools. One part is sized to give way first; the others have room. */
import { pickByWeight } from '../../../protocols/systems/service/serving/weighted.ts';
import { anyOf } from '../balancing/cases.ts';
import type { Random } from '../suite.ts';

/** A random time with this mean, in ms. */
export type Time = { readonly shape: 'uniform' | 'exponential' | 'log-normal' | 'two-peaks'; readonly mean: number };

export type Call = { readonly call: string; readonly endpoint: number; readonly share: number };
export type HandlerStep =
  | { readonly work: Time }
  | { readonly query: Time }
  | { readonly lookUp: true }
  /** At once, if there are several. */
  | { readonly calls: readonly Call[] };

export type Service = {
  readonly name: string;
  readonly instances: number;
  /** How nginx chooses among them. */
  readonly policy: '' | 'least_conn' | 'random';
  readonly workers: number;
  /**
   * A worker is held for the whole request, and the wait for it lies before the server's span (as in Tomcat) or within
   * it; or it is held for the service's own work only.
   */
  readonly holds: 'before-span' | 'in-span' | 'work';
  /** To PostgreSQL, of each instance; 0 without queries. */
  readonly connections: number;
  readonly endpoints: readonly (readonly HandlerStep[])[];
};

export type Case = {
  /** Requests come to the first. A service calls only later ones. */
  readonly services: readonly Service[];
  /** The shares of the first service's endpoints. */
  readonly mix: readonly number[];
  /** A service, or `postgresql`. */
  readonly bottleneck: string;
  /** One of its instances is killed. */
  readonly killed: string;
  readonly arrivalSeed: number;
};

export const DATABASE = 'postgresql';
const NAMES = ['front', 'orders', 'stock', 'prices'];

function drawTime(random: Random, least: number, most: number): Time {
  const shape = anyOf(random, ['uniform', 'exponential', 'log-normal', 'two-peaks'] as const);
  return { shape, mean: least + random(most - least) };
}

type Draft = Omit<Service, 'workers' | 'connections'>;

function drawSteps(random: Random, callees: readonly Draft[], stores: readonly HandlerStep[]): readonly HandlerStep[] {
  const calls = callees.map(({ name, endpoints }) => ({
    call: name,
    endpoint: random(endpoints.length),
    share: random(4) === 0 ? 0.5 : 1,
  }));
  const groups = calls.length > 1 && random(2) === 0 ? [{ calls }] : calls.map((call) => ({ calls: [call] }));
  const last = random(2) === 0 ? [{ work: drawTime(random, 10, 30) }] : [];
  return [{ work: drawTime(random, 30, 150) }, ...stores, ...groups, ...last];
}

/** From the last service to the first, so that each knows the endpoints of its callees. */
function drawServices(random: Random): readonly Draft[] {
  const count = 2 + random(3);
  const [querying, caching] = [random(2 * count), random(2 * count)];
  const drafts: Draft[] = [];
  let uncalled: readonly Draft[] = [];
  for (let at = count - 1; at >= 0; at--) {
    const callees = uncalled.filter(() => at === 0 || random(3) === 0);
    const drawEndpoint = (_: unknown, endpoint: number): readonly HandlerStep[] =>
      drawSteps(
        random,
        callees.filter(() => endpoint === 0 || random(2) === 0),
        [
          ...(at === caching ? [{ lookUp: true } as const] : []),
          ...(at === querying ? [{ query: drawTime(random, 40, 150) }] : []),
        ],
      );
    const draft: Draft = {
      name: NAMES[at]!,
      instances: at === 0 ? 2 + random(2) : 1 + random(3),
      policy: anyOf(random, ['', '', 'least_conn', 'random'] as const),
      holds: anyOf(random, ['before-span', 'in-span', 'in-span', 'work'] as const),
      endpoints: Array.from({ length: at === 0 ? 2 + random(2) : 1 + random(2) }, drawEndpoint),
    };
    drafts.unshift(draft);
    uncalled = [draft, ...uncalled.filter((other) => !callees.includes(other))];
  }
  return drafts;
}

/** For each request to the system, the ms for which it holds a worker of each service, and a connection of each. */
function measureDemands(drafts: readonly Draft[], mix: readonly number[]) {
  const [workers, connections] = [new Map<string, number>(), new Map<string, number>()];
  const add = (demands: Map<string, number>, name: string, time: number): void =>
    void demands.set(name, (demands.get(name) ?? 0) + time);
  const visit = (name: string, endpoint: number, share: number): number => {
    const { endpoints, holds } = drafts.find((draft) => draft.name === name)!;
    let [own, waiting] = [0, 0];
    for (const step of endpoints[endpoint]!) {
      if ('work' in step) own += step.work.mean;
      if ('query' in step) {
        waiting += step.query.mean;
        add(connections, name, share * step.query.mean);
      }
      if ('calls' in step) {
        waiting += Math.max(
          ...step.calls.map((call) => call.share * visit(call.call, call.endpoint, share * call.share)),
        );
      }
    }
    add(workers, name, share * (holds === 'work' ? own : own + waiting));
    return own + waiting;
  };
  for (const [endpoint, share] of mix.entries()) visit(drafts[0]!.name, endpoint, share);
  return { workers, connections };
}

export function generate(random: Random): Case {
  const drafts = drawServices(random);
  const weights = drafts[0]!.endpoints.map(() => 1 + random(4));
  const mix = weights.map((weight) => weight / weights.reduce((sum, other) => sum + other));
  const { workers, connections } = measureDemands(drafts, mix);
  const bottleneck = anyOf(random, [...workers.keys(), ...(connections.size > 0 ? [DATABASE, DATABASE] : [])]);
  const [tight, demands] = bottleneck === DATABASE ? [[...connections.keys()][0]!, connections] : [bottleneck, workers];
  const { instances } = drafts.find(({ name }) => name === tight)!;
  // Some tens of requests a second, so that two cores serve several systems at once.
  const pool = Math.max(1, Math.floor(((30 + random(20)) * demands.get(tight)!) / 1000 / instances));
  const capacity = (1000 * pool * instances) / demands.get(tight)!;
  const size = (draft: Draft, of: typeof demands): number =>
    of === demands && draft.name === tight
      ? pool
      : Math.ceil(((2 + random(3)) * capacity * (of.get(draft.name) ?? 0)) / 1000 / draft.instances);
  const services = drafts.map((draft) => ({
    ...draft,
    workers: Math.max(1, size(draft, workers)),
    connections: size(draft, connections),
  }));
  const replicated = services.filter(({ name, instances: count }) => count > 1 && workers.has(name));
  return { services, mix, bottleneck, killed: anyOf(random, replicated).name, arrivalSeed: 1 + random(1e9) };
}

/** The loads, as shares of that at which the real system saturates. The first is recorded. */
export const PHASES = [
  { name: '30%, as recorded', load: 0.3, requests: 1500 },
  { name: '50%', load: 0.5, requests: 1200 },
  { name: '70%', load: 0.7, requests: 1600 },
  { name: '85%', load: 0.85, requests: 3000 },
  { name: '35%, an instance killed', load: 0.35, requests: 1000, kills: true },
] as const;
export type Phase = (typeof PHASES)[number];

/** So many users, who do not pause, saturate each of these systems. */
export const SATURATING = { users: 150, requests: 2000 };

export type Arrival = { readonly ms: number; readonly endpoint: number };

/** A Poisson process. The real system and the model get the same one, so its chance is no error of the model. */
export function listArrivals({ mix, arrivalSeed }: Case, rate: number, count: number): readonly Arrival[] {
  let [state, ms] = [arrivalSeed + count, 0];
  const uniform = (): number => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
  return Array.from({ length: count }, () => {
    ms -= (1000 * Math.log(uniform())) / rate;
    const [endpoint] = pickByWeight([...mix.entries()], ([, share]) => share, uniform());
    return { ms: Math.round(ms), endpoint };
  });
}

/** The instance dies after a tenth of the requests. */
export const findKillTime = (arrivals: readonly Arrival[]): number => arrivals[Math.floor(arrivals.length / 10)]!.ms;
