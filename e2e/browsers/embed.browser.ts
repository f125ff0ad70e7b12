// A lesson in a frame, inside a page of another origin.
import { expect, test } from './test.ts';

/** Runs in the host: adds the frame, and keeps what the frame says. */
function embed(address: string): void {
  const heard: unknown[] = [];
  Object.assign(globalThis, { heard });
  addEventListener('message', ({ data }) => heard.push(data));
  document.body.prepend(Object.assign(document.createElement('iframe'), { src: address, width: 800, height: 560 }));
}

test('embed: the host moves a lesson, and keeps the wheel over a frame that was not used', async ({ tab, site }) => {
  const heard = async (): Promise<unknown> => tab.evaluate(() => Reflect.get(globalThis, 'heard'));
  await tab.goto(`${site.replace('127.0.0.1', 'localhost')}host.html`);
  await tab.evaluate(embed, `${site}?embed#/raft-election?lesson=who-leads`);
  await expect.poll(heard).toContainEqual({ netsplit: 'ready' });

  await tab.evaluate(() => frames[0]!.postMessage({ netsplit: 'go-to', step: 2 }, '*'));
  await expect.poll(heard).toContainEqual(expect.objectContaining({ netsplit: 'step-reached', step: 2 }));

  await tab.wheel({ x: 400, y: 200 }, 60);
  await expect.poll(async () => tab.evaluate(() => scrollY)).toBeGreaterThan(0);
});
