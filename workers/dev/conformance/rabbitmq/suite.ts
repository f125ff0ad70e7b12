import type { Suite } from '../suite.ts';
import { generate, type Case, type Transcript } from './cases.ts';
import { playOn } from './real.ts';
import { installRabbitmq, RABBITMQ_VERSION, Server } from './server.ts';
import { simulate } from './simulate.ts';
import { comparable, lacksOnlyRedelivered } from './transcript.ts';

/** A start takes many seconds, so the cases of one slot share a server. */
const servers: Server[] = [];

export const rabbitmqSuite: Suite<Case, Transcript> = {
  name: 'rabbitmq',
  compares:
    'after each of 30 to 65 steps, exactly: deliveries with their order, `redelivered` and headers, confirms, returns, ' +
    'errors, and the length of each queue. See [below](#brokers)',
  departures: {},
  parallel: 3,
  async prepare() {
    installRabbitmq();
    return `RabbitMQ ${RABBITMQ_VERSION}`;
  },
  generate,
  runReal: async (given, slot) => playOn((servers[slot] ??= await Server.start(installRabbitmq())), given),
  simulate,
  differences({ steps }, real, simulated) {
    const stoppedAt = steps.findIndex(([, { kind }]) => kind === 'stop');
    const agrees = (text: string, step: number): boolean =>
      comparable(text) === comparable(simulated[step]!) ||
      (stoppedAt >= 0 && step > stoppedAt && lacksOnlyRedelivered(text, simulated[step]!));
    const at = real.findIndex((text, step) => !agrees(text, step));
    return at < 0 ? [] : [`step ${at} ${JSON.stringify(steps[at])} gives "${simulated[at]}", really "${real[at]}"`];
  },
};
