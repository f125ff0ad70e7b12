/** HAProxy before Node instances that publish to RabbitMQ, whose consumers write to PostgreSQL. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { debianVersionOf, installDebianPackage, installNpmPackages } from '../programs.ts';
import { installRabbitmq, NO_SPINNING, RABBITMQ_VERSION } from '../rabbitmq/server.ts';
import { FOLDER, postgresql, type Program, type System } from './system.ts';

const installPg = (): string => installNpmPackages('pg', ['pg']);

const PLAIN = {
  webs: ['web-1', 'web-2'],
  consumers: ['billing'],
  directives: ['timeout connect 5s', 'timeout server 50s'],
};
const CONFIRMS = {
  webs: ['web-1', 'web-2', 'web-3'],
  consumers: ['billing-1', 'billing-2'],
  directives: ['timeout connect 500ms', 'timeout server 2s', 'option redispatch', 'default-server inter 1s fall 2'],
};

function haproxy({ webs, directives }: typeof PLAIN): Program {
  const config = `
    global
      maxconn 1000
    listen web
      bind :80
      mode http
      balance roundrobin
      option httpchk GET /health
      timeout client 50s
      ${[...directives, ...webs.map((node) => `server ${node} ${node}:80 check`)].join('\n')}`;
  return { setUp: `echo '${config}' > haproxy.cfg`, command: 'haproxy -q -f haproxy.cfg', port: 80 };
}

function rabbitmq(): Program {
  const environment = [
    `PATH=${installRabbitmq()}:$PATH HOME=$PWD LANG=C.UTF-8 RABBITMQ_NODENAME=rabbit@localhost`,
    'RABBITMQ_CONFIG_FILE=$PWD/rabbitmq.conf RABBITMQ_ENABLED_PLUGINS_FILE=$PWD/plugins',
    `RABBITMQ_MNESIA_BASE=$PWD/bus RABBITMQ_LOG_BASE=$PWD/log RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS='${NO_SPINNING}'`,
  ];
  const setUp = `echo 'loopback_users = none' > rabbitmq.conf`;
  return { setUp, command: `${environment.join(' ')} rabbitmq-server`, port: 5672 };
}

/** The time of each message's first line in a log of `orders.cjs`. */
function readTimes(file: string): ReadonlyMap<string, number> {
  const lines = [...readFileSync(file, 'utf8').matchAll(/(\S+) (\d+)/g)];
  return new Map(lines.toReversed().map(([, id, time]) => [id!, Number(time)]));
}

export const orders: System = {
  name: 'orders',
  models: ['orders-plain', 'orders-confirms'],
  entry: 'lb',
  slowable: [...CONFIRMS.webs, ...CONFIRMS.consumers, ...PLAIN.consumers, 'db'],
  install() {
    installDebianPackage('haproxy', '/usr/sbin/haproxy');
    installDebianPackage('postgresql', '/usr/share/doc/postgresql');
    installRabbitmq();
    installPg();
    return `HAProxy ${debianVersionOf('haproxy')}, Node ${process.versions.node}, RabbitMQ ${RABBITMQ_VERSION}, PostgreSQL ${debianVersionOf('postgresql')}`;
  },
  programs(model) {
    const design = model === 'orders-confirms' ? CONFIRMS : PLAIN;
    const commandOf = (node: string): string => `node '${FOLDER}/orders.cjs' ${node} ${model} '${installPg()}'`;
    return {
      db: postgresql,
      bus: rabbitmq(),
      ...Object.fromEntries(design.consumers.map((node) => [node, { command: commandOf(node) }])),
      ...Object.fromEntries(design.webs.map((node) => [node, { command: commandOf(node), port: 80 }])),
      lb: haproxy(design),
    };
  },
  readMessages(folder) {
    const handled = readTimes(join(folder, 'handled'));
    const published = [...readTimes(join(folder, 'published'))];
    return published.map(([id, from]) => ({ from, to: handled.get(id) ?? Infinity, isDone: handled.has(id) }));
  },
};
