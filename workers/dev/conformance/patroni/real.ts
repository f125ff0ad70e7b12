/** Runs a case on PostgreSQL under Patroni. Each server, etcd and each client has a network namespace. */
import { execFile, execFileSync, type ChildProcess } from 'node:child_process';
import { on, once } from 'node:events';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { createInterface, type Interface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { JsonObject } from '../../../core/util/json.ts';
import { addressOf, inLab, inTurn, joinByRouter, setCuts, signalAll, start, type Lab } from '../lab.ts';
import { clients, endOf, resultOf, servers, WRITE_INTERVAL, WRITE_TIMEOUT } from './cases.ts';
import type { PatroniCase, Confirmed, PatroniResult } from './cases.ts';

type ServerPlace = 0 | 1 | 2;

const STANDBYS: readonly ServerPlace[] = [1, 2];
const ETCD = 3;
const NEAR = 4;
const FAR = 5;
const PATIENCE_MS = 180_000;

export const postgresVersion = (): string => readdirSync('/usr/lib/postgresql').at(-1)!;
const programs = (): string => `/usr/lib/postgresql/${postgresVersion()}/bin`;

function configOf({ ttl, isSynchronous }: PatroniCase, folder: string, node: ServerPlace): JsonObject {
  const address = addressOf(node);
  const dcs = {
    ttl: ttl / 1000,
    loop_wait: ttl / 3000,
    retry_timeout: ttl / 3000,
    synchronous_mode: isSynchronous,
    synchronous_node_count: STANDBYS.length,
    // A write that waits for a standby keeps its connection after its client has gone.
    postgresql: { use_pg_rewind: true, parameters: { max_connections: 200 } },
  };
  return {
    scope: 'lab',
    name: servers[node],
    restapi: { listen: `${address}:8008`, connect_address: `${address}:8008` },
    // Over etcd's v3 API, Patroni 3.0.2 renews its lock without comparing it: see docs/fidelity.md.
    etcd: { host: `${addressOf(ETCD)}:2379` },
    watchdog: { mode: 'off' },
    bootstrap: { dcs, initdb: ['no-sync', { 'wal-segsize': '1' }] },
    postgresql: {
      listen: `${address}:5432`,
      connect_address: `${address}:5432`,
      bin_dir: programs(),
      data_dir: join(folder, 'data'),
      pgpass: join(folder, 'pgpass'),
      authentication: { superuser: { username: 'postgres' }, replication: { username: 'replicator' } },
      pg_hba: ['local all all trust', 'host all all 10.9.0.0/16 trust', 'host replication all 10.9.0.0/16 trust'],
      basebackup: ['no-sync', { checkpoint: 'fast' }],
      // No machine loses power, and nothing may stay behind in shared memory after a kill.
      parameters: {
        unix_socket_directories: folder,
        fsync: 'off',
        shared_buffers: '8MB',
        dynamic_shared_memory_type: 'mmap',
      },
    },
  };
}

type Patroni = { readonly child: ChildProcess; readonly log: Interface };

function startPatroni(lab: Lab, given: PatroniCase, node: ServerPlace): Patroni {
  const folder = join(lab.folder, servers[node]);
  const file = join(folder, 'patroni.yml');
  mkdirSync(folder);
  writeFileSync(file, JSON.stringify(configOf(given, folder, node)));
  execFileSync('chown', ['postgres', lab.folder, folder]);
  const asPostgres = ['unshare', '--ipc', 'setpriv', '--reuid=postgres', '--regid=postgres', '--init-groups'];
  const command = [...asPostgres, 'env', '-i', 'PATH=/usr/bin:/bin', 'patroni', file];
  lab.detached.push(lab.namespaces[node]!);
  const child = start(lab, node, command, ['ignore', 'ignore', 'pipe']);
  return { child, log: createInterface({ input: child.stderr! }) };
}

function startEtcd(lab: Lab): void {
  const url = `http://${addressOf(ETCD)}:2379`;
  const flags = [`--listen-client-urls=${url}`, `--advertise-client-urls=${url}`, '--enable-v2', '--unsafe-no-fsync'];
  start(lab, ETCD, ['env', 'GOMAXPROCS=1', 'etcd', ...flags], 'ignore');
}

/** Patroni logs this line at the end of each loop in which it has renewed its lock. */
async function nextRenewal({ log }: Patroni, signal: AbortSignal): Promise<void> {
  for await (const [line] of on(log, 'line', { signal })) if (line.includes('the leader with the lock')) return;
}

async function query(lab: Lab, server: string, sql: string): Promise<string[]> {
  const options = ['-XAt', '-h', join(lab.folder, server), '-U', 'postgres', '-c', sql];
  const { stdout } = await promisify(execFile)(join(programs(), 'psql'), options);
  return stdout.trim().split('\n');
}

/** @returns the primary, once both standbys stream from it in the mode of the case */
async function startCluster(lab: Lab, given: PatroniCase): Promise<Patroni> {
  const primary = await inTurn(async () => {
    await joinByRouter(lab);
    startEtcd(lab);
    const first = startPatroni(lab, given, 0);
    await once(first.log, 'line');
    return first;
  });
  const signal = AbortSignal.timeout(PATIENCE_MS);
  await nextRenewal(primary, signal);
  await query(lab, servers[0], 'create table writes (name text)');
  for (const node of STANDBYS) startPatroni(lab, given, node);
  const mode = given.isSynchronous ? 'sync' : 'async';
  const streaming = `select count(*) from pg_stat_replication where state = 'streaming' and sync_state = '${mode}'
    and application_name like 'db-%'`;
  do await nextRenewal(primary, signal);
  while (Number(await query(lab, servers[0], streaming)) < STANDBYS.length);
  return primary;
}

type Row = Confirmed & { readonly name: string };

/** @returns the confirmed rows, which grow, with the times of the wall clock */
function startClients(lab: Lab): readonly Row[] {
  const rows: Row[] = [];
  const script = resolve('workers/dev/conformance/patroni/client.py');
  const options = [String(WRITE_INTERVAL), String(WRITE_TIMEOUT), ...[0, ...STANDBYS].map(addressOf)];
  for (const [at, client] of clients.entries()) {
    const child = start(lab, NEAR + at, ['/usr/bin/python3', script, client, ...options], ['ignore', 'pipe', 2]);
    createInterface({ input: child.stdout! }).on('line', (line) => {
      const [name, server, time] = line.split(' ');
      rows.push({ name: name!, client, server: servers[Number(server)]!, at: Number(time) });
    });
  }
  return rows;
}

function cutsOf({ fault }: PatroniCase): (readonly [number, number])[] {
  const inside = fault === 'cut from all' ? [0, NEAR] : [0];
  const part = fault === 'cut from etcd' ? [ETCD] : STANDBYS;
  const outside = fault === 'cut from all' ? [...STANDBYS, ETCD, FAR] : part;
  return inside.flatMap((a) => outside.flatMap((b) => [[a, b] as const, [b, a] as const]));
}

async function strike(lab: Lab, given: PatroniCase, primary: Patroni): Promise<void> {
  if (given.fault === 'stop') primary.child.kill('SIGTERM');
  else if (given.fault === 'kill') signalAll(lab.namespaces[0]!, 'SIGKILL');
  else if (given.fault === 'freeze') signalAll(lab.namespaces[0]!, 'SIGSTOP');
  else await setCuts(lab, 'add', cutsOf(given));
}

async function repair(lab: Lab, given: PatroniCase): Promise<void> {
  if (given.fault === 'freeze') signalAll(lab.namespaces[0]!, 'SIGCONT');
  else if (given.fault.startsWith('cut')) await setCuts(lab, 'delete', cutsOf(given));
}

async function observe(given: PatroniCase, lab: Lab): Promise<PatroniResult> {
  const primary = await startCluster(lab, given);
  const rows = startClients(lab);
  const signal = AbortSignal.timeout(PATIENCE_MS);
  do await nextRenewal(primary, signal);
  while (!clients.every((name) => rows.some(({ client }) => client === name)));
  await sleep(given.phase);
  await strike(lab, given, primary);
  const struckAt = Date.now();
  await sleep(given.lasts);
  await repair(lab, given);
  await sleep(struckAt + endOf(given) - Date.now());
  const confirmed = rows.map((row) => ({ ...row, at: row.at - struckAt }));
  const last = confirmed.findLast(({ server }) => server !== servers[0])?.server ?? servers[0];
  const kept = new Set(await query(lab, last, 'select name from writes'));
  return resultOf(given, confirmed, confirmed.filter(({ name }) => !kept.has(name)).length);
}

export function runOnPatroni(given: PatroniCase, slot: number): Promise<PatroniResult> {
  // The last namespace is the router.
  return inLab(`patroni-${slot}`, FAR + 2, (lab) => observe(given, lab));
}
