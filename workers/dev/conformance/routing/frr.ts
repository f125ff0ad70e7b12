/** Runs a case on FRR: a network namespace for each node, and a veth pair for each link. Needs root. */
import { execFileSync, type ChildProcess } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { closeLabsAtExit, inLab, ip, start, type Lab } from '../lab.ts';
import { installDebianPackage } from '../programs.ts';
import { areasOfNode, range, routeText, type Case, type Result, type Tables } from './cases.ts';
import { addressOf, daemons, portsOf, routerAt } from './daemons.ts';

const PROGRAMS = '/usr/lib/frr';
const POLL_MS = 2_000;
const PATIENCE_MS = 300_000;

async function wire(given: Case, { namespaces }: Lab): Promise<void> {
  await ip(
    given.links.map(
      ([a, b], at) => `link add link${at} netns ${namespaces[a]} type veth peer link${at} netns ${namespaces[b]}`,
    ),
  );
  const switchPorts = portsOf(given, given.routers).map(({ name }) => `link set ${name} master switch up`);
  await ip(['link add switch up type bridge mcast_snooping 0', ...switchPorts], namespaces[given.routers]);
  await giveAddresses(given, namespaces);
}

export async function giveAddresses(given: Case, namespaces: Lab['namespaces']): Promise<void> {
  for (const router of range(given.routers)) {
    // As in Netsplit, a border router has its address in each of its areas.
    const stubs = areasOfNode(given, router).flatMap((area) => [
      `link add stub${area} up type veth peer end${area}`,
      `link set end${area} up`,
      `address add ${addressOf(router)}/32 dev stub${area}`,
    ]);
    const ports = portsOf(given, router).flatMap(({ name, address }) => [
      `address add ${address}/24 dev ${name}`,
      `link set ${name} up`,
    ]);
    await ip(['link set lo up', ...stubs, ...ports], namespaces[router]);
  }
}

export async function startDaemon(
  lab: Lab,
  router: number,
  name: string,
  configuration: readonly string[],
): Promise<ChildProcess> {
  const folder = join(lab.folder, String(router));
  mkdirSync(folder, { recursive: true });
  // The daemons run as the user frr.
  for (const path of [lab.folder, folder]) chmodSync(path, path === folder ? 0o777 : 0o711);
  const file = join(folder, name);
  writeFileSync(`${file}.conf`, `${configuration.join('\n')}\n`);
  const flags = ['-P', '0', '-f', `${file}.conf`, '-i', `${file}.pid`, '-z', `${folder}/zserv`, '--vty_socket', folder];
  const child = start(lab, router, [`${PROGRAMS}/${name}`, ...flags], 'ignore');
  // FRR makes a folder for each daemon's crash log.
  lab.leftovers.push(`/var/tmp/frr/${name}.${child.pid}`);
  while (!existsSync(`${file}.vty`)) {
    if (child.exitCode !== null || child.signalCode !== null) throw new Error(`FRR's ${name} did not start`);
    await sleep(200);
  }
  return child;
}

/** Asks as vtysh does, which is too slow to start for polling: a reply ends with three zeros and a status byte. */
async function ask(socketPath: string, command: string): Promise<string> {
  const socket = connect(socketPath).setEncoding('latin1');
  socket.write(`${command}\0`);
  let reply = '';
  for await (const chunk of socket) {
    reply += chunk;
    if (reply.slice(-4, -1) === '\0\0\0') return reply.slice(0, -4);
  }
  throw new Error(`${socketPath} closed before it answered "${command}"`);
}

async function readTables(given: Case, { folder }: Lab): Promise<Tables> {
  const daemon = daemons[given.protocol];
  const tables: Record<string, string> = {};
  for (const from of range(given.routers)) {
    const routes = daemon.parseRoutes(await ask(join(folder, String(from), `${daemon.name}.vty`), daemon.showRoutes));
    for (const to of range(given.routers)) {
      const found = routes.filter(({ prefix }) => prefix === `${addressOf(to)}/32`);
      if (to === from || found.length === 0) continue;
      tables[`${from}>${to}`] = routeText(found[0]!.cost, found.flatMap(({ gateways }) => gateways).map(routerAt));
    }
  }
  return tables;
}

async function convergedTables(given: Case, lab: Lab): Promise<Tables> {
  const stillPolls = (daemons[given.protocol].stillSeconds * 1000) / POLL_MS;
  let [last, still] = ['', 0];
  for (let waited = 0; waited < PATIENCE_MS; waited += POLL_MS) {
    await sleep(POLL_MS);
    const tables = await readTables(given, lab);
    still = JSON.stringify(tables) === last ? still + 1 : 0;
    last = JSON.stringify(tables);
    if (still >= stillPolls) return tables;
  }
  throw new Error(`FRR did not converge on ${JSON.stringify(given)}`);
}

export function runOnFrr(given: Case, slot: number): Promise<Result> {
  return inLab(`frr-${slot}`, given.routers + 1, async (lab) => {
    await wire(given, lab);
    const daemon = daemons[given.protocol];
    for (const router of range(given.routers)) {
      await startDaemon(lab, router, 'zebra', []);
      await startDaemon(lab, router, daemon.name, daemon.configuration(given, router));
    }
    const before = await convergedTables(given, lab);
    for (const cut of given.cuts) await ip([`link set link${cut} down`], lab.namespaces[given.links[cut]![0]]);
    return { before, after: await convergedTables(given, lab) };
  });
}

/** @returns FRR's name and version */
export function installFrr(): Promise<string> {
  installDebianPackage('iproute2', '/bin/ip');
  installDebianPackage('frr', `${PROGRAMS}/zebra`);
  closeLabsAtExit();
  const version = /version (\S+)/.exec(execFileSync(`${PROGRAMS}/zebra`, ['--version'], { encoding: 'utf8' }))![1];
  return Promise.resolve(`FRR ${version}`);
}
