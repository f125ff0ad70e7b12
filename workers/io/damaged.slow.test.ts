// Links and captures with something wrong in them are refused in a sentence, or they open and run.
import { deflateSync, inflateSync } from 'node:zlib';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { isSample } from '../dev/testing/scenarios.ts';
import { builtinScenarios, catalog, registry } from '../protocols/registry.ts';
import { captured } from './captures/testing/files.ts';
import { decodeText } from './text/encoding.ts';
import { readLink } from './recordings/share.ts';
import { damaged, EVENTS, faultOf, places } from './testing/damage.ts';
import { openScenario, fixture } from './testing/read.ts';

test('links', async () => {
  for (const [seed, link] of decodeText(fixture('release-0.1/links.txt')).trim().split('\n').entries()) {
    const [address, code = ''] = link.split('?r=');
    for (const text of fc.sample(damaged(inflateSync(Buffer.from(code, 'base64url')).toString()), {
      numRuns: isSample ? 5 : 20,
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
    for (const [place, byte] of fc.sample(fc.tuple(places, fc.nat(255)), { numRuns: isSample ? 25 : 100, seed: 1 })) {
      expect(
        await faultOf(() => openScenario('damaged.pcapng', file.with(place % file.length, byte), registry)),
        `${byte} at ${place % file.length}`,
      ).toBeNull();
    }
  },
);
