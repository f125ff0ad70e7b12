// The built command and the page load only the protocols that a system needs, while unit tests have them all.
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { button, offerFile, WORK } from './support/person.ts';
import { expect, test } from './support/test.ts';

/** A system with every key that looks protocols up. */
function systemWith(store: object, arrow: string, more: object = {}): string {
  return JSON.stringify({
    parts: { visitors: { is: 'clients', rate: '10/s', calls: 'api' }, api: { is: 'service', [arrow]: 'store' }, store },
    events: [{ at: '1s', configure: 'api', set: { work: '20ms' }, for: '500ms' }],
    expect: 'done > 0',
    suggestion: { label: 'Crash', do: { crash: 'store' } },
    until: '2s',
    ...more,
  });
}

const systems = {
  shop: readFileSync(new URL('fixtures/shop.yaml', import.meta.url), 'utf8').replace('120s', '2s'),
  ...Object.fromEntries(['kafka', 'rabbitmq', 'mqtt'].map((is) => [is, systemWith({ is }, 'publishes')])),
  ...Object.fromEntries(['cache', 'database', 'raft'].map((is) => [is, systemWith({ is, count: 3 }, 'calls')])),
  tcp: systemWith({ is: 'service' }, 'calls', { transport: 'tcp' }),
};

for (const [name, text] of Object.entries(systems)) {
  test(`the system “${name}” runs in the built command, and opens on the page`, async ({ page }, info) => {
    const file = info.outputPath(`${name}.yaml`);
    writeFileSync(file, text);
    const { stdout, stderr } = spawnSync(process.execPath, ['build/netsplit.js', 'run', file, '--json'], {
      encoding: 'utf8',
    });
    expect(stdout, stderr).toContain('"expectations"');
    expect(JSON.parse(stdout).headline.done).toBeGreaterThan(0);

    await offerFile(page, file);
    await expect(button(page, /^visitors\b.*Clients/)).toBeVisible(WORK);
  });
}

test('the button of a suggested fault with `for` also ends the fault', async ({ page }, info) => {
  const file = info.outputPath('brief.yaml');
  const suggestion = { at: '2s', do: { crash: 'store', for: '2s' } };
  writeFileSync(file, systemWith({ is: 'service' }, 'calls', { suggestion, until: '8s' }));
  await offerFile(page, file);
  await button(page, /Crash store · Restart store after 2/).click();
  await expect(page.getByRole('row', { name: /^Outage/ })).toContainText(/0\sms→[\d.]+\ss/, WORK);
});
