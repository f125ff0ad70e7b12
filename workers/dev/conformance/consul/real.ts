/** Plays a case on real agents, in a network namespace of its own. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { Agent, POLL_MS, until, type Site } from './agent.ts';
import { durationOf, modes, type Case, type Outcome, type Result, type ConsulStep } from './cases.ts';
import { Program } from './program.ts';

const READ_TIMEOUT_MS = 2000;
const WARM_UP_MS = 6000;
const [STALL_NS, ATTEMPTS] = [700_000_000, 3];

class Cluster {
  private readonly agents = new Map<string, Agent>();
  private readonly programs = new Map<string, Program>();
  private readonly site: Site;
  private readonly given: Case;

  constructor(site: Site, given: Case) {
    this.site = site;
    this.given = given;
  }

  private async startAgent(node: string): Promise<Agent> {
    const { child } = this.agents.get(node) ?? {};
    await until(`${node} has exited`, () => !child || child.exitCode !== null || child.signalCode !== null);
    const agent = new Agent(this.site, this.given, node);
    this.agents.set(node, agent);
    await until(`${node} is in the catalogue`, async () => (await agent.call('GET', `catalog/node/${node}`))?.body);
    return agent;
  }

  /** @returns the health with which the service is registered */
  private async startInstance(node: string): Promise<string> {
    const program = new Program(await this.startAgent(node), this.given, join(this.site.folder, `${node}.health`));
    this.programs.set(node, program);
    const status = await program.register();
    if (this.given.lock) void program.compete(this.given.lock);
    return status;
  }

  private async read(mode: string): Promise<string> {
    type Entry = { readonly Node: { readonly Node: string } };
    const path = `health/service/web?passing&${mode}`;
    const timeout = AbortSignal.timeout(READ_TIMEOUT_MS);
    const reply = await this.agents.get('app')!.call<Entry[]>('GET', path, undefined, timeout);
    const nodes = reply?.body.map(({ Node }) => Node.Node);
    return nodes?.toSorted().join() ?? 'error';
  }

  private holders(): string {
    return this.given.instances.filter((node) => this.programs.get(node)?.holds).join();
  }

  private async take({ kind, node }: ConsulStep): Promise<void> {
    const program = this.programs.get(node);
    const { child } = this.agents.get(node)!;
    if (kind === 'fail' || kind === 'recover') program!.setWorks(kind === 'recover');
    else if (kind === 'start') await (program ? this.startInstance(node) : this.startAgent(node));
    else if (kind === 'freeze') for (const server of this.given.servers) this.agents.get(server)!.child.kill('SIGSTOP');
    else {
      if (kind === 'stop') await program?.stop();
      else program?.kill();
      child.kill(kind === 'stop' ? 'SIGTERM' : 'SIGKILL');
    }
  }

  /** Times count from the moment at which the step is done: how long an agent takes to start is not compared. */
  private async observe(step: ConsulStep): Promise<Outcome> {
    let [read, holders] = [await this.read('default'), this.holders()];
    await this.take(step);
    const began = performance.now();
    const elapsed = (): number => Math.round((performance.now() - began) / 100) / 10;
    let readAfter: number | null = null;
    let heldAfter: number | null = null;
    while (elapsed() < durationOf(this.given, step)) {
      const now = await this.read('default');
      if (now !== read && now !== 'error') [read, readAfter] = [now, elapsed()];
      if (this.holders() !== holders) [holders, heldAfter] = [this.holders(), elapsed()];
      await sleep(POLL_MS);
    }
    return { reads: await Promise.all(modes.map((mode) => this.read(mode))), readAfter, holders, heldAfter };
  }

  async play(): Promise<Result> {
    const { servers, instances, lock, steps } = this.given;
    await Promise.all([...servers, 'app'].map((node) => this.startAgent(node)));
    const registered: string[] = [];
    for (const node of instances) {
      registered.push(await this.startInstance(node));
      await until('the lock is held', () => !lock || this.holders() !== '');
    }
    await until('all are healthy', async () => (await this.read('default')) === instances.join());
    // A server that joined last gets its vote only after autopilot has found it stable.
    await until('all servers vote', async () => {
      type Raft = { readonly Servers: readonly { readonly Voter: boolean }[] };
      const raft = await this.agents.get('app')!.call<Raft>('GET', 'operator/raft/configuration');
      return raft?.body.Servers.filter(({ Voter }) => Voter).length === servers.length;
    });
    // An agent serves requests before it has finished starting, and does not leave on a SIGTERM that comes so early.
    await sleep(WARM_UP_MS);
    const outcomes: Outcome[] = [];
    for (const step of steps) outcomes.push(await this.observe(step));
    return { registered, outcomes };
  }

  async close(): Promise<void> {
    for (const program of this.programs.values()) program.kill();
    for (const { child } of this.agents.values()) child.kill('SIGKILL');
    await Promise.all([...this.agents.values()].map(({ exited }) => exited));
  }
}

async function playOnce(program: string, given: Case): Promise<Result> {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-'));
  const network = spawn('unshare', ['--net', 'sh', '-c', 'ip link set lo up && echo up && exec cat']);
  const cluster = new Cluster({ program, folder, network: network.pid! }, given);
  try {
    await Promise.race([once(network.stdout, 'data'), once(network, 'exit')]);
    if (network.exitCode !== null) throw new Error('Cannot create a network namespace');
    return await cluster.play();
  } finally {
    await cluster.close();
    network.kill();
    rmSync(folder, { recursive: true });
  }
}

/** A machine that stands still makes agents miss their probes and heartbeats: such a run is repeated. */
export async function playOn(program: string, given: Case): Promise<Result> {
  for (let attempt = 1; ; attempt++) {
    const delays = monitorEventLoopDelay({ resolution: 100 });
    delays.enable();
    const result = await playOnce(program, given).finally(() => delays.disable());
    if (delays.max < STALL_NS || attempt === ATTEMPTS) return result;
  }
}
