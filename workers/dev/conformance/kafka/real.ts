/** Plays a scenario's interventions on a real Kafka cluster. */
import { once } from 'node:events';
import { readdirSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Intervention } from '../../../core/model/intervention.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { addressOf, ip, setCuts, type Lab } from '../lab.ts';
import { onBench, ROUTER } from './bench.ts';
import { clientsOf, isServer, launch, startCluster, startsLate, stopCluster } from './cluster.ts';
import type { KafkaCluster, PlayedCase } from './cluster.ts';
import type { Java } from './java.ts';
import { configAt, nodesOf } from './properties.ts';

function setLinks(
  { lab, scenario, nodes }: KafkaCluster,
  verb: 'add' | 'delete',
  ids: readonly string[],
): Promise<void> {
  const links = scenario.topology.links.filter(({ id }) => ids.includes(id));
  const pairs = links.map(({ ends }) => [nodes.indexOf(ends[0]), nodes.indexOf(ends[1])] as const);
  return setCuts(lab, verb, [...pairs, ...pairs.map(([from, to]) => [to, from] as const)]);
}

/** The node falls silent, and loses its partitions' records, none of which Kafka has flushed. */
async function cutPower({ lab, folder: all }: KafkaCluster, place: number, server: Java): Promise<void> {
  await ip([`link set node${place} down`, `route add blackhole ${addressOf(place)}`], lab.namespaces.at(-1));
  server.kill();
  await once(server.child, 'exit');
  const folder = join(all, `data-${place}`);
  for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    if (file.endsWith('.log') && !file.startsWith('__cluster_metadata')) truncateSync(join(folder, file));
  }
}

function startNode(cluster: KafkaCluster, place: number): Java {
  const [program, line] = launch(cluster, place);
  program.tell(line);
  return program;
}

async function restart(cluster: KafkaCluster, place: number, id: string): Promise<void> {
  const { lab, running, durations, scenario } = cluster;
  const asked = Date.now();
  if (isServer(cluster, place)) {
    durations[id] = scenario.horizon / MILLISECOND;
    await ip([`link set node${place} up`, `route flush exact ${addressOf(place)}`], lab.namespaces[ROUTER]);
  }
  await running.get(place)?.stop();
  if (cluster.isOver) return;
  const program = startNode(cluster, place);
  if (!isServer(cluster, place)) return;
  // The wait for the controller's consent is what the model must find by itself.
  let waited = 0;
  program.watch = (line) => {
    if (line.includes('is now STARTING')) waited -= Date.now();
    if (line.includes('Successfully registered broker')) waited += Date.now();
    if (line === 'ready' && !cluster.isOver) durations[id] = Date.now() - asked - waited;
  };
}

/** Linux frees a killed program's memory before it closes its sockets, which take records until then. */
async function kill(cluster: KafkaCluster, place: number, id: string, program: Java): Promise<void> {
  const asked = Date.now();
  program.kill();
  await once(program.child, 'exit');
  if (isServer(cluster, place)) cluster.durations[id] = Date.now() - asked;
}

async function actOnNode(cluster: KafkaCluster, id: string, action: Intervention, place: number): Promise<unknown> {
  if (action.kind === 'restart') return restart(cluster, place, id);
  const program = cluster.running.get(place);
  if (!program) return undefined;
  const { child } = program;
  switch (action.kind) {
    case 'crash':
      cluster.seen.push({ at: Date.now(), node: action.node, kind: 'own', words: [] });
      return action.disk === 'synced' ? cutPower(cluster, place, program) : kill(cluster, place, id, program);
    case 'stop':
      return program.tell('stop');
    case 'pause':
      if (action.for) setTimeout(() => child.kill('SIGCONT'), action.for / MILLISECOND);
      return child.kill('SIGSTOP');
    case 'resume':
      return child.kill('SIGCONT');
    case 'request':
      return program.tell(`seek ${(action.request as { offset: number }).offset}`);
    default:
      throw new Error(`The lab cannot ${action.kind}`);
  }
}

function act(cluster: KafkaCluster, id: string, action: Intervention): Promise<unknown> {
  switch (action.kind) {
    case 'cut':
      return setLinks(cluster, 'add', [action.link]);
    case 'restore':
      return setLinks(cluster, 'delete', [action.link]);
    case 'partition': {
      const links = action.cuts.map(({ link }) => link);
      return setLinks(cluster, 'add', links);
    }
    case 'heal':
      return setLinks(cluster, 'delete', action.links);
    default:
      if (!('node' in action) || typeof action.node !== 'string') throw new Error(`The lab cannot ${action.kind}`);
      return actOnNode(cluster, id, action, cluster.nodes.indexOf(action.node));
  }
}

async function play(cluster: KafkaCluster): Promise<PlayedCase> {
  const { scenario, config, nodes, seen, durations } = cluster;
  const begun = Date.now();
  for (const node of clientsOf(config)) if (!startsLate(scenario, node)) startNode(cluster, nodes.indexOf(node));
  const actions = scenario.interventions.map(async ({ id, at, do: action }) => {
    await sleep(at.time / MILLISECOND);
    await act(cluster, id, action);
  });
  // An action may still wait at the end, such as the restart of a broker that cannot stop.
  const end = sleep(scenario.horizon / MILLISECOND);
  await Promise.race([end, Promise.all([end, ...actions])]);
  return { seen: seen.map((each) => ({ ...each, at: each.at - begun })).sort((a, b) => a.at - b.at), durations };
}

/** @param around runs the play, once the cluster is ready */
export function playOnKafka<Result>(
  scenario: Scenario,
  version: string,
  around: (play: () => Promise<PlayedCase>, lab: Lab) => Promise<Result>,
): Promise<Result> {
  const config = configAt(scenario);
  const nodes = nodesOf(config);
  return onBench(version, async (bench) => {
    const folder = join(bench.lab.folder, 'cluster');
    const blank = { running: new Map(), slowLinks: [], seen: [], durations: {}, isOver: false };
    const cluster: KafkaCluster = { ...bench, ...blank, scenario, config, nodes, folder };
    await startCluster(cluster);
    const result = await around(() => play(cluster), bench.lab);
    await stopCluster(cluster);
    return result;
  });
}
