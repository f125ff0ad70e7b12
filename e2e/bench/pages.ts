import { expect, type Browser, type Page } from 'playwright/test';
import type { WindowPoint } from '../support/person.ts';

const peersAddress = `http://127.0.0.1:${process.env['NETSPLIT_BENCH_PEERS_PORT']}/`;

/** @returns where a node is */
export async function openPeer(page: Page, peer: 'force-graph' | 'cytoscape', size: number): Promise<WindowPoint> {
  await page.goto(`${peersAddress}?peer=${peer}&nodes=${size}`);
  const stage = page.locator('#stage[data-drag]');
  await expect(stage).toBeVisible();
  return JSON.parse((await stage.getAttribute('data-drag')) ?? '') as WindowPoint;
}

export async function inFreshPage<Value>(
  browser: Browser,
  baseURL: string,
  use: (page: Page) => Promise<Value>,
): Promise<Value> {
  // A first visit would fill the offline cache while it is measured.
  const context = await browser.newContext({
    baseURL,
    viewport: { width: 1440, height: 900 },
    serviceWorkers: 'block',
  });
  try {
    return await use(await context.newPage());
  } finally {
    await context.close();
  }
}

/** In seconds. `cpu` is that of the page's process, with its worker. */
export type Took = { readonly wall: number; readonly cpu: number };

export async function timed(browser: Browser, work: () => Promise<void>): Promise<Took> {
  const session = await browser.newBrowserCDPSession();
  const cpuTime = async (): Promise<number> => {
    const { processInfo } = await session.send('SystemInfo.getProcessInfo');
    return processInfo.reduce((sum, { type, cpuTime: own }) => sum + (type === 'renderer' ? own : 0), 0);
  };
  const [cpu, start] = [await cpuTime(), performance.now()];
  await work();
  const took = { wall: (performance.now() - start) / 1000, cpu: (await cpuTime()) - cpu };
  await session.detach();
  return took;
}
