// Settings that are changed while a run plays.
import { expect, test } from 'vitest';
import { SECOND } from '../../../core/model/time.ts';
import { at, metric, notes, run, violations } from '../../../dev/testing/run.ts';
import type { Message } from '../mqtt/state.ts';
import { prefetch } from './rabbitmq/prefetch.ts';
import { sensors } from './mqtt/sensors.ts';

test('a new prefetch takes the backlog from a slow worker, and nothing is handled twice', () => {
  const done = run(prefetch, 10 * SECOND, [
    at(SECOND, { kind: 'configure', process: 'rabbitmq', set: { prefetch: 1 } }),
  ]);
  expect(notes(done, 'broker.return').length).toBeGreaterThan(3);
  expect([metric(done, 'messagesHandled'), metric(done, 'messagesHandledAgain'), violations(done)]).toEqual([
    metric(done, 'messagesPublished'),
    0,
    [],
  ]);
});

test.each([
  ['connected', []],
  ['disconnected', ['disconnect', 'connect']],
])('with a higher QoS at both ends, set while the screen is %s, the cut loses nothing', (_how, requests) => {
  const raise = at(SECOND, { kind: 'configure', process: 'mqtt', set: { qos: 1, subscriptionQos: 1 } });
  const asked = requests.map((kind, place) =>
    at((0.9 + 0.2 * place) * SECOND, { kind: 'request', node: 'screen', process: 'mqtt', request: { kind } }),
  );
  const done = run(
    {
      ...sensors,
      interventions: [raise, ...asked, ...sensors.interventions].toSorted((a, b) => a.at.time - b.at.time),
    },
    40 * SECOND,
  );
  const delivered = done.events.flatMap(({ node, process, input }) =>
    node === 'screen' && process === 'mqtt' && input.kind === 'receive' ? [input.message as Message] : [],
  );
  expect([...new Set(delivered.flatMap((message) => (message.kind === 'PUBLISH' ? [message.qos] : [])))]).toEqual([
    0, 1,
  ]);
  // Two were published while it was away, and still with the old subscription.
  expect([metric(done, 'messagesLost'), violations(done)]).toEqual([requests.length > 0 ? 2 : 0, []]);
});

test('checks that depend on the QoS say at which event it was changed, and the others go on', () => {
  const { kernel, events } = run({ ...sensors, interventions: [] }, 2 * SECOND, [
    at(SECOND, { kind: 'configure', process: 'mqtt', set: { qos: 1 } }),
  ]);
  const change = events.find(
    ({ input }) => input.kind === 'intervention' && input.intervention.do.kind === 'configure',
  );
  const lapses = kernel.folds.checks.invariants.map(
    (invariant, place) => invariant.lapsedAt?.(kernel.world.folds[place]!) ?? null,
  );
  expect(new Set(lapses)).toEqual(new Set([change?.event, null]));
});
