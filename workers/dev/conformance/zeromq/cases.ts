/** A case: programs with sockets, and what happens to them when. */
import type { Random } from '../suite.ts';

export type Options = {
  readonly pattern: 'PUB/SUB' | 'PUSH/PULL' | 'REQ/REP' | 'DEALER/ROUTER';
  readonly binds: 'producers' | 'consumers' | 'ends';
  readonly messageBytes: number;
  readonly SNDHWM: number;
  readonly RCVHWM: number;
  readonly SNDBUF: number;
  readonly LINGER: number;
  readonly IMMEDIATE: boolean;
  readonly ROUTER_MANDATORY: boolean;
  readonly REQ_RELAXED: boolean;
  readonly REQ_CORRELATE: boolean;
};

export type Program = {
  readonly name: string;
  readonly role: 'producer' | 'worker' | 'consumer';
  readonly handlingMs: number;
  readonly prefix: string;
  /** The programs that it reads from, and those that it sends to. */
  readonly upstream: readonly string[];
  readonly downstream: readonly string[];
};

/**
 * A program that starts meets its peers one by one, in the order of `meets`, since the order of connections decides whose
 * turn it is.
 */
type Action = { readonly node: string } & (
  | { readonly kind: 'start'; readonly meets: readonly string[] }
  | { readonly kind: 'kill' | 'stop' }
  | { readonly kind: 'send'; readonly key: string }
  | { readonly kind: 'subscribe' | 'unsubscribe'; readonly prefix: string }
);
export type ZeromqStep = Action & { readonly atMs: number };

export type Case = {
  readonly options: Options;
  readonly programs: readonly Program[];
  readonly steps: readonly ZeromqStep[];
};

/**
 * What the programs saw, as lines `STEP PROGRAM WHAT`: `sent NUMBER`, `handled ORIGIN NUMBER`, `answered NUMBER`, an
 * error, or `exited`.
 */
export type Seen = readonly string[];

/** Messages of this size fill the buffers of TCP, so that high-water marks matter between connected peers. */
export const LARGE = 1_000_000;
export const BUFFER_BYTES = 65_536;

const STEP_MS = 100;
/** Long enough for the programs to finish what they have. */
export const PAUSE_MS = 14_000;
/** Long enough for all connections to be made. */
const START_MS = 9_000;
const KEYS = ['a', 'ab', 'b'];

const oneOf = <Item>(random: Random, items: readonly Item[]): Item => items[random(items.length)]!;

function optionsOf(random: Random): Options {
  const pattern = oneOf(random, ['PUB/SUB', 'PUSH/PULL', 'REQ/REP', 'DEALER/ROUTER'] as const);
  const isLarge = pattern.startsWith('PU') && random(4) === 0;
  const REQ_RELAXED = pattern === 'REQ/REP' && random(3) > 0;
  return {
    pattern,
    binds: oneOf(random, ['producers', 'consumers'] as const),
    messageBytes: isLarge ? LARGE : 50,
    SNDHWM: oneOf(random, isLarge ? [1, 2, 3] : [0, 1, 2, 5, 1000]),
    RCVHWM: oneOf(random, isLarge ? [1, 2, 3] : [0, 100, 1000]),
    SNDBUF: isLarge ? BUFFER_BYTES : -1,
    LINGER: oneOf(random, [-1, 0]),
    IMMEDIATE: random(3) === 0,
    ROUTER_MANDATORY: pattern === 'DEALER/ROUTER' && random(2) === 0,
    REQ_RELAXED,
    REQ_CORRELATE: REQ_RELAXED && random(2) === 0,
  };
}

/** Handling times have no common divisor with each other or with the steps, so that nothing happens at the same time. */
function programsOf(random: Random, hasWorkers: boolean, isLarge: boolean): Program[] {
  const names = (letter: string, count: number) => Array.from({ length: count }, (_item, at) => `${letter}${at + 1}`);
  const producers = names('p', 1 + random(2));
  const workers = names('w', hasWorkers ? 1 + random(2) : 0);
  const consumers = names('c', 1 + random(hasWorkers ? 2 : 3));
  const slow = isLarge ? [719.03, 613.17, 557.41, 431.29] : [157.03, 229.17, 131.41, 277.29];
  const fast = [7.11, 13.37, 23.53, 31.71];
  const program = (name: string, role: Program['role'], upstream: string[], downstream: string[]): Program => ({
    name,
    role,
    handlingMs: role === 'producer' ? 0 : (random(3) === 0 ? fast : slow).pop()!,
    prefix: oneOf(random, ['', '', ...KEYS]),
    upstream,
    downstream,
  });
  return [
    ...producers.map((name) => program(name, 'producer', [], hasWorkers ? workers : consumers)),
    ...workers.map((name) => program(name, 'worker', producers, consumers)),
    ...consumers.map((name) => program(name, 'consumer', hasWorkers ? workers : producers, [])),
  ];
}

function stepsOf(random: Random, { pattern }: Options, programs: readonly Program[]): ZeromqStep[] {
  const steps: ZeromqStep[] = [];
  const phases = new Map<string, 'up' | 'stopped'>();
  let atMs = 0;
  const take = (action: Action, before = 0, after = STEP_MS): void => {
    steps.push({ ...action, atMs: (atMs += before) });
    atMs += after;
  };
  const start = ({ name: node, upstream, downstream }: Program): void => {
    // A program that lingers may still run.
    if (phases.has(node)) take({ kind: 'kill', node });
    const meets = [...upstream, ...downstream].filter((peer) => phases.has(peer));
    take({ kind: 'start', node, meets: random(2) === 0 ? meets : meets.toReversed() }, PAUSE_MS, START_MS);
    phases.set(node, 'up');
  };
  const isDown = ({ name }: Program): boolean => phases.get(name) !== 'up';
  const producers = programs.filter(({ role }) => role === 'producer');
  for (const program of random(2) === 0 ? programs : programs.toReversed()) if (random(5) > 0) start(program);
  for (let round = 5 + random(6); round > 0; round--) {
    const choice = random(10);
    const program = oneOf(random, choice < 6 ? producers : programs);
    const node = program.name;
    if (isDown(program)) start(program);
    if (choice < 6) {
      for (let left = 1 + random(8); left > 0; left--) take({ kind: 'send', node, key: oneOf(random, KEYS) });
    } else if (choice === 6 && pattern === 'PUB/SUB' && program.role !== 'producer') {
      take(
        { kind: oneOf(random, ['subscribe', 'unsubscribe'] as const), node, prefix: oneOf(random, ['', ...KEYS]) },
        PAUSE_MS,
      );
    } else if (random(2) === 0) {
      take({ kind: 'kill', node });
      phases.delete(node);
    } else {
      take({ kind: 'stop', node });
      phases.set(node, 'stopped');
    }
  }
  for (const program of programs.filter(({ name }) => !phases.has(name))) start(program);
  return steps;
}

export function generate(random: Random): Case {
  const plain = optionsOf(random);
  const hasWorkers = plain.pattern.startsWith('PU') && random(3) === 0;
  const options: Options = hasWorkers && random(2) === 0 ? { ...plain, binds: 'ends' } : plain;
  const programs = programsOf(random, hasWorkers, options.messageBytes === LARGE);
  return { options, programs, steps: stepsOf(random, options, programs) };
}
