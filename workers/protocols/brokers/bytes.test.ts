import { expect, test } from 'vitest';
import { SECOND } from '../../core/model/time.ts';
import { eventsWithStates, setupOf } from '../../dev/testing/small.ts';
import { registry } from '../registry.ts';
import { lastWill } from './scenarios/mqtt/last-will.ts';
import { BROKER_EVENTS, wrongMessageSizes } from './testing/sizes.ts';

test('a message of MQTT 5, which has properties and reasons, has as many bytes as the run says', () => {
  const config = {
    protocolVersion: '5',
    qos: 2,
    subscriptionQos: 2,
    willDelayInterval: SECOND,
    sessionExpiryInterval: 60 * SECOND,
  };
  const processes = lastWill.processes.map((process) =>
    process.protocol === 'mqtt' ? { ...process, config: { ...process.config, ...config } } : process,
  );
  const scenario = { ...lastWill, processes };
  expect(wrongMessageSizes(scenario, eventsWithStates(setupOf(scenario, registry), BROKER_EVENTS))).toEqual([]);
});
