// The warnings of MQTT and ZeroMQ: each set-up gives exactly the one that names its fault.
import { expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import type { JsonObject } from '../../core/util/json.ts';
import { actions, lineOf, scenarioOf } from '../../dev/testing/small.ts';
import { warningsOf } from '../../io/scenarios/warnings.ts';
import { writtenWarning } from '../../io/scenarios/written-warning.ts';
import { registry } from '../registry.ts';

function codesOf(protocol: string, nodes: readonly string[], config: JsonObject, carries = [protocol]): string[] {
  const processes = [
    { protocol: 'tcp', nodes: 'all', config: { carries } },
    { protocol, nodes, config: { producers: ['p'], consumers: ['c'], ...config } },
  ] as const;
  const interventions = actions([SECOND, { kind: 'crash', node: 'p', disk: 'synced' }]);
  const scenario = scenarioOf(lineOf(['p', 'b', 'c']), processes, { interventions });
  return warningsOf(scenario, registry).map((warning) => writtenWarning(warning).code);
}

const five = { protocolVersion: '5' };
const flood = { publishRate: 1000, messageBytes: 1000, handling: [10 * MILLISECOND] };

test.each<[JsonObject, ...string[]]>([
  [{}],
  [{ broker: '' }, 'mqtt-no-broker'],
  [{ producers: [] }, 'no-producer'],
  [{ producers: ['p', 'b'] }, 'mqtt-broker-as-client'],
  [{ receiveMaximum: 5 }, 'mqtt-needs-5'],
  [{ keepalive: 1500 * MILLISECOND }, 'mqtt-whole-seconds'],
  [{ ...five, clean: false }, 'mqtt-session-ends'],
  [{ ...five, willTopic: 'w', willDelayInterval: SECOND }, 'mqtt-will-delay'],
  [{ autosave_interval: SECOND }, 'mqtt-autosave'],
  [{ subscriptions: ['a/#/b'] }, 'mqtt-filter', 'mqtt-unread'],
  [{ messageKeys: ['a/+'] }, 'mqtt-topic'],
  [{ messageKeys: ['$SYS/x'], subscriptions: ['$SYS/#'] }, 'mqtt-reserved-topic'],
  [{ subscriptions: ['other'] }, 'mqtt-unread'],
  [{ clientId: 'one' }, 'mqtt-same-client-id'],
  [{ resultTopics: ['done'] }, 'mqtt-loop'],
  [{ consumers: ['c', 'p'], subscriptions: ['data/+', 'replies/%c'], resultTopics: ['replies/%o', ''] }],
  [flood, 'mqtt-backlog'],
  [{ ...flood, qos: 1, subscriptionQos: 1 }],
  [{ persistence: true, clean: false, subscriptions: ['$share/g/#'] }, 'mqtt-shared-not-saved'],
  [{ clean: false, willTopic: 'w' }, 'mqtt-will-on-takeover'],
  [{ clean: false, willTopic: 'w', mosquittoQuirks: true }],
])('MQTT with %j', (config, ...codes) => {
  expect(codesOf('mqtt', ['p', 'b', 'c'], { broker: 'b', ...config }).toSorted()).toEqual(codes);
});

test.each<[JsonObject, ...string[]]>([
  [{}],
  [{ consumers: ['c', 'b'] }, 'program-absent'],
  [{ binds: 'ends' }, 'zeromq-alone'],
  [{ consumers: [] }, 'zeromq-unnamed'],
  [{ consumers: ['c', 'p'] }, 'zeromq-both'],
  [{ ROUTER_MANDATORY: true }, 'zeromq-option'],
  [{ pattern: 'REQ/REP', REQ_RELAXED: true }, 'zeromq-uncorrelated'],
  [{ pattern: 'REQ/REP', REQ_RELAXED: true, REQ_CORRELATE: true }],
  [{ pattern: 'REQ/REP', workers: ['c'] }, 'zeromq-workers'],
  [{ pattern: 'PUB/SUB', SUBSCRIBE: ['a'], messageKeys: ['b'] }, 'zeromq-unmatched'],
  [{ pattern: 'REQ/REP', REQ_RELAXED: true, REQ_CORRELATE: true, SNDHWM: 1 }, 'zeromq-rep-race'],
  [{ SNDBUF: 100 }, 'zeromq-sndbuf-small'],
  [{ SNDBUF: 4_000_000 }, 'zeromq-sndbuf-large'],
  [flood, 'zeromq-backlog'],
])('ZeroMQ with %j', (config, ...codes) => {
  expect(codesOf('zeromq', ['p', 'c'], config)).toEqual(codes);
});

test('a protocol that TCP does not carry is warned of', () => {
  expect(codesOf('zeromq', ['p', 'c'], {}, [])).toEqual(['program-without-tcp']);
});
