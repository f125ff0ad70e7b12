// From a capture to a system that can be changed.
import { button, openGallery, WORK } from './support/person.ts';
import { expect, test } from './support/test.ts';

test(
  'a capture is simulated with each host in its role, beside its own rates and latencies',
  { tag: '@journey' },
  async ({ page }) => {
    await openGallery(page);
    const chooser = page.waitForEvent('filechooser');
    await button(page, 'Open a file').click();
    await (await chooser).setFiles('workers/io/fixtures/recorded/three-hosts.pcap');
    const open = page.getByRole('dialog').getByRole('button', { name: 'Open', exact: true });
    await open.click();
    await button(page, 'Simulate this setting').click();
    await expect(page.getByRole('row', { name: /10\.1\.0\.2 → 10\.1\.0\.4/ })).toContainText('22ms | 22ms', WORK);
    await expect(
      page
        .getByRole('region', { name: 'System', exact: true })
        .getByRole('button', { name: /^10\.1\.0\.3/ })
        .first(),
    ).toBeVisible();
  },
);
