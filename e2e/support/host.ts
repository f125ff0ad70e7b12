import { once } from 'node:events';
import { createServer } from 'node:http';
import type { Page } from 'playwright/test';
import { freePort } from './port.ts';

/** Goes to a page of somebody's own site, which has another origin than Netsplit. */
export async function openHost(page: Page, html: string): Promise<void> {
  const server = createServer((_request, response) => {
    response.setHeader('Content-Type', 'text/html; charset=utf-8').end(`<!doctype html>${html}`);
  });
  const port = await freePort();
  await once(server.listen(port, '127.0.0.1'), 'listening');
  page.once('close', () => server.close());
  await page.goto(`http://localhost:${port}/`);
}
