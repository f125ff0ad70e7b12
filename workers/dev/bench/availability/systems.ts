/** Small systems of different shapes that fail often. Their load is low, so that a run of hours takes seconds. */
import type { JsonObject } from '../../../core/util/json.ts';
import type { Random } from '../../conformance/suite.ts';
import { RUN_S, type Source } from './long-run.ts';

/** An entry of `failures`, and what it means for the long run. */
type Failing = { readonly stated: JsonObject; readonly sources: readonly Source[] };
type Shape = {
  readonly parts: JsonObject;
  readonly failing: readonly Failing[];
  readonly consumers?: readonly string[];
};

class Drawing {
  readonly #random: Random;

  constructor(random: Random) {
    this.#random = random;
  }

  anyOf = <const Item>(...items: readonly Item[]): Item => items[this.#random(items.length)]!;

  /** Shorter than most trials, or several times as long. */
  #times(): Pick<Source, 'times' | 'forS'> {
    const short = { times: this.anyOf(20, 30, 40), forS: this.anyOf(5, 12, 25) };
    const long = { times: this.anyOf(3, 4), forS: this.anyOf(150, 240, 400) };
    return this.anyOf<Pick<Source, 'times' | 'forS'>>(short, long, long);
  }

  /** @param apart the events of each thing that fails by itself */
  failing(event: JsonObject, apart: readonly JsonObject[][] = [[event]]): Failing {
    const { times, forS } = this.#times();
    const stated = { ...event, every: `${RUN_S / times}s`, for: `${forS}s` };
    return { stated, sources: apart.map((events) => ({ times, forS, events })) };
  }

  instances(fault: 'crash' | 'pause', part: string, count = 1): Failing {
    const nodes = count === 1 ? [part] : Array.from({ length: count }, (_, at) => `${part}-${at + 1}`);
    return this.failing(
      { [fault]: part },
      nodes.map((node) => [{ [fault]: node }]),
    );
  }

  deploy(event: JsonObject): Failing {
    const times = this.anyOf(20, 30, 40);
    return {
      stated: { ...event, every: `${RUN_S / times}s` },
      sources: [{ times, forS: 60, events: [event], isDeploy: true }],
    };
  }

  users(calls: string, others?: JsonObject): JsonObject {
    return { is: 'clients', rate: '4/s', calls, timeout: this.anyOf('1s', '2s'), ...others };
  }
}

const service = (settings?: JsonObject): JsonObject => ({ is: 'service', work: '10ms', ...settings });

const shapes: { readonly [name: string]: (draw: Drawing) => Shape } = {
  'health checks'(draw) {
    const count = draw.anyOf(2, 3);
    const lb = { is: 'balancer', calls: 'api', healthInterval: draw.anyOf('2s', '5s', '10s') };
    return {
      parts: { users: draw.users('lb'), lb, api: service({ count }) },
      failing: [draw.instances(draw.anyOf('crash', 'pause'), 'api', count)],
    };
  },
  'no health checks'(draw) {
    const ejects = draw.anyOf<JsonObject>({}, { like: 'nginx' }, { ejectAfter: 3, ejectMost: '50%' });
    const lb = { is: 'balancer', calls: 'api', healthInterval: '0s', ...ejects };
    return {
      parts: { users: draw.users('lb'), lb, api: service({ count: 3 }) },
      failing: [draw.instances('crash', 'api', 3)],
    };
  },
  retries(draw) {
    const api = service({ calls: 'stock', timeout: '200ms', retries: draw.anyOf(1, 2), breaker: draw.anyOf(0, 5) });
    const errors = { configure: 'stock', set: { errors: draw.anyOf('30%', '60%') } };
    return {
      parts: { users: draw.users('api'), api, stock: service({ count: 2, errors: draw.anyOf('0%', '2%') }) },
      failing: [draw.instances('crash', 'stock', 2), draw.failing(errors)],
    };
  },
  'overloaded survivors'(draw) {
    const work = draw.anyOf('220ms', '300ms', '350ms');
    const api = service({ count: 2, workers: 1, work, queueLimit: draw.anyOf(10, 100, 10_000) });
    const lb = { is: 'balancer', calls: 'api', healthInterval: '2s', healthCheck: 'tcp' };
    return {
      parts: { users: draw.users('lb', { timeout: '4s' }), lb, api },
      failing: [draw.instances('crash', 'api', 2)],
    };
  },
  cache(draw) {
    const api = { is: 'service', steps: [{ call: 'redis', timeout: '50ms', otherwise: 'db' }] };
    const redis = { is: 'cache', keys: draw.anyOf(20, 100), ttl: draw.anyOf('0s', '30s', '120s') };
    const db = { is: 'database', connections: 1, work: draw.anyOf('20ms', '150ms') };
    return {
      parts: { users: draw.users('api', { timeout: '2s' }), api, redis, db },
      failing: [draw.instances('crash', 'redis'), draw.instances('crash', 'db')],
    };
  },
  failover(draw) {
    const db = { is: 'database', count: 2, failover: draw.anyOf('10s', '30s', '60s') };
    return {
      parts: { users: draw.users('api', { writes: '30%' }), api: service({ calls: 'db', timeout: '500ms' }), db },
      failing: [draw.instances(draw.anyOf('crash', 'pause'), 'db', 2)],
    };
  },
  consumers(draw) {
    const count = draw.anyOf(1, 2);
    const mailer = service({ count, consumes: 'mq/mails', workers: 1, work: draw.anyOf('20ms', '100ms') });
    const mq = { is: 'rabbitmq', prefetch: 5 };
    return {
      parts: { users: draw.users('api', { rate: '2/s' }), api: service({ publishes: 'mq/mails' }), mq, mailer },
      failing: [draw.instances('crash', 'mailer', count), draw.instances('crash', draw.anyOf('api', 'mq'))],
      consumers: ['mailer'],
    };
  },
  'two zones'(draw) {
    const lb = { is: 'balancer', region: 'edge', calls: 'api', healthInterval: draw.anyOf('3s', '5s') };
    const api = service({ count: 2, region: ['a', 'b'], calls: 'stock', timeout: '300ms', retries: draw.anyOf(0, 1) });
    const zones = [1, 2].map((at) => [{ crash: `api-${at}` }, { crash: `stock-${at}` }]);
    return {
      parts: { users: draw.users('lb', { region: 'edge' }), lb, api, stock: service({ count: 2, region: ['a', 'b'] }) },
      failing: [draw.failing({ crash: ['a', 'b'] }, zones), draw.instances('crash', 'stock', 2)],
    };
  },
  'cut link'(draw) {
    const api = service({
      calls: 'db',
      ...draw.anyOf<JsonObject>({ timeout: '500ms' }, { pool: 5 }, { timeout: '300ms', breaker: 5 }),
    });
    return {
      parts: { users: draw.users('api'), api, db: { is: 'database' } },
      failing: [draw.failing({ cut: ['api', 'db'] }), draw.instances('pause', 'api')],
    };
  },
  'third party'(draw) {
    const api = service({
      calls: ['pay', 'tax'],
      blocking: draw.anyOf(true, false),
      callShares: [draw.anyOf(0.3, 1), 0.5],
    });
    const slow = { configure: 'pay', set: { work: draw.anyOf('500ms', '1500ms') } };
    return {
      parts: {
        users: draw.users('api'),
        api,
        pay: service({ workers: 100, work: '50ms', errors: draw.anyOf('0%', '1%') }),
        tax: service(),
      },
      failing: [draw.failing(slow), draw.failing({ configure: 'tax', set: { errors: draw.anyOf('20%', '100%') } })],
    };
  },
  deploys(draw) {
    const count = draw.anyOf(2, 3);
    const lb = { is: 'balancer', calls: 'api', healthInterval: draw.anyOf('2s', '5s') };
    return {
      parts: { users: draw.users('lb'), lb, api: service({ count }) },
      failing: [draw.deploy({ 'rolling-restart': 'api', down: draw.anyOf('5s', '12s') })],
    };
  },
  restarts(draw) {
    const api = service({ count: 2, deregisterAfter: draw.anyOf('5s', '15s'), readyAfter: draw.anyOf('0s', '10s') });
    return {
      parts: { users: draw.users('api'), api },
      failing: [draw.instances(draw.anyOf('crash', 'pause'), 'api', 2)],
    };
  },
};

/** The shapes take turns, by the seed. */
export function generateSystem(seed: number, random: Random) {
  const all = Object.entries(shapes);
  const [shape, generate] = all[seed % all.length]!;
  const { parts, failing, consumers = [] } = generate(new Drawing(random));
  const [failures, sources] = [failing.map(({ stated }) => stated), failing.flatMap((each) => each.sources)];
  return { shape, parts, failures, sources, consumers };
}
