import { execFileSync } from 'node:child_process';
import { installDebianPackage } from '../programs.ts';
import type { Suite } from '../suite.ts';
import { differences, generate, keyOf, simulate, type Picks, type Traffic } from './cases.ts';
import { picksOf, type Proxy, type Sockets } from './proxy.ts';

const PROGRAM = '/usr/sbin/haproxy';

/**
 * `balance source` takes the client's address as the hash, and Netsplit takes xxHash64 of the key. So HAProxy sets the
 * address to its own xxHash64 of the key, reduced modulo a multiple of the map's size. Its integers are signed: the
 * highest bit is reduced separately.
 */
function config({ weights, draining }: Traffic, { front, servers }: Sockets): string {
  const total = weights.filter((_, server) => !draining.includes(server)).reduce((sum, weight) => sum + weight);
  const lines = servers.map((socket, server) => {
    const disabled = draining.includes(server) ? 'disabled' : '';
    return `server s${server} unix@${socket} weight ${weights[server]} ${disabled}`;
  });
  return `listen pool
    mode http
    timeout client 1m
    timeout connect 1m
    timeout server 1m
    bind unix@${front}
    http-request set-var(txn.high) req.hdr(key),xxh64,and(-9223372036854775808),bool,mul(${2n ** 63n % BigInt(total)})
    http-request set-src req.hdr(key),xxh64,and(9223372036854775807),mod(${total}),add(txn.high)
    balance source
    hash-type map-based
    ${lines.join('\n')}\n`;
}

const haproxy: Proxy = {
  program: PROGRAM,
  argumentsFor: (file) => ['-db', '-q', '-f', file],
  config,
  headers: (request) => ({ key: keyOf(request) }),
};

export const haproxySuite: Suite<Traffic, Picks> = {
  name: 'haproxy',
  compares: 'the server of each of 40 keys, exactly: `source-hash` with weights and `disabled`, given the same hash',
  departures: {},
  parallel: 4,
  async prepare() {
    installDebianPackage('haproxy', PROGRAM);
    return `HAProxy ${/[\d.]+/.exec(execFileSync(PROGRAM, ['-v'], { encoding: 'utf8' }))?.[0]}`;
  },
  generate: (random) => generate(random, 'source-hash', 0),
  runReal: (traffic) => picksOf(haproxy, traffic),
  simulate,
  differences,
};
