/** mosquitto on a Unix socket, with clients of Eclipse Paho. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { firstDifference } from '../lines.ts';
import { installCondaPackages } from '../programs.ts';
import type { Suite } from '../suite.ts';
import { generate, WAIT_SECONDS, type Case, type Seen } from './cases.ts';
import { simulate } from './simulate.ts';

const SCRIPT = 'workers/dev/conformance/mqtt/drive.py';

const install = (): string => installCondaPackages('mosquitto=2.0.20', 'paho-mqtt=2.1.0', 'python=3.11');

/** The standard orders the messages of one publisher with one QoS, and leaves the order of retained ones open. */
function streamOf(line: string): string {
  return line.includes('retained') ? line : line.split(' ').slice(0, 5).join(' ');
}

export const mqttSuite: Suite<Case, Seen> = {
  name: 'mqtt',
  compares:
    'after each step, exactly: who got which message with which QoS and flags, in the order of each publisher and QoS; ' +
    'confirmations, resumed sessions and closed connections. See [below](#brokers)',
  departures: {},
  parallel: 8,
  async prepare() {
    install();
    return 'mosquitto 2.0.20, paho-mqtt 2.1.0';
  },
  generate,
  async runReal(given) {
    const folder = install();
    const parameters = [SCRIPT, join(folder, '../sbin/mosquitto'), JSON.stringify(given), String(WAIT_SECONDS)];
    return JSON.parse((await promisify(execFile)(join(folder, 'python'), parameters)).stdout);
  },
  simulate,
  differences: (_given, real, simulated) => firstDifference(real, simulated, streamOf),
};
