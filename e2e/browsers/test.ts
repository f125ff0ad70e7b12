// A test with a browser at the built page. The test fails when the page reports an error.
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { expect, test as base } from 'playwright/test';
import sirv from 'sirv';
import { freePort } from '../support/port.ts';
import { callOf, PATIENCE, type Browser } from './browser.ts';
import { startFirefox } from './firefox.ts';
import { startWebKit } from './webkit.ts';

export type Options = { readonly engine: 'firefox' | 'webkit' };

const ERRORS = 'test.errors';

/**
 * Runs in the page. WebKit's driver hands out no messages of the console; the tab's storage keeps them over a reload.
 */
function collectErrors(key: string): void {
  const note = (text: string): void => sessionStorage.setItem(key, `${sessionStorage.getItem(key) ?? ''}${text}\n`);
  addEventListener('error', ({ message }) => note(message));
  addEventListener('unhandledrejection', ({ reason }) => note(String(reason)));
  addEventListener('securitypolicyviolation', ({ violatedDirective }) => note(`refused by ${violatedDirective}`));
  Object.assign(console, { error: (...parts: unknown[]) => note(parts.map(String).join(' ')) });
}

/** The errors since the last call, a line each. */
export async function takeErrors(browser: Browser): Promise<string> {
  return browser.evaluate((key) => {
    const errors = sessionStorage.getItem(key) ?? '';
    sessionStorage.removeItem(key);
    return errors;
  }, ERRORS);
}

/** Somebody's own page, empty and long enough to scroll. */
const HOST = '<!doctype html><body style="height: 3000px">';

/** Serves the built page, with the collector of errors in front of its first script. */
function pageServer(): Server {
  const files = sirv('dist');
  const first = `${callOf(collectErrors, [ERRORS])};\n${readFileSync('dist/theme.js', 'utf8')}`;
  return createServer((request, response) => {
    if (request.url === '/theme.js') response.setHeader('Content-Type', 'text/javascript').end(first);
    else if (request.url === '/host.html') response.setHeader('Content-Type', 'text/html').end(HOST);
    else files(request, response);
  });
}

export const test = base.extend<
  { readonly watched: undefined },
  Options & { readonly site: string; readonly tab: Browser }
>({
  engine: ['firefox', { option: true, scope: 'worker' }],
  site: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads from this pattern which fixtures are needed.
    async ({}, use) => {
      const port = await freePort();
      const server = pageServer().listen(port, '127.0.0.1');
      await once(server, 'listening');
      await use(`http://127.0.0.1:${port}/`);
      server.close().closeAllConnections();
    },
    { scope: 'worker' },
  ],
  tab: [
    async ({ engine, site }, use) => {
      const tab = await (engine === 'firefox' ? startFirefox() : startWebKit());
      await tab.goto(`${site}icon.svg`);
      await use(tab);
      await tab.close();
    },
    { scope: 'worker', timeout: PATIENCE },
  ],
  watched: [
    async ({ tab }, use, info) => {
      await use(undefined);
      if (info.status !== 'passed') writeFileSync(info.outputPath('failure.png'), await tab.screenshot());
      expect(await takeErrors(tab)).toBe('');
    },
    { auto: true },
  ],
});

export { expect };
