/** Network namespaces, the programs in them and their files, for one case. Needs root. */
import { execFile, execFileSync, spawn, spawnSync, type ChildProcess, type StdioOptions } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

/** What a case has made, and has to remove. `leftovers` are paths outside its folder. */
export type Lab = {
  readonly folder: string;
  readonly namespaces: readonly string[];
  readonly children: ChildProcess[];
  readonly leftovers: string[];
  /** The namespaces with programs that outlive the children that have started them. */
  readonly detached: string[];
};

const openLabs = new Set<Lab>();

/** Signals every process in one of a lab's namespaces, also those that have left their parents. */
export function signalAll(namespace: string, signal: NodeJS.Signals): void {
  const ids = spawnSync('ip', ['netns', 'pids', namespace], { encoding: 'utf8' }).stdout.match(/\d+/g) ?? [];
  for (const id of ids) {
    try {
      process.kill(Number(id), signal);
    } catch {
      // The process has ended since it was listed.
    }
  }
}

export function closeLab(lab: Lab): void {
  openLabs.delete(lab);
  for (const child of lab.children) child.kill('SIGKILL');
  for (const namespace of lab.detached) signalAll(namespace, 'SIGKILL');
  const input = lab.namespaces.map((name) => `netns delete ${name}\n`).join('');
  spawnSync('ip', ['-force', '-batch', '-'], { input });
  for (const path of [lab.folder, ...lab.leftovers]) rmSync(path, { recursive: true, force: true, maxRetries: 3 });
}

export function closeLabsAtExit(): void {
  process.once('exit', () => openLabs.forEach(closeLab));
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));
}

export async function ip(commands: readonly string[], namespace?: string): Promise<void> {
  const running = promisify(execFile)('ip', [...(namespace ? ['-n', namespace] : []), '-batch', '-']);
  running.child.stdin!.end(`${commands.join('\n')}\n`);
  await running;
}

/** Makes a namespace forward packets, also those that return on another path. */
export async function makeRouter(namespace: string): Promise<void> {
  const script = 'cd /proc/sys/net/ipv4; echo 1 > ip_forward; for way in conf/*; do echo 0 > $way/rp_filter; done';
  await promisify(execFile)('ip', ['netns', 'exec', namespace, 'sh', '-c', script]);
}

export const addressOf = (node: number): string => `10.9.${node}.2`;

/** Makes the last namespace a router between all others, each of which gets its `addressOf`. */
export async function joinByRouter({ namespaces }: Lab): Promise<void> {
  const [nodes, hub] = [namespaces.slice(0, -1), namespaces.at(-1)!];
  await ip(nodes.map((name, at) => `link add hub netns ${name} type veth peer node${at} netns ${hub}`));
  await ip(
    nodes.flatMap((_name, at) => [`address add 10.9.${at}.1/24 dev node${at}`, `link set node${at} up`]),
    hub,
  );
  await makeRouter(hub);
  for (const [at, name] of nodes.entries()) {
    const commands = ['link set lo up', `address add ${addressOf(at)}/24 dev hub`, 'link set hub up'];
    await ip([...commands, `route add default via 10.9.${at}.1`], name);
  }
}

/** The router silently drops the packets from the first node of each cut to the second. */
export function setCuts(lab: Lab, verb: 'add' | 'delete', cuts: readonly (readonly [number, number])[]): Promise<void> {
  const rules = cuts.map(([from, to]) => `rule ${verb} from ${addressOf(from)} to ${addressOf(to)} blackhole`);
  return ip(rules, lab.namespaces.at(-1));
}

/** Starts a program in the namespace of a node. */
export function start(lab: Lab, node: number, command: readonly string[], stdio: StdioOptions): ChildProcess {
  const child = spawn('ip', ['netns', 'exec', lab.namespaces[node]!, ...command], { stdio, cwd: lab.folder });
  lab.children.push(child);
  return child;
}

/** Makes a lab with one namespace for each node. */
export async function openLab(name: string, nodes: number): Promise<Lab> {
  const lab: Lab = {
    folder: mkdtempSync(join(tmpdir(), `netsplit-${name}-`)),
    namespaces: Array.from({ length: nodes }, (_item, node) => `netsplit-${process.pid}-${name}-${node}`),
    children: [],
    leftovers: [],
    detached: [],
  };
  openLabs.add(lab);
  await ip(lab.namespaces.map((namespace) => `netns add ${namespace}`));
  return lab;
}

/** Runs a case in a lab of its own. */
export async function inLab<Result>(name: string, nodes: number, run: (lab: Lab) => Promise<Result>): Promise<Result> {
  const lab = await openLab(name, nodes);
  try {
    return await run(lab);
  } finally {
    closeLab(lab);
  }
}

let lastTurn: Promise<unknown> = Promise.resolve();

/** Starting programs takes most of a case's processor time, so concurrent cases start one after the other. */
export function inTurn<Result>(begin: () => Promise<Result>): Promise<Result> {
  const turn = lastTurn.then(begin);
  lastTurn = turn.catch(() => {});
  return turn;
}

let timedCases = 0;

function setRealTime(isOn: boolean): void {
  execFileSync('chrt', ['--all-tasks', isOn ? '--rr' : '--other', '--pid', isOn ? '1' : '0', String(process.pid)]);
}

/** On a busy machine only real-time scheduling keeps timers on time. The programs that a case starts inherit it. */
export async function inRealTime<Result>(run: () => Promise<Result>): Promise<Result> {
  if (timedCases++ === 0) setRealTime(true);
  try {
    return await run();
  } finally {
    if (--timedCases === 0) setRealTime(false);
  }
}
