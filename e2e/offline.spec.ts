// The page outlives its server: after the first visit its files are in the browser, and a newer version is only
// offered.
import { cpSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { once } from 'node:events';
import os from 'node:os';
import path from 'node:path';
import type { Page } from 'playwright/test';
import { pageServer, portOf } from './support/bundle.ts';
import { button, caption, cutByScissors, link, openScenario, reload, settle, visit, WORK } from './support/person.ts';
import { expect, test } from './support/test.ts';

test.use({ serviceWorkers: 'allow' });

/** Until the browser has all files of the page: nothing on the page says so. */
async function untilKept(page: Page): Promise<void> {
  await page.evaluate(() => navigator.serviceWorker.ready);
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated', null, WORK);
}

/** Lets the browser look for a newer version, and waits until it has all files of that one. */
async function untilNewerKept(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update();
    const newer = registration.installing;
    if (newer) await new Promise((changed) => newer.addEventListener('statechange', changed, { once: true }));
  });
}

test.describe('without a network', () => {
  test.use({ expectedComplaint: /Failed to load resource/ });

  test('a scenario that was opened once opens again, and a link can be cut', async ({ page, context }) => {
    await openScenario(page, 'routing-two-ways');
    await untilKept(page);
    await context.setOffline(true);
    await reload(page);
    await openScenario(page, 'routing-abilene', '10.3 s');
    await cutByScissors(page, 'DNVR–KSCY', 0.4);
    await expect(caption(page)).toContainText('You cut Denver–Kansas City');
    await button(page, 'Details').click();
    await expect(page.getByRole('tab', { name: 'Events' })).toBeVisible();

    await visit(page, '#/');
    await page.getByRole('link', { name: 'Help' }).click();
    await expect(page.getByRole('main').getByRole('img').first()).toHaveJSProperty('naturalWidth', 1280);
    await page.getByRole('link', { name: 'Glossary' }).first().click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Glossary');
  });
});

test('a new version is offered; until the page is loaded again, it goes on with its own files', async ({ page }) => {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'netsplit-'));
  const site = path.join(folder, 'any/folder');
  cpSync('dist', site, { recursive: true });
  const server = pageServer(folder);
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  try {
    await visit(page, `http://127.0.0.1:${portOf(server)}/any/folder/#/routing-two-ways?paused`);
    await untilKept(page);
    publishAnother(site);
    await untilNewerKept(page);
    const offer = button(page, 'Reload for the new version');
    await expect(offer).toBeVisible();
    await button(page, 'Details').click();
    await expect(page.getByRole('tab', { name: 'Events' })).toBeVisible();
    await offer.click();
    await expect(page.locator('script[src*="another-index"]')).toBeAttached(WORK);
    await settle(page);
    await expect(link(page, 'A–C')).toBeVisible();
    await expect(offer).toBeHidden();
  } finally {
    server.close();
    server.closeAllConnections();
    rmSync(folder, { recursive: true });
  }
});

/** Puts another build in the place of this one: all its scripts have other names. */
function publishAnother(site: string): void {
  const assets = path.join(site, 'assets');
  const scripts = readdirSync(assets).filter((name) => name.endsWith('.js'));
  for (const file of [
    ...scripts.map((name) => path.join(assets, name)),
    path.join(site, 'index.html'),
    path.join(site, 'service-worker.js'),
  ]) {
    const text = readFileSync(file, 'utf8').replace(/"version":"/, '$&another-');
    writeFileSync(
      file,
      text.replace(/[\w.-]+\.js\b/g, (name) => (scripts.includes(name) ? `another-${name}` : name)),
    );
  }
  for (const name of scripts) renameSync(path.join(assets, name), path.join(assets, `another-${name}`));
}
