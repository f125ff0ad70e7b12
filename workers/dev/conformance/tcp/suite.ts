/** The TCP of the Linux kernel that this runs on. */
import { execFile } from 'node:child_process';
import { release } from 'node:os';
import { promisify } from 'node:util';
import { installDebianPackage } from '../programs.ts';
import type { Suite } from '../suite.ts';
import { generate, LIMIT_SECONDS, type Outcome, type Transfer } from './cases.ts';
import { simulate } from './simulate.ts';

const PYTHON = '/usr/bin/python3';
const SCRIPT = 'workers/dev/conformance/tcp/transfer.py';

/** Linux rounds a timer up by as much as an eighth of its length. */
const TIME_SHARE = 1 / 8;
const TIME_SLACK_MS = 20;

function isOnTime(real: number | null, simulated: number | null): boolean {
  if (real === null || simulated === null) return real === simulated;
  return Math.abs(real - simulated) <= real * TIME_SHARE + TIME_SLACK_MS;
}

export const tcpSuite: Suite<Transfer, Outcome> = {
  name: 'tcp',
  compares:
    'when the last byte is read (within 20 ms and 12.5%, the precision of Linux’s timers), and how many segments ' +
    'are sent again (within 1): Reno and CUBIC, with a fixed receive buffer and no segmentation offload',
  departures: {
    'tcp-buffer-memory': 'a receive buffer counts bytes of data, on Linux the memory that segments take',
    'tcp-large-segments': 'with large segments, Linux opens the first receive window faster',
  },
  parallel: 16,
  async prepare() {
    installDebianPackage('iproute2', '/bin/ip');
    installDebianPackage('python3', PYTHON);
    return `Linux ${release().split('-')[0]}`;
  },
  generate,
  async runReal(transfer) {
    const { stdout } = await promisify(execFile)(PYTHON, [SCRIPT, JSON.stringify(transfer), String(LIMIT_SECONDS)]);
    return JSON.parse(stdout);
  },
  simulate,
  differences: (_transfer, real, simulated) => [
    ...(isOnTime(real.readMs, simulated.readMs) ? [] : [`read after ${simulated.readMs} ms, on Linux ${real.readMs}`]),
    ...(Math.abs(real.resent - simulated.resent) <= 1
      ? []
      : [`${simulated.resent} sent again, on Linux ${real.resent}`]),
  ],
};
