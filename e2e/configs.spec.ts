// The configuration file of a real system, opened on the page.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { button, openFile, openGallery, WORK } from './support/person.ts';
import { expect, test } from './support/test.ts';

test('an nginx upstream opens as a running system, which names what was left out', async ({ page }) => {
  const buffer = Buffer.from('upstream api { server a:80 weight=2; server b:80; keepalive 8; }');
  await openFile(page, { name: 'nginx.conf', mimeType: 'text/plain', buffer });
  await expect(page.getByRole('alert').filter({ hasText: 'Left out of the nginx file' })).toContainText('keepalive');
  await expect(page.getByText('4 workers, 50ms')).toBeVisible();
});

test('manifests that are chosen together with a README are all read, and the README is named', async ({ page }) => {
  const manifests = ['cart', 'search', 'web'].map((name) => ({
    name: `${name}.yaml`,
    text: `apiVersion: v1\nkind: Pod\nmetadata: { name: ${name} }\nspec: { containers: [{ name: app, image: ${name} }] }`,
  }));
  const files = [{ name: 'README.md', text: '# Shop' }, ...manifests];
  await openGallery(page);
  await page
    .locator('input[type=file]')
    .first()
    .setInputFiles(files.map(({ name, text }) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })));
  await expect(page.getByRole('dialog')).toContainText(/skipped: .?README\.md/);
  await button(page, 'Open').click();
  await expect(page.locator('[data-part=cart], [data-part=search], [data-part=web]')).toHaveCount(3);
});

test('a dropped folder gives its Compose file with what that includes', async ({ page }, { outputDir }) => {
  const folder = path.join(outputDir, 'shop');
  mkdirSync(path.join(folder, 'stores'), { recursive: true });
  writeFileSync(path.join(folder, 'compose.yaml'), 'include: [stores/db.yaml]\nservices: { web: { image: shop } }');
  writeFileSync(path.join(folder, 'stores/db.yaml'), 'services: { orders: { image: postgres } }');
  await openGallery(page);
  // Only the browser itself can make the entries of a folder.
  const browser = await page.context().newCDPSession(page);
  const data = { items: [], files: [folder], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const) {
    await browser.send('Input.dispatchDragEvent', { type, x: 400, y: 400, data });
  }
  await button(page, 'Open').click();
  await expect(button(page, 'Arrow from web to orders: calls')).toBeAttached(WORK);
});
