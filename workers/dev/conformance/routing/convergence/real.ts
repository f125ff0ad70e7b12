/** Runs a case on FRR. Each link is a bridge in one more namespace, so that it can fail with or without the carrier. */
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { inLab, inTurn, ip, makeRouter, start, type Lab } from '../../lab.ts';
import { range } from '../cases.ts';
import { addressOf, bgpRouterLine, daemons, portsOf } from '../daemons.ts';
import { giveAddresses, startDaemon } from '../frr.ts';
import { BLIP_MS, PERIOD, PING_MS, WARM_UP, WATCHED, type Case, type Result } from './cases.ts';

/** Traffic that has flowed for so long is taken to flow on: longer than a timer that may hold an update back. */
const STEADY_MS = 45_000;
const INITIAL_TTL = 64;

/** Netsplit's defaults. These lines override the quick timers with which converged routes are compared. */
function timersOf({ network, hasOtherTimers }: Case, router: number): string[] {
  const ports = portsOf(network, router);
  if (network.protocol === 'rip') return ['router rip', 'timers basic 30 180 120', 'no allow-ecmp'];
  if (network.protocol === 'bgp') {
    const intervals = ports.map(({ peerAddress }) => `neighbor ${peerAddress} advertisement-interval 30`);
    const timers = ports.map(({ peerAddress }) => `neighbor ${peerAddress} timers 30 90`);
    return [bgpRouterLine(router), ...timers, ...intervals, 'address-family ipv4 unicast', 'maximum-paths 1'];
  }
  const hello = hasOtherTimers && router === 2 ? 5 : 10;
  return [
    ...ports.flatMap(({ name }) => [
      `interface ${name}`,
      `ip ospf hello-interval ${hello}`,
      `ip ospf dead-interval ${4 * hello}`,
    ]),
    'router ospf',
    'timers throttle spf 50 200 5000',
  ];
}

const portName = (link: number, router: number): string => `port${link}-${router}`;

async function wire({ network }: Case, { namespaces }: Lab): Promise<void> {
  const hub = namespaces.at(-1)!;
  const ends = network.links.flatMap(([a, b], link) => [[link, a] as const, [link, b] as const]);
  await ip(
    ends.map(
      ([link, router]) =>
        `link add link${link} netns ${namespaces[router]} type veth peer ${portName(link, router)} netns ${hub}`,
    ),
  );
  const bridges = network.links.map((_link, link) => `link add wire${link} up type bridge mcast_snooping 0`);
  await ip(
    [...bridges, ...ends.map(([link, router]) => `link set ${portName(link, router)} master wire${link} up`)],
    hub,
  );
  await giveAddresses(network, namespaces);
  for (const namespace of namespaces.slice(0, -1)) await makeRouter(namespace);
}

/** @returns each router's routing daemon */
async function startRouters(given: Case, lab: Lab): Promise<ChildProcess[]> {
  const { network } = given;
  const daemon = daemons[network.protocol];
  await wire(given, lab);
  const started: ChildProcess[] = [];
  for (const router of range(network.routers)) {
    await startDaemon(lab, router, 'zebra', []);
    started.push(
      await startDaemon(lab, router, daemon.name, [
        ...daemon.configuration(network, router),
        ...timersOf(given, router),
      ]),
    );
  }
  return started;
}

async function strike(
  { network, fault, link, isDetected }: Case,
  lab: Lab,
  daemon: ChildProcess | undefined,
): Promise<void> {
  const set = (links: readonly number[], state: string): string[] =>
    links.flatMap((each) =>
      network.links[each]!.slice(0, 2).map((router) => `link set ${portName(each, router)} ${state}`),
    );
  const inHub = (commands: readonly string[]): Promise<void> => ip(commands, lab.namespaces.at(-1));
  const failed = isDetected ? 'down' : 'nomaster';
  if (fault === 'cut') return inHub(set([link], failed));
  if (fault === 'blip') {
    await inHub([...set([0], 'nomaster'), ...set([link], failed)]);
    await sleep(BLIP_MS);
    return inHub(set([0], 'master wire0'));
  }
  if (fault === 'stop' && daemon!.kill('SIGTERM')) await once(daemon!, 'exit');
  await inHub(
    set(
      range(network.links.length).filter((each) => network.links[each]!.slice(0, 2).includes(2)),
      failed,
    ),
  );
  daemon!.kill('SIGKILL');
}

/** Counts the time between answers whose numbers show a loss, by ping's own clock. */
function ping(lab: Lab) {
  const seen = { number: 0, at: 0, hops: 0, lostMs: 0, steadySince: 0 };
  const command = ['ping', '-nD', '-i', `${PING_MS / 1000}`, '-I', addressOf(0), addressOf(1)];
  const child = start(lab, 0, command, ['ignore', 'pipe', 'ignore']);
  createInterface({ input: child.stdout! }).on('line', (line) => {
    const [, seconds, number, ttl] = (/^\[(.+)\] \d+ bytes .*icmp_seq=(\d+) ttl=(\d+)/.exec(line) ?? []).map(Number);
    if (!seconds || !number || !ttl) return;
    const at = 1000 * seconds;
    if (seen.number > 0 && number > seen.number + 1) {
      Object.assign(seen, { lostMs: seen.lostMs + at - seen.at - PING_MS, steadySince: at });
    }
    Object.assign(seen, { number, at, hops: INITIAL_TTL + 1 - ttl });
  });
  return seen;
}

async function observe(given: Case, lab: Lab): Promise<Result> {
  const routers = await inTurn(() => startRouters(given, lab));
  await sleep(1000 * (WARM_UP[given.network.protocol] + PERIOD * Math.random()));
  const seen = ping(lab);
  await sleep(5000);
  const hopsBefore = seen.hops;
  await strike(given, lab, routers[2]);
  const struckAt = Date.now();
  const isSteady = (): boolean => seen.at - Math.max(seen.steadySince, struckAt) > STEADY_MS;
  while (!isSteady() && Date.now() < struckAt + 1000 * WATCHED) await sleep(1000);
  const isLost = Date.now() - seen.at > STEADY_MS;
  return [
    {
      lostMs: Math.round(seen.lostMs + (isLost ? Date.now() - seen.at : 0)),
      hopsBefore,
      hopsAfter: isLost ? 0 : seen.hops,
    },
  ];
}

export function runOnFrr(given: Case, slot: number): Promise<Result> {
  return inLab(`frr-${slot}`, given.network.routers + 1, (lab) => observe(given, lab));
}
