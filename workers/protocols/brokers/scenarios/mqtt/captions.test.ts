import { expect, test } from 'vitest';
import { SECOND } from '../../../../core/model/time.ts';
import type { JsonObject } from '../../../../core/util/json.ts';
import { applySettings } from '../../../../io/scenarios/settings.ts';
import { registry } from '../../../registry.ts';
import { notes, run } from '../../../../dev/testing/run.ts';
import { lastWill } from './last-will.ts';
import { session } from './session.ts';

function formsOf(key: string, set: JsonObject, seconds: number) {
  const done = run(applySettings(session, { set }, registry), seconds * SECOND);
  return [...new Set(notes(done, key).map(({ args }) => args['form']))];
}

test('with QoS 0 a message for a connected subscriber is passed on, and not queued', () => {
  expect(formsOf('broker.store', { qos: 0 }, 1)).toEqual(['passed']);
  expect(formsOf('broker.store', { qos: 1 }, 1)).toEqual([undefined]);
});

test('a producer that has too many messages unacknowledged holds the next one back', () => {
  expect(formsOf('broker.publish', {}, 1)).not.toContain('paced');
  expect(formsOf('broker.publish', { protocolVersion: '5', max_inflight_messages: 1, publishRate: 200 }, 1)).toContain(
    'paced',
  );
});

test('a clean session loses what it held as it ends, and later messages find no subscription', () => {
  expect(formsOf('broker.lose', { clean: true }, 4)).toEqual(['ended', 'unroutable']);
});

test('the last will of a client that has fallen silent says so, at the first check after 1.5 keep-alives', () => {
  expect(notes(run(lastWill, 5.9 * SECOND), 'mqtt.will')).toEqual([]);
  expect(notes(run(lastWill, 6.1 * SECOND), 'mqtt.will').map(({ args }) => args['form'])).toEqual(['silent']);
});
