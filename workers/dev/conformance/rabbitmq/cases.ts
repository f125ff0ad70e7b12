/** A case: a definitions file, and what programs do with it, one step at a time. */
import type { JsonObject } from '../../../core/util/json.ts';
import type { Request } from '../../../protocols/brokers/rabbitmq/state.ts';
import type { Random } from '../suite.ts';

export type Publish = Extract<Request, { kind: 'publish' }>;
/** `nth` counts the deliveries that the program has not answered, modulo their number. */
export type Answer = {
  readonly kind: 'answer';
  readonly how: 'ack' | 'nack' | 'reject';
  readonly nth: number;
  readonly multiple: boolean;
  readonly requeue: boolean;
};
export type Action = Exclude<Request, { kind: 'nack' }> | Answer;
export type Step =
  | readonly [program: string, action: Action]
  | readonly ['broker', { readonly kind: 'crash' } | { readonly kind: 'stop' }];

export type Case = {
  readonly definitions: JsonObject;
  /** Each program with its vhost. */
  readonly programs: readonly (readonly [program: string, vhost: string])[];
  readonly queues: readonly (readonly [queue: string, vhost: string])[];
  /** Whether messages can expire. A step then lasts until they have. */
  readonly expires: boolean;
  readonly steps: readonly Step[];
};

/** For each step, what the programs were told and how many messages each queue then had ready. */
export type Transcript = readonly string[];

export const BODY_BYTES = 20;
/** Milliseconds: over before the next step, and longer than any case. */
export const SHORT_TTL = 80;
const LONG_TTL = 3_600_000;

const QUEUES = ['q1', 'q2', 'q3'];
const KEYS = ['a', 'b', 'a.b', 'a.c.b', 'q1', 'q2'];
const PATTERNS = ['a', 'b', 'a.b', 'a.*', '#', '*.b', 'a.#', '#.b', 'q1'];
const TYPES = ['direct', 'fanout', 'topic', 'headers'];
const READERS = ['c1', 'c2', 'c3'];

class Dice {
  readonly below: Random;
  readonly expires: boolean;
  constructor(random: Random) {
    this.below = random;
    this.expires = this.chance(25);
  }
  chance = (percent: number): boolean => this.below(100) < percent;
  pick = <Value>(values: readonly Value[]): Value => values[this.below(values.length)]!;
  maybe = (percent: number, fields: JsonObject): JsonObject => (this.chance(percent) ? fields : {});
  some = <Value>(most: number, make: (index: number) => Value): Value[] =>
    Array.from({ length: this.below(most + 1) }, (_, index) => make(index));
}

/** What arguments, policies and operator policies can all say. */
function limitsOf({ maybe, pick, below, expires }: Dice, prefix: string): JsonObject {
  return {
    ...maybe(30, { [`${prefix}max-length`]: below(6) }),
    ...maybe(10, { [`${prefix}max-length-bytes`]: 10 + below(100) }),
    ...maybe(35, {
      [`${prefix}overflow`]: pick(['drop-head', 'reject-publish', 'reject-publish', 'reject-publish-dlx']),
    }),
    ...maybe(expires ? 30 : 0, { [`${prefix}message-ttl`]: pick([0, SHORT_TTL, LONG_TTL]) }),
  };
}

function deadLettersOf({ pick, maybe }: Dice, prefix: string): JsonObject {
  const [exchange, key] = [`${prefix}dead-letter-exchange`, `${prefix}dead-letter-routing-key`];
  return pick([
    {},
    { [exchange]: '', [key]: pick(['dead', 'dead', ...QUEUES]) },
    { [exchange]: pick(['dlx', 'dlx', 'x2', 'missing']), ...maybe(30, { [key]: pick(KEYS) }) },
  ]);
}

function queueOf(dice: Dice, name: string, vhost: string, defaultType: string): JsonObject {
  const { pick, maybe, chance, below } = dice;
  const type = pick(['classic', 'quorum', 'quorum', null]);
  const isQuorum = (type ?? defaultType) === 'quorum';
  const says = {
    ...(type !== null && { 'x-queue-type': type }),
    ...limitsOf(dice, 'x-'),
    ...deadLettersOf(dice, 'x-'),
    ...maybe(12, { 'x-single-active-consumer': true }),
    ...(isQuorum ? maybe(50, { 'x-delivery-limit': below(4) - 1 }) : maybe(30, { 'x-max-priority': 1 + below(9) })),
  };
  return { name, vhost, durable: isQuorum || chance(85), auto_delete: false, arguments: says };
}

function bindingOf({ pick, maybe, chance }: Dice, vhost: string): JsonObject {
  const toExchange = chance(15);
  const match = { 'x-match': pick(['all', 'any']), ...maybe(70, { h: pick([1, 2]) }), ...maybe(40, { g: 'v' }) };
  return {
    vhost,
    source: pick(['x1', 'x1', 'x2']),
    destination: toExchange ? pick(['x1', 'x2']) : pick(QUEUES),
    destination_type: toExchange ? 'exchange' : 'queue',
    routing_key: pick(PATTERNS),
    arguments: match,
  };
}

function policyOf(dice: Dice, priority: number, more: JsonObject): JsonObject {
  const { pick, maybe, below } = dice;
  const definition = { ...limitsOf(dice, ''), ...maybe(25, { 'delivery-limit': below(4) - 1 }), ...more };
  return {
    pattern: pick(['^q', '^q[12]$', '1', 'q3$']),
    'apply-to': pick(['all', 'queues', 'queues', 'classic_queues', 'quorum_queues']),
    priority,
    definition: Object.keys(definition).length > 0 ? definition : { 'max-length': 4 },
  };
}

function vhostOf(dice: Dice, vhost: string) {
  const { pick, maybe, some, chance } = dice;
  const type = pick(['classic', 'classic', 'quorum']);
  const exchange = (name: string, kind: string, says: JsonObject) => ({
    name,
    vhost,
    type: kind,
    durable: true,
    internal: name === 'x2' && chance(15),
    arguments: says,
  });
  const toDead = {
    vhost,
    source: 'dlx',
    destination: 'dead',
    destination_type: 'queue',
    routing_key: '',
    arguments: {},
  };
  return {
    vhosts: [{ name: vhost, metadata: { default_queue_type: type } }],
    queues: [
      ...QUEUES.map((name) => queueOf(dice, name, vhost, type)),
      { name: 'dead', vhost, durable: true, arguments: {} },
    ],
    exchanges: [
      exchange('x1', pick(TYPES), maybe(30, { 'alternate-exchange': pick(['x2', 'dlx']) })),
      exchange('x2', pick(TYPES), {}),
      exchange('dlx', 'fanout', {}),
    ],
    bindings: [toDead, bindingOf(dice, vhost), ...some(6, () => bindingOf(dice, vhost))],
    policies: some(2, (index) => ({ name: `p${index}`, vhost, ...policyOf(dice, index, deadLettersOf(dice, '')) })),
    parameters: some(1, () => ({ component: 'operator_policy', name: 'cap', vhost, value: policyOf(dice, 0, {}) })),
  };
}

function publishOf({ pick, maybe, chance, below, expires }: Dice, busiest: string): Publish {
  const exchange = chance(2) ? 'missing' : pick(['', '', '', 'x1', 'x1', 'x2']);
  const keys = exchange === '' ? [busiest, busiest, busiest, busiest, ...QUEUES, 'a'] : KEYS;
  const headers = {
    ...maybe(30, { h: pick([1, 2]) }),
    ...maybe(15, { g: 'v' }),
    ...maybe(8, { CC: [pick(keys)] }),
    ...maybe(8, { BCC: [pick(keys)] }),
  };
  return {
    kind: 'publish',
    exchange,
    key: pick(keys),
    persistent: chance(70),
    ...maybe(30, { mandatory: true }),
    ...maybe(50, { priority: below(10) }),
    ...maybe(expires ? 30 : 0, { expiration: pick([0, SHORT_TTL, LONG_TTL]) }),
    ...(Object.keys(headers).length > 0 && { headers }),
  };
}

/** A program has one subscription at a time: the order of deliveries from two queues is a race. */
function actionOf(dice: Dice, busiest: string, isSubscribed: boolean): Action {
  const { pick, maybe, chance, below } = dice;
  const queue = chance(3) ? 'missing' : pick([busiest, busiest, busiest, ...QUEUES, 'dead']);
  if (!isSubscribed && chance(45)) {
    return { kind: 'consume', queue, prefetch: below(4), ...maybe(6, { exclusive: true }) };
  }
  if (chance(isSubscribed ? 8 : 55)) return { kind: 'get', queue };
  if (chance(10)) return { kind: 'abort' };
  if (chance(3)) return { kind: 'ack', tag: 99 };
  if (chance(4)) return { kind: 'declare', queue, durable: chance(80), passive: chance(50) };
  const how = pick(['ack', 'nack', 'reject'] as const);
  return { kind: 'answer', how, nth: below(6), multiple: how !== 'reject' && chance(25), requeue: chance(60) };
}

function stepsOf(dice: Dice, publishers: readonly string[]): Step[] {
  const { pick, chance, below } = dice;
  const busiest = pick(QUEUES);
  const subscribed = new Set<string>();
  const last = pick(READERS);
  const count = 25 + below(30);
  const brokerEndsAt = chance(15) ? 10 + below(count - 10) : null;
  return Array.from({ length: count }, (_, index): Step => {
    // Which of two channels a dying broker closes first is a race, so only one still has deliveries.
    const leaving =
      brokerEndsAt === null ? undefined : READERS.filter((other) => other !== last)[brokerEndsAt - index - 1];
    if (leaving !== undefined) return [leaving, { kind: 'abort' }];
    if (index === brokerEndsAt) {
      subscribed.clear();
      return ['broker', { kind: pick(['crash', 'stop'] as const) }];
    }
    if (chance(index < 8 ? 80 : 35)) return [pick(publishers), publishOf(dice, busiest)];
    const program = pick(READERS);
    const action = actionOf(dice, busiest, subscribed.has(program));
    if (action.kind === 'consume') subscribed.add(program);
    if (action.kind === 'abort') subscribed.delete(program);
    return [program, action];
  });
}

export function generate(random: Random): Case {
  const dice = new Dice(random);
  const vhosts = dice.pick([['/'], ['/'], ['shop'], ['/', 'shop']]);
  const parts = vhosts.map((vhost) => vhostOf(dice, vhost));
  const lists = ['vhosts', 'queues', 'exchanges', 'bindings', 'policies', 'parameters'] as const;
  const [first, last] = [vhosts[0]!, vhosts.at(-1)!];
  const queues = vhosts.flatMap((vhost) => [...QUEUES, 'dead'].map((queue) => [queue, vhost] as const));
  // At the end every queue is read, by a program of its vhost.
  const ending = queues.map(([queue, vhost]): Step => [vhost === first ? 'p1' : 'p2', { kind: 'consume', queue }]);
  return {
    definitions: Object.fromEntries(lists.map((list) => [list, parts.flatMap((part): JsonObject[] => part[list])])),
    programs: [
      ['p1', first],
      ['p2', last],
      ['c1', first],
      ['c2', first],
      ['c3', last],
    ],
    queues,
    expires: dice.expires,
    steps: [
      ...stepsOf(dice, ['p1', 'p1', 'p2']),
      ...READERS.map((program): Step => [program, { kind: 'abort' }]),
      ...ending,
    ],
  };
}
