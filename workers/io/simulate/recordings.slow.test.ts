// Captures, access logs and manifests, on their way to a model.
import { expect, test } from 'vitest';
import type { Scenario } from '../../core/model/scenario.ts';
import { registry } from '../../protocols/registry.ts';
import { runOf } from '../../protocols/systems/testing/system.ts';
import { asScenario } from '../file.ts';
import { warningsOf } from '../scenarios/warnings.ts';
import { loaded } from '../testing/load.ts';
import { withDeployment } from './deployment.ts';
import { simulated } from './simulate.ts';

const open = async (name: string, text?: string) => asScenario(await loaded(name, text));
const fit = async (name: string, text?: string) => simulated(await open(name, text), registry);
const documentOf = ({ source }: Scenario) => source!.document;

test('a client’s pause before its next request is no delay of the network', async () => {
  expect(documentOf(await fit('models/pause-taken-for-delay.pcap'))).toMatchObject({
    recorded: { endpoints: [{ recorded: { p50: '300us' } }] },
  });
});

test('a proxy and its application on one machine are one chain', async () => {
  const model = await fit('models/proxy-over-loopback.pcap');
  expect(documentOf(model)['parts']).toMatchObject({
    '192.0.2.2': { endpoints: { 'GET /a': [{ work: { max: '470us' } }, { call: '127.0.0.1:5000/GET /a' }] } },
  });
  expect(model.topology.nodes).toHaveLength(3);
  expect(documentOf(model)).not.toHaveProperty('recorded.leftOut');
  expect(warningsOf(model, registry).map(({ key }) => key)).toContain('warning.guessed-proxy');
});

test('a short recording keeps the number of requests to each host', async () => {
  const calls = runOf(await fit('models/page-load.pcap'), ['service.call']).notes('service.call');
  expect([2, 3, 4, 5].map((host) => calls.filter(({ to }) => to === `192.0.2.${host}`).length)).toEqual([12, 1, 1, 1]);
});

test('a protocol that is not simulated is named', async () => {
  await expect(fit('models/zeromq-pub-sub.pcap')).rejects.toThrow('ZeroMQ');
});

test('a call that its caller gave up becomes a timeout, and no error of the callee', async () => {
  expect(documentOf(await fit('models/otlp-client-timeout.json'))).toMatchObject({
    parts: { web: { endpoints: { 'GET /': [{}, { timeout: '20ms' }] } } },
    recorded: { endpoints: [{ simulated: { p50: '100ms', failed: 0 } }, { simulated: { failed: 1 } }] },
  });
});

const logOf = (line: (second: string, path: string, seconds: number) => string): string =>
  Array.from({ length: 40 }, (_, at) =>
    line(String(10 + at), at % 2 ? `/items/${at}?key=hunter2` : '/', at % 2 ? 0.25 : 0.02),
  ).join('\n');

const nginxLog = logOf(
  (second, path, seconds) =>
    `192.0.2.1 - - [01/Feb/2026:10:00:${second} +0000] "GET ${path} HTTP/1.1" 200 5 "-" "curl 8.123 x" ${seconds.toFixed(3)}`,
);
const caddyLog = logOf((second, uri, duration) =>
  JSON.stringify({ ts: 1_770_000_000.5 + Number(second), request: { method: 'GET', uri }, duration, status: 200 }),
);

test.each([nginxLog, caddyLog])('an access log with durations gives endpoints with their times (%#)', async (log) => {
  const model = await fit('access.log', log);
  expect(documentOf(model)['parts']).toMatchObject({
    server: { endpoints: { 'GET /': [{ work: { max: '20ms' } }], 'GET /items/{id}': [{ work: { min: '250ms' } }] } },
  });
  expect(JSON.stringify(model)).not.toContain('hunter2');
});

test.each(['"-"', '""', 'null'])('a first request with the duration %s is left out of its log', async (missing) => {
  const model = await fit('access.log', caddyLog.replace('"duration":0.02', `"duration":${missing}`));
  expect(documentOf(model)['parts']).toMatchObject({ server: { endpoints: { 'GET /': [{ work: { min: '20ms' } }] } } });
});

test('manifests give the model of a recording its instances', async () => {
  const manifest = (name: string): string =>
    `apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: ${name} }\nspec: { replicas: 4 }`;
  const model = await fit('access.log', nginxLog);
  const [known, other] = await Promise.all(['shop-server', 'mail'].map((name) => open('app.yaml', manifest(name))));
  expect(documentOf(withDeployment(model, known!, registry))).toMatchObject({ parts: { server: { count: 4 } } });
  expect(warningsOf(withDeployment(model, other!, registry), registry)).toContainEqual({
    key: 'warning.not-deployed',
    args: { names: ['server'] },
  });
});
