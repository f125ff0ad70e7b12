// From a capture to a system that can be changed.
import { isAccessible } from './support/accessible.ts';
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
    await expect(page.getByRole('row', { name: /^10\.1\.0\.4\// })).toContainText(/22(\.\d)?ms \| 22(\.\d)?ms/, WORK);
    await expect(
      page
        .getByRole('region', { name: 'System', exact: true })
        .getByRole('button', { name: /^10\.1\.0\.3/ })
        .first(),
    ).toBeVisible();
  },
);

test('a trace gives a prediction, which asks for the number that it rests on', async ({ page }) => {
  await openGallery(page);
  const chooser = page.waitForEvent('filechooser');
  await button(page, 'Open a file').click();
  await (await chooser).setFiles('workers/io/fixtures/models/trace-narrow-spread.json');
  await page.getByRole('dialog').getByRole('button', { name: 'Open', exact: true }).click();
  await button(page, 'Simulate this setting').click();
  await button(page, 'Compare and predict').click(WORK);
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('row', { name: /^p99 149 ms/ })).toBeVisible();
  await expect(dialog).toContainText('This rests on assumed numbers of workers', WORK);
  await isAccessible(page);
  await dialog.getByLabel('Highest acceptable p99').fill('1000');
  await dialog.getByLabel(/even\.workers.*What is the real number/).fill('10');
  await page.keyboard.press('Enter');
  // Ten workers of 100 ms serve 100 requests a second.
  await expect(dialog).toContainText(/with (9\d|10\d)[.\d]* requests per second done.*even gives way first/, WORK);
  await expect(dialog).toContainText('set by you');
  await expect(dialog).not.toContainText('This rests on assumed');
});

test('workers that a trace cannot tell from blocking ones are freed by a switch', async ({ page }) => {
  await openGallery(page);
  const chooser = page.waitForEvent('filechooser');
  await button(page, 'Open a file').click();
  await (await chooser).setFiles('workers/io/fixtures/models/trace-two-routes.json');
  await page.getByRole('dialog').getByRole('button', { name: 'Open', exact: true }).click();
  await button(page, 'Simulate this setting').click();
  await button(page, 'Compare and predict').click(WORK);
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('switch', { name: /^shop blocks in calls/ }).click();
  await expect(dialog.getByRole('switch', { name: /^shop blocks in calls/ })).not.toBeChecked(WORK);
  await expect(dialog.getByRole('switch', { name: /blocks in calls/ })).toHaveCount(1);
});
