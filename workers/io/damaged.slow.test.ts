// Scenarios, links and captures with something wrong in them are refused in a sentence, or they open and run.
import { deflateSync, inflateSync } from 'node:zlib';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Kernel } from '../core/kernel/kernel.ts';
import { compareAddresses } from '../core/model/intervention.ts';
import type { Json } from '../core/util/json.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { builtinScenarios, catalog, registry } from '../protocols/registry.ts';
import { captured } from './captures/testing/files.ts';
import { decodeText } from './text/decode.ts';
import { InputError } from './text/input-error.ts';
import { readLink } from './recordings/share.ts';
import { openScenario, bytesOf, fixture } from './testing/read.ts';

const EVENTS = 150;
const SEED = 1;

/** What went wrong besides a refusal, or null. */
async function faultOf(open: () => Scenario | Promise<Scenario>): Promise<unknown> {
  try {
    const scenario = await open();
    const kernel = new Kernel({
      scenario,
      seed: 1,
      registry,
      interventions: scenario.interventions.toSorted((a, b) => compareAddresses(a.at, b.at)),
    });
    kernel.detail = { views: true, states: false };
    while (kernel.world.event < EVENTS && kernel.step());
    kernel.folds.chartReading(kernel.world, kernel.worldView);
    return kernel.halt?.key === 'kernel.fault' ? kernel.halt : null;
  } catch (error) {
    return error instanceof InputError ? null : error;
  }
}

const places = fc.noBias(fc.nat());
const odd = fc.constantFrom<Json | undefined>(undefined, null, true, -1, 0, 1, 0.5, 1e15, '', '__proto__', [], {});

/** A document in which one value is missing, odd, or another one of the same document. */
function damaged(text: string): fc.Arbitrary<string> {
  const values: Json[] = [];
  JSON.parse(text, (_key, value: Json) => (values.push(value), value));
  const own = places.map((place) => values[place % values.length]);
  return fc.tuple(places, fc.oneof(odd, own)).map(([place, value]) => {
    let left = place % (values.length - 1);
    return JSON.stringify(JSON.parse(text, (_key, old: Json) => (left-- === 0 ? value : old)));
  });
}

const small = builtinScenarios.filter(({ topology }) => topology.links.length <= 40);

test.each(small)('$id, with a fault in what runs on it', async (scenario) => {
  const { processes, workload, interventions } = scenario;
  for (const part of fc.sample(damaged(JSON.stringify({ processes, workload, interventions })), {
    numRuns: 20,
    seed: SEED,
  })) {
    const text = JSON.stringify({ ...scenario, ...JSON.parse(part) });
    expect(await faultOf(() => openScenario('damaged.json', bytesOf(text), registry)), `with ${part}`).toBeNull();
  }
});

test('links', async () => {
  for (const [seed, link] of decodeText(fixture('release-0.1/links.txt')).trim().split('\n').entries()) {
    const [address, code = ''] = link.split('?r=');
    for (const text of fc.sample(damaged(inflateSync(Buffer.from(code, 'base64url')).toString()), {
      numRuns: 20,
      seed,
    })) {
      const changed = `${address}?r=${deflateSync(text).toString('base64url')}`;
      expect(await faultOf(async () => (await readLink(changed, catalog)).scenario), `with ${text}`).toBeNull();
    }
  }
});

test.each(['routing-ring', 'balance', 'broker-work-queue', 'coordination-lock'])(
  'a capture of %s with one byte changed',
  async (id) => {
    const file = captured(
      builtinScenarios.find((scenario) => scenario.id === id)!,
      EVENTS,
    );
    for (const [place, byte] of fc.sample(fc.tuple(places, fc.nat(255)), { numRuns: 100, seed: SEED })) {
      expect(
        await faultOf(() => openScenario('damaged.pcapng', file.with(place % file.length, byte), registry)),
        `${byte} at ${place % file.length}`,
      ).toBeNull();
    }
  },
);
