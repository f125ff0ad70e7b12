import { expect, test } from 'vitest';
import { catalog } from '../../../../workers/protocols/registry.ts';
import { createSimulator } from '../../../../workers/service/simulator.ts';
import { loadDeferredTexts, loadProtocols } from '../../../base/i18n/text.ts';
import { offeredSettings } from './vocabulary.ts';

/** "component / label" of each setting that a task can allow, by the setting's name. */
async function labelsIn(id: string): Promise<{ readonly [name: string]: string }> {
  const scenario = (await catalog.scenario(id))!;
  await Promise.all([loadDeferredTexts(), loadProtocols(scenario.processes.map(({ protocol }) => protocol))]);
  const variables = await createSimulator(catalog).variables({ scenario });
  const offered = offeredSettings(
    scenario,
    variables.map(({ parameter }) => parameter),
  );
  return Object.fromEntries(
    offered.map(({ parameter, component, label }) => [parameter.name, `${component} / ${label}`]),
  );
}

test('a system’s settings stand under their parts, with the inspector’s labels', async () => {
  const labels = await labelsIn('system-checkout');
  expect(labels).toMatchObject({
    'api.count': 'api (Service) / Instances',
    'lb.healthInterval': 'lb (Load balancer) / Health check interval',
    'orders.linger.ms': 'orders (Kafka) / linger.ms',
    'links.latency': 'All links / Latency',
    'links.shape': 'All links / Topology',
    until: 'null / Duration',
  });
  expect(labels).not.toHaveProperty(['links.between.latency']);
  expect(new Set(Object.values(labels)).size).toBe(Object.keys(labels).length);
});

test('links between regions are offered where there are regions', async () => {
  expect((await labelsIn('system-raft-regions'))['links.between.latency']).toBe('Links between regions / Latency');
});

test('the settings of other scenarios stand under their protocols', async () => {
  expect((await labelsIn('application-layers'))['timeoutMin']).toMatch(/^TCP \/ [A-Z]/);
});
