/** libzmq over TCP on loopback, through pyzmq. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { firstDifference } from '../lines.ts';
import { installCondaPackages } from '../programs.ts';
import type { Suite } from '../suite.ts';
import { BUFFER_BYTES, generate, LARGE, type Case, type Seen } from './cases.ts';
import { simulate } from './simulate.ts';

const SCRIPT = 'workers/dev/conformance/zeromq/drive.py';

const install = (): string => installCondaPackages('zeromq=4.3.5', 'pyzmq=27', 'python=3.11');

/** One program's messages of one kind. */
const streamOf = (line: string): string => line.split(' ').slice(0, 3).join(' ');

export const zeromqSuite: Suite<Case, Seen> = {
  name: 'zeromq',
  compares:
    'after each step, exactly: what each program could send, what it handled and in which order, answers, errors, ' +
    'and when it exits. Four patterns, pipelines, who binds, high-water marks, `IMMEDIATE`, `LINGER` of 0 and −1, ' +
    '`REQ_RELAXED`, `REQ_CORRELATE`, `ROUTER_MANDATORY`; programs are killed and stopped. ' +
    'Not compared: throughput, and how much Linux’s own buffer sizes hold',
  departures: {
    'zeromq-rep-race': 'with `SNDHWM` 1, a race between two threads decides whether a busy REP drops an answer',
  },
  parallel: 3,
  async prepare() {
    install();
    return 'libzmq 4.3.5, pyzmq 27';
  },
  generate,
  async runReal(given) {
    const parameters = [SCRIPT, JSON.stringify(given), String(LARGE), String(BUFFER_BYTES)];
    return JSON.parse((await promisify(execFile)(join(install(), 'python'), parameters)).stdout);
  },
  simulate,
  differences: (_given, real, simulated) => firstDifference(real, simulated, streamOf),
};
