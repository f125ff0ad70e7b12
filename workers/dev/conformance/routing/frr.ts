/** Runs a case on FRR: a network namespace for each node, and a veth pair for each link. Needs root. */
import { execFile, spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { areasOfNode, range, routeText, type Case, type Result, type Tables } from './cases.ts';
import { addressOf, daemons, portsOf, routerAt } from './daemons.ts';

export const PROGRAMS = '/usr/lib/frr';
const POLL_MS = 2_000;
const PATIENCE_MS = 300_000;

/** What a case has made, and has to remove. Namespaces are named by node. */
type Lab = { readonly folder: string; readonly namespaces: readonly string[]; readonly children: ChildProcess[] };

const openLabs = new Set<Lab>();

function close(lab: Lab): void {
  openLabs.delete(lab);
  for (const child of lab.children) child.kill('SIGKILL');
  const input = lab.namespaces.map((name) => `netns delete ${name}\n`).join('');
  spawnSync('ip', ['-force', '-batch', '-'], { input });
  rmSync(lab.folder, { recursive: true, force: true, maxRetries: 3 });
  // FRR makes a folder for each daemon's crash log.
  for (const { spawnargs, pid } of lab.children) {
    const name = spawnargs[4]!.slice(PROGRAMS.length + 1);
    rmSync(`/var/tmp/frr/${name}.${pid}`, { recursive: true, force: true });
  }
}

export function closeLabsAtExit(): void {
  process.once('exit', () => openLabs.forEach(close));
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));
}

async function ip(commands: readonly string[], namespace?: string): Promise<void> {
  const running = promisify(execFile)('ip', [...(namespace ? ['-n', namespace] : []), '-batch', '-']);
  running.child.stdin!.end(`${commands.join('\n')}\n`);
  await running;
}

async function wire(given: Case, { namespaces }: Lab): Promise<void> {
  await ip([
    ...namespaces.map((name) => `netns add ${name}`),
    ...given.links.map(
      ([a, b], at) => `link add link${at} netns ${namespaces[a]} type veth peer link${at} netns ${namespaces[b]}`,
    ),
  ]);
  const switchPorts = portsOf(given, given.routers).map(({ name }) => `link set ${name} master switch up`);
  await ip(['link add switch up type bridge mcast_snooping 0', ...switchPorts], namespaces[given.routers]);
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

async function startDaemon(lab: Lab, router: number, name: string, configuration: readonly string[]): Promise<void> {
  const folder = join(lab.folder, String(router));
  mkdirSync(folder, { recursive: true });
  // The daemons run as the user frr.
  for (const path of [lab.folder, folder]) chmodSync(path, path === folder ? 0o777 : 0o711);
  const file = join(folder, name);
  writeFileSync(`${file}.conf`, `${configuration.join('\n')}\n`);
  const flags = ['-P', '0', '-f', `${file}.conf`, '-i', `${file}.pid`, '-z', `${folder}/zserv`, '--vty_socket', folder];
  const command = ['netns', 'exec', lab.namespaces[router]!, `${PROGRAMS}/${name}`, ...flags];
  const child = spawn('ip', command, { stdio: 'ignore' });
  lab.children.push(child);
  while (!existsSync(`${file}.vty`)) {
    if (child.exitCode !== null || child.signalCode !== null) throw new Error(`FRR's ${name} did not start`);
    await sleep(200);
  }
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

export async function runOnFrr(given: Case, slot: number): Promise<Result> {
  const lab: Lab = {
    folder: mkdtempSync(join(tmpdir(), 'netsplit-frr-')),
    namespaces: range(given.routers + 1).map((node) => `netsplit-frr-${process.pid}-${slot}-${node}`),
    children: [],
  };
  openLabs.add(lab);
  try {
    await wire(given, lab);
    const daemon = daemons[given.protocol];
    for (const router of range(given.routers)) {
      await startDaemon(lab, router, 'zebra', []);
      await startDaemon(lab, router, daemon.name, daemon.configuration(given, router));
    }
    const before = await convergedTables(given, lab);
    for (const cut of given.cuts) await ip([`link set link${cut} down`], lab.namespaces[given.links[cut]![0]]);
    return { before, after: await convergedTables(given, lab) };
  } finally {
    close(lab);
  }
}
