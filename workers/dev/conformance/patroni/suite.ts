/** A replicated database against PostgreSQL under Patroni. */
import { closeLabsAtExit } from '../lab.ts';
import { debianVersionOf, installDebianPackage } from '../programs.ts';
import type { Compared, Suite } from '../suite.ts';
import { clients, faults, generate, WRITE_INTERVAL, type PatroniCase, type PatroniResult } from './cases.ts';
import { postgresVersion, runOnPatroni } from './real.ts';
import { simulate } from './simulate.ts';

/** A client that looks for the primary loses a timeout and two intervals on its round of the servers. */
const SEARCH_MS = 1500;

const seconds = (time: number): string => (time / 1000).toFixed(1);

const isNear = (real: number, simulated: number): boolean =>
  Math.abs(real - simulated) <= Math.max(real / 5, SEARCH_MS);

function differences(_given: PatroniCase, real: PatroniResult, simulated: PatroniResult): string[] {
  const found: string[] = [];
  if (real.hasFailedOver !== simulated.hasFailedOver) {
    found.push(real.hasFailedOver ? 'only Patroni fails over' : 'only Netsplit fails over');
  }
  const isLossNear = isNear(real.lost * WRITE_INTERVAL, simulated.lost * WRITE_INTERVAL);
  if (real.lost > 0 !== simulated.lost > 0 || !isLossNear) {
    found.push(`${simulated.lost} confirmed writes are lost, really ${real.lost}`);
  }
  if (real.overlap > 0 !== simulated.overlap > 0) {
    found.push(`two primaries confirm for ${seconds(simulated.overlap)} s, really ${seconds(real.overlap)} s`);
  }
  for (const [at, client] of clients.entries()) {
    const expected = real.outages[at]!;
    const actual = simulated.outages[at]!;
    if (!isNear(expected, actual)) {
      found.push(`the ${client} client cannot write for ${seconds(actual)} s, really ${seconds(expected)} s`);
    }
  }
  return found;
}

function rangeOf(values: readonly number[], write: (value: number) => string): string {
  return [...new Set([write(Math.min(...values)), write(Math.max(...values))])].join(' to ');
}

function rowOf(name: string, cases: readonly Compared<PatroniCase, PatroniResult>[]): string {
  const sides = [cases.map(({ real }) => real), cases.map(({ simulated }) => simulated)];
  const outages = sides.map((results) => results.map((result) => Math.max(...result.outages)));
  const losses = sides.map((results) => results.map(({ lost }) => lost));
  const cells = [...outages.map((times) => rangeOf(times, seconds)), ...losses.map((lost) => rangeOf(lost, String))];
  return `| ${name} | ${cases.length} | ${cells.join(' | ')} |`;
}

function summarize(cases: readonly Compared<PatroniCase, PatroniResult>[]): string {
  const rows = faults.flatMap((fault) =>
    ['asynchronous', 'synchronous'].flatMap((mode) => {
      const chosen = cases.filter(
        ({ given }) => given.fault === fault && given.isSynchronous === (mode === 'synchronous'),
      );
      return chosen.length > 0 ? [rowOf(`${fault}, ${mode}`, chosen)] : [];
    }),
  );
  const misses = cases.flatMap(({ given, real, simulated }) => {
    const found = differences(given, real, simulated);
    const mode = given.isSynchronous ? 'synchronous' : 'asynchronous';
    return found.length > 0 ? [`- ${given.fault}, ${mode}: ${found.join('; ')}.`] : [];
  });
  return [
    '| Fault of the primary | Cases | Seconds without writes: real | Netsplit | Confirmed writes lost: real | Netsplit |',
    '| --- | --- | --- | --- | --- | --- |',
    ...rows,
    ...(misses.length > 0 ? ['', 'These cases differ (Netsplit’s figure comes first):', '', ...misses] : []),
  ].join('\n');
}

export const patroniSuite: Suite<PatroniCase, PatroniResult> = {
  name: 'patroni',
  compares:
    'A database of three servers, asynchronous and synchronous, whose primary is killed, stopped, frozen or cut off: whether it fails over, ' +
    'loses confirmed writes or has two primaries that confirm, exactly; how many are lost and how long writes fail, within a fifth or 1.5 s. See [below](#a-databases-failover)',
  departures: {},
  listsMisses: true,
  parallel: 10,
  prepare() {
    installDebianPackage('iproute2', '/bin/ip');
    installDebianPackage('etcd-server', '/usr/bin/etcd');
    installDebianPackage('postgresql', '/usr/lib/postgresql');
    installDebianPackage('python3-etcd', '/usr/lib/python3/dist-packages/etcd');
    installDebianPackage('patroni', '/usr/bin/patroni');
    closeLabsAtExit();
    const versions = `Patroni ${debianVersionOf('patroni')}, etcd ${debianVersionOf('etcd-server')}`;
    return Promise.resolve(`PostgreSQL ${postgresVersion()}, ${versions}`);
  },
  generate,
  runReal: runOnPatroni,
  simulate,
  differences,
  summarize,
};
