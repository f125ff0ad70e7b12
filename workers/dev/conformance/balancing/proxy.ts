/** Plays a case through a real proxy, in real time. Each case has loopback addresses of its own. */
import { once } from 'node:events';
import { request as httpRequest, type IncomingMessage, type RequestOptions } from 'node:http';
import { createServer, type AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { END, type Answer, type CaseRequest, type Change, type Outcome, type ProxyCase } from './cases.ts';
import { startHost, type Host } from './host.ts';
import { inRealTime } from '../lab.ts';
import { Server, type Address, type Schedule } from './servers.ts';

export type Proxy = {
  /** The program and its arguments, up to the configuration file. */
  readonly command: readonly string[];
  /** When the case's time begins, by `performance.now`: the proxy's own clocks must agree with those of Netsplit. */
  startTime(given: ProxyCase, output: Host['output']): Promise<number>;
  /** How a request shows its key. */
  optionsFor(key: string): RequestOptions;
  /** What a line of the proxy's output says of a server's health. */
  changeIn?(line: string): Omit<Change, 'at'> | null;
};

/** A case is played again if the machine has delayed any of its actions by more than this (ms). */
const DELAY_MAX = 20;
const PLAYS_MAX = 10;

class Clock {
  delay = 0;
  start = 0;

  readonly schedule: Schedule = (time, action) => {
    setTimeout(
      () => {
        this.notice(time);
        action();
      },
      Math.max(0, time - performance.now()),
    );
  };

  /** Something that was due at `time` has happened now. */
  notice(time: number): void {
    this.delay = Math.max(this.delay, performance.now() - time);
  }

  get now(): number {
    return Math.round(performance.now() - this.start);
  }

  until(time: number): Promise<void> {
    return new Promise((resolve) => this.schedule(this.start + time, resolve));
  }
}

async function ask(proxy: Proxy, front: Address, { at, key, write }: CaseRequest, clock: Clock): Promise<Answer> {
  await clock.until(at);
  const options = { ...front, method: write ? 'POST' : 'GET', path: `/?key=${key}`, agent: false };
  const [response] = await once(httpRequest({ ...options, ...proxy.optionsFor(key) }).end(), 'response');
  const { statusCode = 0, headers } = (response as IncomingMessage).resume();
  const tried = [...String(headers['x-tried']).matchAll(/\.(\d+):/g)].map(([, host]) => Number(host) - 1);
  return { status: statusCode, server: Number(headers['x-server'] ?? -1), at: clock.now, tried };
}

async function play(proxy: Proxy, given: ProxyCase, front: Address, servers: readonly Server[], clock: Clock) {
  const faults = given.faults.map(async ({ at, server, kind }) => {
    await clock.until(at);
    await servers[server]!.suffer(kind);
    clock.notice(clock.start + at);
  });
  const answers = await Promise.all(
    given.requests.map((request) => ask(proxy, front, request, clock).catch(unlessRefused)),
  );
  await Promise.all([...faults, clock.until(Math.max(END, clock.now))]);
  return answers;
}

/** Null if the proxy has not listened in time. */
function unlessRefused(error: NodeJS.ErrnoException): null {
  if (error.code !== 'ECONNREFUSED') throw error;
  return null;
}

const hosts = new Map<number, Host>();

/**
 * All addresses of a case have one port. A listener holds it, so that no other program answers for a dead server.
 * @returns null if the machine has delayed the case
 */
async function playOnce(proxy: Proxy, given: ProxyCase, slot: number): Promise<Outcome | null> {
  const [host, clock] = [hosts.get(slot)!, new Clock()];
  const holder = createServer().listen({ host: `127.77.${slot}.254`, port: 0 });
  await once(holder, 'listening');
  const { port } = holder.address() as AddressInfo;
  const addressAt = (number: number): Address => ({ host: `127.77.${slot}.${number}`, port });
  const front = addressAt(100);
  const config = given.config
    .replace('FRONT', `${front.host}:${port}`)
    .replaceAll(/SERVER(\d)/g, (_, index) => `${addressAt(Number(index) + 1).host}:${port}`);
  const common = { slowWork: given.slowWork, schedule: clock.schedule, host };
  const servers = given.works.map(
    (work, index) => new Server({ ...common, index, work, address: addressAt(index + 1) }),
  );
  await Promise.all(servers.map((server) => server.listen()));
  const changes: Change[] = [];
  host.output.removeAllListeners('line').on('line', (line) => {
    const change = proxy.changeIn?.(line);
    if (change) changes.push({ ...change, at: clock.now });
    else if (/\[emerg\]|\[ALERT\].*config|Error/.test(line)) process.stderr.write(`${line}\n`);
  });
  [clock.start] = await Promise.all([proxy.startTime(given, host.output), host.tell('start', proxy.command, config)]);
  const answers = await play(proxy, given, front, servers, clock);
  await host.tell('stop');
  for (const server of servers) server.stop();
  holder.close();
  const isOnTime = clock.delay <= (given.comparison === 'exact' ? DELAY_MAX : 3 * DELAY_MAX);
  return isOnTime && answers.every((answer) => answer !== null) ? { answers, changes } : null;
}

const STAGGER = 430;

export async function runProxy(proxy: Proxy, given: ProxyCase, slot: number): Promise<Outcome> {
  return inRealTime(() => playUntilOnTime(proxy, given, slot));
}

async function playUntilOnTime(proxy: Proxy, given: ProxyCase, slot: number): Promise<Outcome> {
  if (!hosts.has(slot)) hosts.set(slot, startHost());
  // Cases that begin together would delay each other.
  await sleep((slot * STAGGER) % 3000);
  for (let plays = 1; plays <= PLAYS_MAX; plays++) {
    const outcome = await playOnce(proxy, given, slot);
    if (outcome) return outcome;
  }
  throw new Error(`The machine is too busy: it has delayed a case ${PLAYS_MAX} times`);
}
