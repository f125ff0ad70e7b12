// The scenarios of systems and of the examples are written in the short form. The page loads them expanded:
// `npx vitest run workers/dev/expanded -u` writes those files.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { expandShort } from '../io/scenarios/short/expand.ts';
import { registry } from '../protocols/registry.ts';

const FOLDER = 'workers/protocols/systems/scenarios';
const inGalleryOrder = [
  'checkout',
  'cache-stampede',
  'metastable',
  'retry-amplification',
  'fan-out',
  'chain-or-queue',
  'connection-pool',
  'late-autoscaler',
  'scale-out',
  'grpc-one-pod',
  'raft-regions',
  'dual-write',
  'saga',
];

test('the built-in systems are what their short forms expand to, without a warning', async () => {
  const all = inGalleryOrder.map((name) =>
    expandShort(parse(readFileSync(`${FOLDER}/${name}.yaml`, 'utf8')), registry),
  );
  expect(all.flatMap(({ warnings }) => warnings)).toEqual([]);
  const [first, ...lines] = all.map(({ scenario }) => JSON.stringify(scenario));
  await expect(`${first}\n`).toMatchFileSnapshot(`../../${FOLDER}/checkout.expanded.json`);
  await expect(`[\n${lines.join(',\n')}\n]\n`).toMatchFileSnapshot(`../../${FOLDER}/expanded.json`);
});

test('so are the tests of Maelstrom', async () => {
  const folder = 'workers/protocols/maelstrom/scenarios';
  const lines = ['broadcast', 'lost-message', 'tree'].map((name) =>
    JSON.stringify(expandShort(parse(readFileSync(`${folder}/${name}.yaml`, 'utf8')), registry).scenario),
  );
  await expect(`[\n${lines.join(',\n')}\n]\n`).toMatchFileSnapshot(`../../${folder}/expanded.json`);
});

test('so are the scenarios that the examples declare', async () => {
  const lines = registry.flatMap(({ protocol: { name }, code }) => {
    const document = { id: `algorithm-${name}`, ...code?.scenario, run: name };
    return code ? [JSON.stringify(expandShort(document, registry).scenario)] : [];
  });
  await expect(`[\n${lines.join(',\n')}\n]\n`).toMatchFileSnapshot('../protocols/algorithms/scenarios/expanded.json');
});
