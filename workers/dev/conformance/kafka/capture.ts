/** A capture at a real broker, read by tshark and by Netsplit. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { start, type Lab } from '../lab.ts';
import { debianVersionOf, installDebianPackage } from '../programs.ts';
import type { Suite } from '../suite.ts';
import { byNetsplit, byTshark, differences, untilCapturing, type Dissection } from '../tshark/suite.ts';
import { scenarioOf, tour, type WrittenCase } from './cases.ts';
import { BROKER_PORT } from './properties.ts';
import { playOnKafka } from './real.ts';
import { FOLLOWED, prepareKafka } from './suite.ts';

async function capture(play: () => Promise<unknown>, lab: Lab): Promise<Dissection> {
  const file = join(lab.folder, 'broker.pcap');
  const command = ['dumpcap', '-q', '-P', '-i', 'hub', '-f', `tcp port ${BROKER_PORT}`, '-w', file];
  const dumpcap = start(lab, 0, command, ['ignore', 'ignore', 'pipe']);
  await untilCapturing(dumpcap);
  await play();
  dumpcap.kill();
  await once(dumpcap, 'exit');
  const messages = await byTshark(file, BROKER_PORT, 'kafka');
  return { messages, sent: messages, file: gzipSync(readFileSync(file)).toString('base64') };
}

export const captureSuite: Suite<WrittenCase, Dissection> = {
  name: 'kafka-capture',
  compares:
    'A broker’s traffic with its followers, a producer and consumers with transactions: the same requests and responses, by their correlation ids',
  departures: {},
  parallel: 1,
  async prepare() {
    installDebianPackage('tshark', '/usr/bin/tshark');
    return `tshark ${debianVersionOf('tshark')}, on a capture of ${await prepareKafka(FOLLOWED)}`;
  },
  countCases: () => 1,
  generate: () => tour,
  runReal: (given) => playOnKafka(scenarioOf(given), FOLLOWED, capture),
  simulate: (_given, real) => ({ result: { messages: byNetsplit('kafka', real) }, warnings: [] }),
  differences,
};
