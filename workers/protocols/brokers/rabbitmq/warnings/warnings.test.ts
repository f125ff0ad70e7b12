import { expect, test } from 'vitest';
import type { Scenario } from '../../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import type { JsonObject } from '../../../../core/util/json.ts';
import { warningsOf } from '../../../../io/scenarios/warnings.ts';
import { registry } from '../../../registry.ts';
import { binding, queue } from '../../scenarios/rabbitmq/build.ts';
import { deployment, quorum } from '../testing/deployment.ts';

const codesOf = (scenario: Scenario): readonly string[] =>
  warningsOf(scenario, registry).map(({ key }) => key.replace('warning.rabbitmq-', ''));
const file = (more: JsonObject): JsonObject => ({ definitions: { queues: [queue('work')], ...more } });
const classic = (says: JsonObject): JsonObject => file({ queues: [queue('work', says)] });
const policy = (definition: JsonObject, pattern = '.*'): JsonObject =>
  file({ policies: [{ name: 'p', pattern, definition }] });

test.each<[JsonObject, string]>([
  [{}, ''],
  [{ definitions: quorum({ 'x-delivery-limit': -1 }) }, ''],
  [{ definitions: quorum({ 'x-delivery-limit': -1 }), version: '3.13' }, 'refused'],
  [{ definitions: quorum({ 'x-max-priority': 5 }) }, 'refused'],
  [{ definitions: quorum({ 'x-overflow': 'reject-publish-dlx' }) }, 'overflow'],
  [{ definitions: quorum({ 'x-dead-letter-strategy': 'at-least-once' }) }, 'unsimulated'],
  [{ definitions: quorum(), priority: [9], version: '3.13' }, 'priority-ignored'],
  [classic({ 'x-delivery-limit': 3 }), 'refused'],
  [classic({ 'x-max-priority': 256 }), 'refused'],
  [classic({ 'x-message-ttl': '1000' }), 'refused'],
  [classic({ 'x-queue-type': 'stream' }), 'unsimulated'],
  [classic({ 'x-dead-letter-routing-key': 'dead' }), 'needs'],
  [classic({ 'x-dead-letter-exchange': 'dlx' }), 'no-such-exchange'],
  [{ ...classic({ 'x-max-priority': 5 }), priority: [9] }, 'priority-clamped'],
  [file({ exchanges: [{ name: 'x', type: 'x-consistent-hash' }] }), 'unsimulated'],
  [file({ bindings: [binding('amq.direct', 'wrok', 'k')] }), 'no-such-queue'],
  [file({ parameters: [{ component: 'shovel', name: 's' }] }), 'unsimulated'],
  [file({ queues: [{ name: 'work', vhost: 'prod' }] }), 'vhost-guessed'],
  [policy({ 'ha-mode': 'all' }), 'refused'],
  [{ ...policy({ 'ha-mode': 'all' }), version: '3.13' }, 'unsimulated'],
  [policy({ 'max-length': 2 }, '(a+)\\1'), 'pattern'],
  [policy({ 'max-length': 2, 'delivery-limit': 3 }), 'policy-skipped'],
  [{ vhost: 'prod' }, 'no-such-vhost'],
  [{ consumers: [] }, 'unread'],
  [{ replyTo: 'answers' }, 'unread'],
  [{ messageKeys: ['work', 'wrok'] }, 'unroutable'],
  [{ exchange: 'orders' }, 'no-such-exchange'],
  [{ messageBytes: 20_000_000 }, 'too-large'],
  [{ headers: [{ CC: 'work' }] }, 'refused'],
  [{ 'no-ack': true, prefetch: 1 }, 'no-effect'],
  [{ 'delivery-limit': 3 }, 'no-effect'],
  [{ heartbeat: 500 * MILLISECOND }, 'whole-seconds'],
  [{ consumer_timeout: SECOND }, 'consumer-timeout'],
  [{ addresses: ['p'] }, 'no-such-broker'],
  [{ brokers: [] }, 'no-broker'],
  [{ producers: ['broker'] }, 'broker-as-program'],
])('%j: %s', (config, codes) => expect(codesOf(deployment(config)).join(' ')).toBe(codes));

test.each([
  ['raft', 'no-raft'],
  ['tcp', 'no-tcp'],
])('a cluster without %s', (missing, code) => {
  const scenario = deployment({ definitions: quorum() }, { isCluster: true });
  expect(
    codesOf({ ...scenario, processes: scenario.processes.filter(({ protocol }) => protocol !== missing) }),
  ).toEqual([code]);
});
