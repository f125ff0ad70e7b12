// From the capture of a run whose settings are known back to a run with the same ones.
import { expect, test } from 'vitest';
import { readScenario } from '../scenarios/scenario.ts';
import type { JsonObject } from '../../core/util/json.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import { readCapture } from '../captures/read.ts';
import { captured } from '../captures/testing/files.ts';
import { simulated } from './simulate.ts';

function settingOf(
  id: string,
  protocol: string,
  events = 600,
  set: JsonObject = {},
): { readonly [name: string]: unknown } {
  const own = builtinScenarios.find((one) => one.id === id)!;
  const scenario = {
    ...own,
    processes: own.processes.map((process) =>
      process.protocol === protocol ? { ...process, config: { ...process.config, ...set } } : process,
    ),
  };
  const found = readScenario(
    JSON.parse(JSON.stringify(simulated(readCapture(`${id}.pcapng`, captured(scenario, events))!, registry))),
    registry,
  );
  return found.processes.find((process) => process.protocol === protocol)!.config;
}

test('a broker gets its queue, its programs and their pace again', () => {
  // Of the scenario: 6 messages a second of 200 bytes, 3 at a time, 450 ms each.
  const config = settingOf('broker-work-queue', 'rabbitmq');
  expect(config).toMatchObject({
    brokers: ['broker'],
    producers: ['shop'],
    consumers: ['w1', 'w2'],
    consume: ['work', 'work'],
    prefetch: 3,
    messageBytes: 200,
    confirms: true,
    heartbeat: SECOND,
  });
  expect(config['publishRate']).toBeCloseTo(6, 0);
  expect((config['handling'] as readonly number[]).map((time) => Math.round(time / MILLISECOND / 10))).toEqual([
    45, 45,
  ]);
});

test('an MQTT broker gets its topics, subscriptions and quality of service again', () => {
  expect(settingOf('broker-session', 'mqtt')).toMatchObject({
    messageKeys: ['labels'],
    subscriptions: ['labels'],
    qos: 1,
    subscriptionQos: 1,
    clean: false,
    keepalive: 10 * SECOND,
  });
});

test('MQTT 5 keeps its session, and QoS 2 its handling time', () => {
  const set = { protocolVersion: '5', sessionExpiryInterval: 60 * SECOND, qos: 2, subscriptionQos: 2 };
  const config = settingOf('broker-session', 'mqtt', 600, { ...set, handling: [100 * MILLISECOND] });
  expect(config).toMatchObject(set);
  expect(Number(config['handling']) / SECOND).toBeCloseTo(0.1, 1);
});

test('Kafka gets its brokers, partitions, keys and group again', () => {
  const config = settingOf('broker-dead-consumer', 'kafka', 2000);
  expect(config).toMatchObject({
    brokers: { length: 3 },
    consumers: { length: 2 },
    topic: 'orders',
    'num.partitions': 2,
    'default.replication.factor': 3,
    acks: 'all',
    messageKeys: ['ada', 'dee'],
    messageBytes: 200,
    'session.timeout.ms': 10_000,
  });
  expect(config['publishRate']).toBeCloseTo(8, 0);
});

test('of other protocols, whoever asks goes on asking as often', () => {
  expect(settingOf('message-page-load', 'service')['clients']).toHaveLength(1);
});
