/** Starts and stops a scenario's cluster on a bench. Each server and each client has a network namespace and a JVM. */
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { defaultDirection } from '../../../core/model/topology.ts';
import type { Config } from '../../../protocols/brokers/kafka/state.ts';
import { addressOf, ip, makeRouter, start } from '../lab.ts';
import { programAt, ROUTER, type Bench } from './bench.ts';
import type { ClientEvent } from './figures.ts';
import { SOURCES, type Java } from './java.ts';
import { bootstrapOf, configAt, jobOf, nodesOf, serverProperties, topicsOf, votersOf } from './properties.ts';

/** `durations` has, by the id of a server's restart or crash, the milliseconds that it took. */
export type PlayedCase = { readonly seen: ClientEvent[]; readonly durations: Record<string, number> };

export type KafkaCluster = PlayedCase &
  Bench & {
    readonly scenario: Scenario;
    readonly config: Config;
    /** In the order of the namespaces. */
    readonly nodes: string[];
    readonly folder: string;
    readonly running: Map<number, Java>;
    readonly slowLinks: ChildProcess[];
    isOver: boolean;
  };

export const clientsOf = ({ producers, consumers }: Config): string[] => [...producers, ...consumers];
export const isServer = ({ config }: KafkaCluster, place: number) =>
  place < config.brokers.length + config.controllers.length;

const timesOf = ({ interventions }: Scenario, kind: 'crash' | 'restart', node: string): number[] =>
  interventions.flatMap(({ at, do: action }) => (action.kind === kind && action.node === node ? at.time : []));

export const startsLate = (scenario: Scenario, node: string): boolean => timesOf(scenario, 'crash', node).includes(0);

const needsSpare = (scenario: Scenario, node: string): boolean =>
  timesOf(scenario, 'crash', node).some((time) => time > 0) && timesOf(scenario, 'restart', node).length > 0;

/** @returns the line that starts a server with the data of this name */
function configure({ folder }: KafkaCluster, name: string, properties: string): string {
  const file = join(folder, `${name}.properties`);
  writeFileSync(file, `${properties}log.dirs=${join(folder, name)}\n`);
  return `start ${file}`;
}

export function launch(cluster: KafkaCluster, place: number): readonly [Java, line: string] {
  const { config, running } = cluster;
  const program = programAt(cluster, place, isServer(cluster, place) ? 'Server' : 'Client');
  running.set(place, program);
  const voters = votersOf(config).map((voter) => nodesOf(config).indexOf(voter));
  if (!isServer(cluster, place)) return [program, 'start'];
  return [program, configure(cluster, `data-${place}`, serverProperties(config, place, voters))];
}

/** A spare runs a cluster of its own once, so that it will start quickly. */
async function warmUpSpare(cluster: KafkaCluster, place: number): Promise<void> {
  const spare = programAt(cluster, place, 'Server', 1);
  const alone = serverProperties(cluster.config, place, [place]).replaceAll(addressOf(place), '127.0.0.1');
  await spare.ask(configure(cluster, `spare-${place}`, alone), 'ready');
  await spare.stop();
}

async function startServers(cluster: KafkaCluster): Promise<void> {
  const { config, nodes } = cluster;
  const admin = programAt(cluster, ROUTER, 'Topics');
  const servers = [...config.brokers, ...config.controllers].map((_name, place) => launch(cluster, place));
  await Promise.all(servers.map(([server, line]) => server.ask(line, 'ready')));
  const active = Number((await admin.ask(bootstrapOf(config), 'controller ')).split(' ')[1]);
  // In the model the first voter wins the first election, so the real winner gets its name.
  const first = nodes.indexOf(votersOf(config)[0]!);
  [nodes[first], nodes[active]] = [nodes[active]!, nodes[first]!];
  const ids = config.brokers.map((broker) => nodes.indexOf(broker));
  await admin.ask(JSON.stringify(topicsOf(config, ids)), 'ready');
}

async function prepareClient(cluster: KafkaCluster, node: string, rank: number): Promise<void> {
  const client = programAt(cluster, cluster.nodes.indexOf(node), 'Client', rank);
  client.watch = (line) => {
    const [time = '', kind, ...words] = line.trim().split(' ');
    if (/^\d{13}$/.test(time)) cluster.seen.push({ at: Number(time), node, kind: kind as ClientEvent['kind'], words });
  };
  await client.ask(`prepare ${JSON.stringify(jobOf(configAt(cluster.scenario, node), node))}`, 'ready');
}

export async function startCluster(cluster: KafkaCluster): Promise<void> {
  const { scenario, config, nodes, folder } = cluster;
  mkdirSync(folder);
  await startServers(cluster);
  const clients = clientsOf(config).map((node) => prepareClient(cluster, node, 0));
  const spares = nodes.map(async (node, place) => {
    if (!needsSpare(scenario, node)) return;
    await (isServer(cluster, place) ? warmUpSpare(cluster, place) : prepareClient(cluster, node, 1));
  });
  await Promise.all([...clients, ...spares]);
  await slowDownLinks(cluster);
}

const STOP_MS = 6000;

export async function stopCluster(cluster: KafkaCluster): Promise<void> {
  const { lab, config, nodes, running, slowLinks, folder } = cluster;
  cluster.isOver = true;
  await ip(['rule flush', 'rule add priority 32766 table main'], lab.namespaces[ROUTER]);
  for (const link of slowLinks) link.kill();
  for (const { child } of running.values()) child.kill('SIGCONT');
  for (const group of [clientsOf(config), config.brokers, config.controllers]) {
    const programs = group.flatMap((node) => running.get(nodes.indexOf(node)) ?? []);
    await Promise.all(programs.map((program) => program.stop(STOP_MS)));
  }
  rmSync(folder, { recursive: true, maxRetries: 3 });
}

/** The lab's own delays are about this long, so shorter ones are not added. */
const NEGLIGIBLE = 5 * MILLISECOND;

async function slowDownLinks({ lab, scenario, nodes, slowLinks }: KafkaCluster): Promise<void> {
  const router = lab.namespaces.at(-1)!;
  const ways = scenario.topology.links
    .flatMap(({ ends, directions }) => [
      { ...directions[0], ends },
      { ...directions[1], ends: ends.toReversed() },
    ])
    .filter(({ latency, bandwidth }) => latency > NEGLIGIBLE || bandwidth < defaultDirection.bandwidth);
  for (const [at, { ends, latency, bandwidth }] of ways.entries()) {
    const [from, to] = ends.map((end) => nodes.indexOf(end)) as [number, number];
    const command = ['python3', resolve(SOURCES, 'slow-link.py'), `slow${at}`, `${latency / SECOND}`, `${bandwidth}`];
    const link = start(lab, ROUTER, command, ['ignore', 'pipe', 2]);
    slowLinks.push(link);
    await once(link.stdout!, 'data');
    await makeRouter(router);
    const rule = `rule add iif node${from} to ${addressOf(to)} table ${at + 1}`;
    await ip([`link set slow${at} up`, `route add default dev slow${at} table ${at + 1}`, rule], router);
  }
}
