/**
 * Queues with known theoretical results, and their measurement. µ = 1 a second everywhere, and links take almost no
 * time, so only the queue is measured. The first requests do not count, because they came to an empty system.
 */
import { Kernel } from '../../../../core/kernel/kernel.ts';
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { JsonObject } from '../../../../core/util/json.ts';
import { MICROSECOND, MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { registry } from '../../../registry.ts';
import { balanceScenario } from '../../scenarios/build.ts';

type Figure = 'mean' | 'wait' | 'p99';

export type Queue = {
  readonly name: string;
  readonly servers: number;
  readonly config: JsonObject;
  /**
   * The theoretical values, in s: the mean time in the system, the mean wait in the queue, and the 99th percentile of
   * the time in the system.
   */
  readonly theory: { readonly [figure in Figure]?: number };
  /** The number of initial requests that are not measured. */
  readonly warmUp: number;
};

/** For one server, or a few: several times the queue's relaxation time of 1 / (1 − √ρ)² services. */
function warmUpFor(load: number): number {
  return Math.ceil((5 * load) / (1 - Math.sqrt(load)) ** 2);
}

/**
 * M/M/1 (Kleinrock: "Queueing Systems", volume 1, section 3.2): the time in the system is exponential with mean 1 / (1
 * − ρ).
 */
export function mm1(rate: number): Queue {
  return {
    name: `M/M/1, ρ ${rate}`,
    servers: 1,
    config: { rate },
    theory: { mean: 1 / (1 - rate), p99: Math.log(100) / (1 - rate) },
    warmUp: warmUpFor(rate),
  };
}

/** M/D/1 (section 5.6, Pollaczek–Khinchin): mean wait ρ / (2 (1 − ρ)). */
export function md1(rate: number): Queue {
  return {
    name: `M/D/1, ρ ${rate}`,
    servers: 1,
    config: { rate, service: 'constant' },
    theory: { wait: rate / (2 * (1 - rate)) },
    warmUp: warmUpFor(rate),
  };
}

/** M/M/2 (section 3.5, Erlang C): mean wait ρ² / (1 − ρ²). */
export function mm2(load: number): Queue {
  return {
    name: `M/M/2, ρ ${load}`,
    servers: 1,
    config: { rate: 2 * load, workers: 2 },
    theory: { wait: (load * load) / (1 - load * load) },
    warmUp: warmUpFor(load),
  };
}

/** A Poisson stream that is split at random is a Poisson stream for each server, so each is M/M/1. */
export function randomSplit(rate: number): Queue {
  return {
    name: `random, λ ${rate}, 10 servers`,
    servers: 10,
    config: { rate: 10 * rate, policy: 'random' },
    theory: { mean: 1 / (1 - rate) },
    warmUp: 10 * warmUpFor(rate),
  };
}

/**
 * The mean time in the system if each request joins the shortest of d random queues out of very many (Mitzenmacher
 * 2001, theorem 1): Σ λ^((d^i − d) / (d − 1)), i ≥ 1.
 */
export function meanOfChoices(rate: number, choices: number): number {
  let sum = 0;
  for (let i = 1; i <= 12; i++) sum += rate ** ((choices ** i - choices) / (choices - 1));
  return sum;
}

/** Enough servers to come within one per cent of the limit for infinitely many. */
const MANY = 200;

export function supermarket(rate: number, choices: number): Queue {
  return {
    name: `d = ${choices}, λ ${rate}, ${MANY} servers`,
    servers: MANY,
    config: { rate: rate * MANY, policy: 'power-of-two', choices },
    theory: { mean: meanOfChoices(rate, choices) },
    // After this time the queues of that many servers have reached their steady state.
    warmUp: Math.round((3 / (1 - rate)) * rate * MANY),
  };
}

/** The results of one run (s). `little` is L / λW, which is 1 by Little's law. */
export type Measured = { readonly [figure in Figure]: number } & { readonly little: number };

const text = { title: '', watch: '', try: '' };

/** Runs a queue for `counted` requests after its warm-up, and measures them. */
export function measure({ servers, config, warmUp }: Queue, counted: number, seed: number): Measured {
  const requests = warmUp + counted;
  const scenario = balanceScenario({
    id: 'balance-queue',
    text: { en: text, zh: text },
    clients: 1,
    servers,
    direction: { latency: MICROSECOND, bandwidth: 0 },
    horizon: 9_000_000 * SECOND,
    config: {
      arrivals: 'poisson',
      service: 'exponential',
      serviceMean: SECOND,
      queueLimit: 1_000_000,
      connectionsMax: 0,
      requests,
      ...config,
    },
  });
  const kernel = new Kernel({ scenario, seed, registry, interventions: [], folds: 'none' });
  const observer = new Observer(warmUp, requests);
  while (!kernel.settled) {
    const event = kernel.step(scenario.horizon);
    if (!event) break;
    observer.see(event);
  }
  if (kernel.halt) throw new Error(JSON.stringify(kernel.halt));
  return observer.read();
}

/** Collects latencies from a run's notes. A single client numbers the requests in order. */
class Observer {
  readonly #warmUp: number;
  readonly #requests: number;
  readonly #latencies: number[] = [];
  #waits = 0;
  #served = 0;
  /** Requests in the system × time (s), from the first measured arrival to the last arrival. */
  #area = 0;
  #inSystem = 0;
  #from = 0;
  #until = 0;
  #last = 0;

  constructor(warmUp: number, requests: number) {
    this.#warmUp = warmUp;
    this.#requests = requests;
  }

  see({ time, effects }: TapeEvent): void {
    for (const effect of effects) {
      if (effect.kind !== 'note') continue;
      const request = Number(effect.args['request']);
      if (effect.key === 'balance.arrive') this.#arrived(request, time / SECOND);
      else if (effect.key === 'balance.done') {
        this.#done(request, time / SECOND, (Number(effect.args['took']) * MILLISECOND) / SECOND);
      } else if (effect.key === 'balance.served' && request > this.#warmUp) {
        this.#waits += (Number(effect.args['waited']) * MILLISECOND) / SECOND;
        this.#served++;
      }
    }
  }

  #moveTo(time: number): void {
    if (this.#from > 0 && this.#until === 0) this.#area += this.#inSystem * (time - this.#last);
    this.#last = time;
  }

  #arrived(request: number, time: number): void {
    this.#moveTo(time);
    this.#inSystem++;
    if (request === this.#warmUp + 1) this.#from = time;
    if (request === this.#requests) this.#until = time;
  }

  #done(request: number, time: number, took: number): void {
    this.#moveTo(time);
    this.#inSystem--;
    if (request > this.#warmUp) this.#latencies.push(took);
  }

  read(): Measured {
    const sorted = Float64Array.from(this.#latencies).sort();
    const mean = sorted.reduce((sum, latency) => sum + latency, 0) / sorted.length;
    const time = this.#until - this.#from;
    const rate = sorted.length / time;
    return {
      mean,
      wait: this.#waits / this.#served,
      p99: sorted[Math.ceil(0.99 * sorted.length) - 1]!,
      little: this.#area / time / (rate * mean),
    };
  }
}

/** A mean over seeds, and its standard error. */
export type Estimate = { readonly mean: number; readonly error: number };

export function estimate(values: readonly number[]): Estimate {
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
  const squares = values.reduce((sum, value) => sum + (value - mean) * (value - mean), 0);
  return { mean, error: Math.sqrt(squares / (values.length - 1) / values.length) };
}
