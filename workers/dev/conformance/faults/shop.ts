/** nginx before three gunicorn instances, which use Redis, PostgreSQL and an optional service. */
import { debianVersionOf, installDebianPackage } from '../programs.ts';
import { FOLDER, postgresql, type Program, type System } from './system.ts';

const APIS = ['api-1', 'api-2', 'api-3'];

const nginxConfig = (hasTimeouts: boolean): string => `
  daemon off; pid nginx.pid; error_log stderr crit; events {}
  http {
    access_log off;
    ${hasTimeouts ? 'proxy_connect_timeout 1s; proxy_read_timeout 1s;' : ''}
    upstream api { ${APIS.map((node) => `server ${node};`).join(' ')} }
    server { listen 80; location / { proxy_pass http://api; } }
  }`;

function gunicorn(threads: number, app: string): Program {
  const options = `--preload --bind=:80 --threads=${threads} --pythonpath='${FOLDER}' --log-level=critical`;
  return { command: `/usr/bin/python3 -B -m gunicorn ${options} 'shop:${app}'`, port: 80 };
}

export const shop: System = {
  name: 'shop',
  models: ['shop-plain', 'shop-timeouts'],
  entry: 'lb',
  slowable: [...APIS, 'db', 'ads'],
  install() {
    installDebianPackage('nginx', '/usr/sbin/nginx');
    installDebianPackage('redis-server', '/usr/bin/redis-server');
    installDebianPackage('postgresql', '/usr/share/doc/postgresql');
    for (const name of ['gunicorn', 'redis', 'sqlalchemy', 'psycopg2']) {
      installDebianPackage(`python3-${name}`, `/usr/lib/python3/dist-packages/${name}`);
    }
    const packages = { nginx: 'nginx', gunicorn: 'python3-gunicorn', Redis: 'redis-server', PostgreSQL: 'postgresql' };
    return Object.entries(packages)
      .map(([program, name]) => `${program} ${debianVersionOf(name)}`)
      .join(', ');
  },
  programs(model) {
    const hasTimeouts = model === 'shop-timeouts';
    const timeouts = hasTimeouts ? 'cache_timeout=0.3, pool_timeout=0.5' : '';
    return {
      db: postgresql,
      redis: { command: `redis-server --save '' --protected-mode no`, port: 6379 },
      ads: gunicorn(8, 'ads'),
      ...Object.fromEntries(APIS.map((node) => [node, gunicorn(4, `api("${node}", ${timeouts})`)])),
      lb: { setUp: `echo '${nginxConfig(hasTimeouts)}' > nginx.conf`, command: 'nginx -p . -c nginx.conf', port: 80 },
    };
  },
};
