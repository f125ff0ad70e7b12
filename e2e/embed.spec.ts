// Runs inside a course's own page, which has another origin than Netsplit.
import { readFile } from 'node:fs/promises';
import type { FrameLocator, Page } from 'playwright/test';
import { BufferSource, Input, MP4, WEBM } from 'mediabunny';
import { button, cutByScissors, now, openScenario, settle, standsAt, WORK } from './support/person.ts';
import { openHost } from './support/host.ts';
import { expect, test } from './support/test.ts';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

const LISTENER = `<script>
  window.heard = [];
  addEventListener('message', ({ data }) => heard.push(data));
</script>`;

const heard = (page: Page): Promise<readonly object[]> => page.evaluate('heard');
const send = (page: Page, message: object): Promise<void> =>
  page.evaluate((data) => frames[0]!.postMessage(data, '*'), message);

async function frameOf(page: Page, index = 0): Promise<FrameLocator> {
  const frame = page.frameLocator('iframe').nth(index);
  await expect(frame.locator('main')).toHaveAttribute('data-idle', 'true', WORK);
  return frame;
}

test('the embed code shows the run paused, as its host looks, and opens it in Netsplit', async ({ page, context }) => {
  await openScenario(page, 'routing-two-ways', '12 s');
  await cutByScissors(page, 'A–C', 0.5);
  const { event } = await now(page);
  await button(page, 'Share').click();
  await button(page, 'Copy embed code').click();
  await expect(page.getByText('The embed code is on the clipboard.')).toBeVisible(WORK);
  const code = await page.evaluate(() => navigator.clipboard.readText());

  await openHost(page, `<html lang="zh-CN"><body style="color: #eee; background: #111">${code}`);
  const frame = await frameOf(page);
  await expect(frame.locator('html')).toHaveAttribute('data-theme', 'dark');
  await expect(frame.getByRole('button', { name: '播放', exact: true })).toBeVisible();
  await page.evaluate(() => (document.documentElement.lang = 'en'));
  await expect(frame.locator('main')).toHaveAttribute('data-event', String(event));
  await frame.getByRole('button', { name: 'Step forward' }).click();
  await expect(frame.locator('main')).toHaveAttribute('data-event', String(event + 1));

  const [tab] = await Promise.all([
    context.waitForEvent('page'),
    frame.getByRole('link', { name: 'Open in Netsplit' }).click(),
  ]);
  await standsAt(tab, event + 1);
  await expect(tab.getByRole('button', { name: /^Link A–C, .*cut/ })).toBeAttached();
});

test('of ten frames without storage only those in view work, and wheel and keys stay with the host', async ({
  page,
  baseURL,
}) => {
  await page.addInitScript(() => {
    for (const name of ['localStorage', 'sessionStorage', 'indexedDB']) {
      Object.defineProperty(window, name, {
        get() {
          throw new DOMException('Refused', 'SecurityError');
        },
      });
    }
  });
  const iframe = `<iframe src="${baseURL}?embed&metrics#/raft-election" width="320" height="480" style="display: block; margin-bottom: 900px"></iframe>`;
  await openHost(page, LISTENER + iframe.repeat(10));
  const frame = await frameOf(page);
  for (const name of ['Step back', 'Play', 'Step forward']) {
    await expect(frame.getByRole('button', { name, exact: true })).toBeInViewport({ ratio: 1 });
  }
  await expect(frame.getByRole('region', { name: 'Live metrics' })).toBeVisible();
  // Nodes overlap on a lower stage.
  expect((await frame.locator('.stage').boundingBox())?.height).toBeGreaterThan(250);
  await expect(frame.getByRole('alert')).toHaveCount(0);
  await expect(page.frameLocator('iframe').nth(9).locator('#root')).toBeEmpty();
  expect(await page.evaluate(() => document.activeElement?.tagName)).toBe('BODY');

  await send(page, { netsplit: 'play' });
  await expect(frame.getByRole('button', { name: 'Pause' })).toBeVisible();
  await page.mouse.move(160, 150);
  const turnWheel = async (): Promise<number> => {
    await page.mouse.wheel(0, 20);
    return page.evaluate(() => scrollY);
  };
  await expect.poll(turnWheel).toBeGreaterThan(0);
  await page.evaluate(() => scrollTo(0, 1380));
  await frameOf(page, 1);
  await expect(frame.getByRole('button', { name: 'Play', exact: true })).toBeAttached();
  expect((await heard(page)).filter((message) => JSON.stringify(message).includes('ready'))).toHaveLength(2);
});

test('the parent, and no other frame, moves a lesson and hears of its steps and tasks', async ({ page, baseURL }) => {
  const iframe = `<iframe src="${baseURL}?embed#/raft-election?lesson=who-leads" width="800" height="600"></iframe>`;
  await openHost(page, `${LISTENER}${iframe}<iframe srcdoc="other"></iframe>`);
  const frame = await frameOf(page);
  await expect.poll(() => heard(page), WORK).toContainEqual({ netsplit: 'ready' });
  const other = page.frames().find((each) => each.url() === 'about:srcdoc')!;
  await other.evaluate(() => parent.frames[0]!.postMessage({ netsplit: 'go-to', step: 999 }, '*'));
  await send(page, { netsplit: 'jump' });
  await send(page, { netsplit: 'go-to', step: 6 });
  await expect
    .poll(() => heard(page), WORK)
    .toContainEqual(expect.objectContaining({ netsplit: 'step-reached', step: 6 }));
  expect((await heard(page)).filter((message) => 'text' in message)).toEqual([
    { netsplit: 'error', text: 'The commands are go-to, play, pause and appearance.' },
  ]);
  await frame.getByRole('button', { name: /^S\d, leader/i }).click();
  await frame.getByRole('button', { name: /^Crash/ }).click();
  await expect.poll(() => heard(page), WORK).toContainEqual({ netsplit: 'task-done', step: 6 });
});

test('a range of a run is exported as a GIF and as a video, and the playhead stays', async ({ page }) => {
  await openScenario(page, 'raft-election', '1 s');
  const before = await now(page);
  await button(page, 'More').click();
  await page.getByRole('menuitem', { name: 'Export animation' }).click();
  const exported = async (format: string): Promise<Buffer> => {
    await page.getByLabel('Format').selectOption(format);
    const [file] = await Promise.all([page.waitForEvent('download', WORK), button(page, 'Export').click()]);
    await expect(button(page, 'Export')).toBeVisible();
    return readFile(await file.path());
  };
  await page.getByLabel('Length').fill('0.24');
  await page.getByLabel(/^To /).fill('0.5 s');
  await button(page, 'Export').click();
  await expect(page.getByRole('alert')).toContainText('The range is empty');
  await page.getByLabel(/^To /).fill('1.2 s');

  const frames = await page.evaluate(
    async (bytes) => {
      const decoder = new ImageDecoder({ data: new Uint8Array(bytes), type: 'image/gif' });
      await Promise.all([decoder.tracks.ready, decoder.completed]);
      return decoder.tracks.selectedTrack?.frameCount;
    },
    [...(await exported('gif'))],
  );
  expect(frames).toBe(4);
  const video = new Input({ source: new BufferSource(await exported('video')), formats: [MP4, WEBM] });
  expect((await (await video.getPrimaryVideoTrack())!.computePacketStats()).packetCount).toBe(7);
  await settle(page);
  expect(await now(page)).toEqual(before);
});
