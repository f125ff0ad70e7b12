// What the texts of the scenarios say.
import { expect, test } from 'vitest';
import type { Scenario } from '../../../../core/model/scenario.ts';
import type { JsonObject } from '../../../../core/util/json.ts';
import { applySettings } from '../../../../io/scenarios/settings.ts';
import { registry } from '../../../registry.ts';
import { notes, type Run } from '../../../../dev/testing/run.ts';
import { counts, runFor } from '../../rabbitmq/testing/deployment.ts';
import { homeNode } from './home-node.ts';
import { memoryAlarm } from './memory-alarm.ts';
import { pipeline } from './pipeline.ts';
import { rollingRestart } from './rolling-restart.ts';
import { rpc } from './rpc.ts';
import { vhosts } from './vhosts.ts';

const runWith = (scenario: Scenario, set: JsonObject = {}): Run =>
  runFor(applySettings(scenario, { set }, registry), 15);
const handledBy = (done: Run, consumer: string) => notes(done, 'broker.handle').filter(({ node }) => node === consumer);

test('the pipeline mails all 12 invoices only if it acknowledges after the confirm', () => {
  expect(handledBy(runWith(pipeline), 'mailer').length).toBeLessThan(12);
  expect(handledBy(runWith(pipeline, { acknowledge: 'after-confirm' }), 'mailer')).toHaveLength(12);
});

test('call 3 is carried out twice, and with confirms it is answered twice', () => {
  const [sure, unsure] = [runWith(rpc), runWith(rpc, { confirms: false })];
  expect([sure, unsure].map((done) => handledBy(done, 'caller').length)).toEqual([11, 10]);
  for (const server of ['s1', 's2']) expect(handledBy(unsure, server).map(({ args }) => args['number'])).toContain(3);
});

test('only the classic queue refuses messages while b1 is down', () => {
  expect(counts(runWith(homeNode), 'Refused', 'Lost')).toEqual([12, 0]);
  expect(counts(runWith(homeNode, { default_queue_type: 'quorum' }), 'Handled', 'Refused')).toEqual([24, 0]);
});

test('a rolling restart loses nothing, and repeats something', () => {
  const [handled, again] = counts(runWith(rollingRestart), 'Handled', 'HandledAgain');
  expect([handled, again! > 0]).toEqual([32, true]);
});

test('the operator policy drops most messages in test, and none in prod', () => {
  const done = runWith(vhosts);
  expect([handledBy(done, 'w1').length, handledBy(done, 'w2').length]).toEqual([14, 6]);
});

test('the memory alarm lasts until the watermark is raised, and a max-length prevents it', () => {
  expect(notes(runWith(memoryAlarm), 'rabbitmq.alarm-cleared')).toEqual([]);
  expect(notes(runWith(memoryAlarm, { 'max-length': 5 }), 'rabbitmq.alarm')).toEqual([]);
  const set = { 'vm_memory_high_watermark.absolute': 40_000 };
  expect(
    handledBy(runFor(memoryAlarm, 15, [4, { kind: 'configure', process: 'rabbitmq', set }]), 'mailer'),
  ).toHaveLength(30);
});
