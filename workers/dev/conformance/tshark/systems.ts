/** Real servers on a free port of loopback, and clients that talk to them. */
import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import http2 from 'node:http2';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { installCondaPackages } from '../programs.ts';

export const NGINX = '/usr/sbin/nginx';
export const HOST = '127.0.0.1';
export const run = promisify(execFile);

export type System = {
  /** Starts the server. Its files are in the folder. */
  start(folder: string, port: number, sizes: readonly number[]): ChildProcess;
  /** One message or response of each size. */
  talk(port: number, sizes: readonly number[]): Promise<unknown>;
};

export const installMosquitto = (): string => installCondaPackages('mosquitto=2.0.20');

/** Without `sendfile` and with small buffers, a response takes several segments even on loopback. */
function nginx(folder: string, port: number, sizes: readonly number[], protocol: string): ChildProcess {
  sizes.forEach((size, index) => writeFileSync(join(folder, `file${index}`), 'x'.repeat(size)));
  const config = `daemon off; master_process off; pid ${folder}/pid; error_log ${folder}/log; events {}
    http {
      access_log off; output_buffers 1 1k; postpone_output 0;
      server { listen ${HOST}:${port} ${protocol}; root ${folder}; }
    }`;
  writeFileSync(join(folder, 'nginx.conf'), config);
  return spawn(NGINX, ['-c', join(folder, 'nginx.conf')], { stdio: 'ignore' });
}

export const systems = {
  http: {
    start: (folder, port, sizes) => nginx(folder, port, sizes, ''),
    talk: (port, sizes) =>
      run('curl', ['--silent', '--noproxy', '*', ...sizes.map((_, index) => `http://${HOST}:${port}/file${index}`)]),
  },
  http2: {
    start: (folder, port, sizes) => nginx(folder, port, sizes, 'http2'),
    async talk(port, sizes) {
      const session = http2.connect(`http://${HOST}:${port}`);
      for (const index of sizes.keys()) await once(session.request({ ':path': `/file${index}` }).resume(), 'end');
      session.close();
      await once(session, 'close');
    },
  },
  mqtt: {
    start(folder, port) {
      writeFileSync(join(folder, 'mosquitto.conf'), `listener ${port} ${HOST}\nallow_anonymous true\n`);
      const program = join(installMosquitto(), '../sbin/mosquitto');
      return spawn(program, ['-c', join(folder, 'mosquitto.conf')], { stdio: 'ignore' });
    },
    talk(port, sizes) {
      const options = ['-h', HOST, '-p', String(port), '-t', 'plant/meter', '-q', '1', '-M', '1', '-l'];
      const publishing = run(join(installMosquitto(), 'mosquitto_pub'), options);
      publishing.child.stdin!.end(sizes.map((size) => `${'x'.repeat(size)}\n`).join(''));
      return publishing;
    },
  },
} as const satisfies { readonly [protocol: string]: System };
