import { spawnSync } from 'node:child_process';
import { installDebianPackage } from '../programs.ts';
import type { Suite } from '../suite.ts';
import { differences, generate, simulate, type Picks, type Traffic } from './cases.ts';
import { picksOf, type Proxy, type Sockets } from './proxy.ts';

const PROGRAM = '/usr/sbin/nginx';

function config({ policy, weights, draining, requestsMax }: Traffic, { folder, front, servers }: Sockets): string {
  const lines = servers.map((socket, server) => {
    const down = draining.includes(server) ? 'down' : '';
    return `server unix:${socket} weight=${weights[server]} max_conns=${requestsMax} ${down};`;
  });
  return `daemon off; master_process off; pid ${folder}/pid; error_log ${folder}/log; events {}
    http {
      access_log off;
      upstream pool { ${policy === 'least-connections' ? 'least_conn;' : ''} ${lines.join(' ')} }
      server { listen unix:${front}; location / { proxy_pass http://pool; } }
    }`;
}

const nginx: Proxy = { program: PROGRAM, argumentsFor: (file) => ['-c', file], config };

export const nginxSuite: Suite<Traffic, Picks> = {
  name: 'nginx',
  compares:
    'the server of each of 40 overlapping requests, exactly: `smooth-wrr` and `least-connections`, with weights, `down` and `max_conns`',
  departures: {},
  parallel: 4,
  async prepare() {
    installDebianPackage('nginx', PROGRAM);
    const { stderr } = spawnSync(PROGRAM, ['-v'], { encoding: 'utf8' });
    return `nginx ${/[\d.]+/.exec(stderr)?.[0]}`;
  },
  generate: (random) => generate(random, random(2) === 0 ? 'smooth-wrr' : 'least-connections', random(4)),
  runReal: (traffic) => picksOf(nginx, traffic),
  simulate,
  differences,
};
