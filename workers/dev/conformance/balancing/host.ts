/** The other end of `host.py`, which ends with this process. */
import { spawn } from 'node:child_process';
import type { Socket } from 'node:net';
import { createInterface, type Interface } from 'node:readline';
import type { Json } from '../../../core/util/json.ts';

export type Host = {
  tell(command: 'start' | 'silence' | 'release' | 'stop', ...args: readonly Json[]): Promise<unknown>;
  /** What the proxy writes to standard error. */
  readonly output: Interface;
};

export function startHost(): Host {
  const child = spawn('python3', ['workers/dev/conformance/balancing/host.py']);
  const confirmations = createInterface(child.stdout)[Symbol.asyncIterator]();
  child.unref();
  for (const pipe of [child.stdin, child.stdout, child.stderr]) (pipe as Socket).unref();
  return {
    async tell(...command) {
      child.stdin.write(`${JSON.stringify(command)}\n`);
      if ((await confirmations.next()).done) throw new Error(`host.py has failed at ${command[0]}`);
    },
    output: createInterface(child.stderr),
  };
}
