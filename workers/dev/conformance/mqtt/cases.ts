/** A case: clients around a broker, and what happens to them, one step after the other. */
import type { Random } from '../suite.ts';

/** Sessions and wills that end within a case do so after this long; a `wait` outlasts them. */
export const SHORT_SECONDS = 4;
export const WAIT_SECONDS = 7;

export type Client = {
  readonly name: string;
  readonly clientId: string;
  readonly version: '3.1.1' | '5';
  readonly clean: boolean;
  readonly expirySeconds: number;
  readonly receiveMaximum: number;
  /** What the client subscribes to from the start. */
  readonly filter: string | null;
  /** Of that subscription, and of results. */
  readonly qos: number;
  /** The client never finishes its first message, so it acknowledges nothing. */
  readonly stalls: boolean;
  readonly resultTopic: string;
  readonly will: { readonly qos: number; readonly retain: boolean; readonly delaySeconds: number } | null;
};

export type Broker = {
  readonly max_inflight_messages: number;
  readonly max_queued_messages: number;
  readonly queue_qos0_messages: boolean;
  readonly persistence: boolean;
  readonly autosaveSeconds: number;
};

/** `node` is a client or `broker`. After a power failure (`freeze`) a client's connection stays open and silent. */
export type Step = { readonly node: string } & (
  | { readonly kind: 'start' | 'stop' | 'kill' | 'freeze' | 'connect' | 'disconnect' | 'wait' }
  | {
      readonly kind: 'publish';
      readonly topic: string;
      readonly text: string;
      readonly qos: number;
      readonly retain: boolean;
    }
  | { readonly kind: 'subscribe'; readonly filter: string; readonly qos: number }
  | { readonly kind: 'unsubscribe'; readonly filter: string }
);

export type Case = { readonly broker: Broker; readonly clients: readonly Client[]; readonly steps: readonly Step[] };

/**
 * What the programs saw, as lines `STEP CLIENT WHAT`: `connected` or `resumed`, `closed`, `confirmed`, or
 * `got ORIGIN qQOS TOPIC NUMBER FLAGS`.
 */
export type Seen = readonly string[];

const TOPICS = ['a/x', 'a/x', 'a/y', 'a/y/z', 'a', 'b/x'];
const WORK_FILTERS = ['a/#', 'a/+', 'a/x', '$share/g/a/#', '$share/g/a/#', '$share/g/a/#', '$share/h/a/x'];
const FILTERS = [...WORK_FILTERS, '#', '#', '+/x', 'b/#', 'will/#', 'will/+', 'done/#'];

const oneOf = <Item>(random: Random, items: readonly Item[]): Item => items[random(items.length)]!;

function clientOf(random: Random, index: number): Client {
  const name = `c${index + 1}`;
  const version = oneOf(random, ['3.1.1', '5'] as const);
  const isFive = version === '5';
  const isWorker = index > 0 && random(6) === 0;
  const will = { qos: random(3), retain: random(3) === 0, delaySeconds: isFive && random(3) === 0 ? SHORT_SECONDS : 0 };
  return {
    name,
    clientId: index > 1 && random(12) === 0 ? `c${index}` : name,
    version,
    clean: random(3) === 0,
    expirySeconds: isFive ? oneOf(random, [0, SHORT_SECONDS, 3600, 3600]) : 0,
    receiveMaximum: isFive ? oneOf(random, [1, 3, 65_535]) : 65_535,
    filter: index === 0 ? null : oneOf(random, isWorker ? WORK_FILTERS : FILTERS),
    qos: oneOf(random, [0, 1, 1, 2]),
    stalls: index > 0 && !isWorker && random(5) === 0,
    resultTopic: isWorker ? 'done/%c' : '',
    will: random(3) === 0 ? will : null,
  };
}

function publications(random: Random, node: string): Step[] {
  const qos = oneOf(random, [0, 1, 1, 2]);
  return Array.from({ length: 1 + random(5) }, () => {
    const retain = random(5) === 0;
    return {
      kind: 'publish',
      node,
      topic: oneOf(random, TOPICS),
      text: retain && random(4) === 0 ? '' : 'x',
      qos,
      retain,
    };
  });
}

type Phase = 'down' | 'away' | 'connected';

/** Steps of a client that runs. */
function actionsOf(random: Random, { name: node, filter, stalls, resultTopic }: Client, phase: Phase): Step[] {
  const choice = random(10);
  if (choice < 2) return publications(random, node);
  if (choice < 5) return [{ kind: oneOf(random, stalls ? ['kill', 'freeze'] : ['kill', 'freeze', 'stop']), node }];
  if (phase === 'away') return [{ kind: 'connect', node }];
  if (choice < 8) return [{ kind: 'disconnect', node }];
  if (choice < 9 && filter !== null) return [{ kind: 'unsubscribe', node, filter }];
  return [{ kind: 'subscribe', node, filter: oneOf(random, resultTopic ? WORK_FILTERS : FILTERS), qos: random(3) }];
}

/** An autosave is only certain to have happened after a wait. */
function outageOf(random: Random, { autosaveSeconds }: Broker, running: readonly string[]): Step[] {
  const node = 'broker';
  const kind = oneOf(random, ['kill', 'stop'] as const);
  const wait = { kind: 'wait', node } as const;
  return [
    ...(kind === 'kill' && autosaveSeconds === 1 ? [wait] : []),
    { kind, node },
    ...(random(8) === 0 ? [wait] : []),
    { kind: 'start', node },
    ...running.filter(() => random(4) > 0).map((client) => ({ kind: 'connect', node: client }) as const),
  ];
}

function stepsOf(random: Random, broker: Broker, clients: readonly Client[]): Step[] {
  const steps: Step[] = [];
  const phases = new Map<string, Phase>(clients.map(({ name }) => [name, 'down']));
  const running = (): string[] => [...phases].flatMap(([name, phase]) => (phase === 'down' ? [] : [name]));
  const take = (more: readonly Step[]): void => {
    for (const step of more) {
      const { kind, node } = step;
      steps.push(step);
      if (node === 'broker') {
        if (kind === 'start') for (const name of running()) phases.set(name, 'away');
      } else if (kind === 'start' || kind === 'connect') phases.set(node, 'connected');
      else if (kind === 'disconnect') phases.set(node, 'away');
      else if (kind === 'kill' || kind === 'freeze' || kind === 'stop') phases.set(node, 'down');
    }
  };
  const revive = ({ name: node }: Client): Step[] => [
    { kind: phases.get(node) === 'down' ? 'start' : 'connect', node },
  ];
  take(clients.filter((_client, index) => index === 0 || random(5) > 0).flatMap(revive));
  for (let round = 8 + random(10); round > 0; round--) {
    const choice = random(24);
    const client = choice < 10 ? clients[0]! : oneOf(random, clients);
    const phase = phases.get(client.name)!;
    if (choice > 22) take([{ kind: 'wait', node: 'broker' }]);
    else if (choice > 20) take(outageOf(random, broker, running()));
    else if (phase === 'down' || (choice < 10 && phase === 'away')) take(revive(client));
    else take(choice < 10 ? publications(random, client.name) : actionsOf(random, client, phase));
  }
  take(clients.filter(({ name }) => phases.get(name) !== 'connected').flatMap(revive));
  return steps;
}

export function generate(random: Random): Case {
  const broker: Broker = {
    max_inflight_messages: oneOf(random, [0, 1, 2, 20, 20]),
    max_queued_messages: oneOf(random, [0, 2, 5, 1000, 1000]),
    queue_qos0_messages: random(4) === 0,
    persistence: random(3) > 0,
    autosaveSeconds: oneOf(random, [0, 1, 1800]),
  };
  const clients = Array.from({ length: 2 + random(4) }, (_item, index) => clientOf(random, index));
  return { broker, clients, steps: stepsOf(random, broker, clients) };
}
