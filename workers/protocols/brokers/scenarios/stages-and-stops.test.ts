// What the scenarios of MQTT and ZeroMQ about pipelines and graceful stops say, and what their suggestions lead to.
import { expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { actions } from '../../../dev/testing/small.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { builtinScenarios, registry } from '../../registry.ts';
import { metric, notes, run, violations } from '../../../dev/testing/run.ts';

test.each<[id: string, set: JsonObject, last: string, handled: number, lost: number]>([
  ['broker-mqtt-pipeline', {}, 'gallery', 17, 3],
  ['broker-mqtt-pipeline', { acknowledges: 'handled' }, 'gallery', 21, 0],
  ['broker-mqtt-shutdown', {}, 'archive', 12, 8],
  ['broker-mqtt-shutdown', { autosave_interval: SECOND }, 'archive', 19, 1],
  ['broker-zeromq-pipeline', {}, 'sink', 29, 7],
  ['broker-zeromq-pipeline', { handling: [150 * MILLISECOND, 150 * MILLISECOND, 0] }, 'sink', 36, 0],
  ['broker-zeromq-linger', {}, 'collector', 0, 10],
  ['broker-zeromq-linger', { LINGER: -1 }, 'collector', 10, 0],
  ['broker-zeromq-linger', { LINGER: 1000 }, 'collector', 0, 10],
])('%s with %j: %s handles %i messages, and %i are lost', (id, set, last, handled, lost) => {
  const scenario = applySettings(
    builtinScenarios.find((one) => one.id === id)!,
    { set },
    registry,
  );
  const done = run(scenario, scenario.horizon);
  expect({
    handled: notes(done, 'broker.handle').filter(({ node }) => node === last).length,
    lost: metric(done, 'messagesLost'),
    violations: violations(done),
  }).toEqual({ handled, lost, violations: [] });
});

test('a result is accounted for if its program crashes after publishing it, before TCP has it', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'broker-mqtt-pipeline')!;
  const { time } = notes(run(scenario, 2 * SECOND), 'broker.publish').find(({ node }) => node === 'resizer')!;
  const done = run(scenario, 2 * SECOND, actions([time, 1, { kind: 'crash', node: 'resizer' }]));
  expect(violations(done)).toEqual([]);
});
