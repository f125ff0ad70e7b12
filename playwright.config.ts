import { defineConfig } from 'playwright/test';
import { findBrowser } from './e2e/support/browser.ts';
import { freePort } from './e2e/support/port.ts';

const browser = await findBrowser();
// Playwright reads this file again in every worker: the first reading decides, its children inherit.
const port = (process.env['NETSPLIT_E2E_PORT'] ??= String(await freePort()));

export default defineConfig({
  testDir: 'e2e',
  testMatch: '**/*.spec.ts',
  // Bundles need no translation.
  build: { external: ['**/build/*.js'] },
  outputDir: 'build/e2e',
  // A test that was left alone by mistake must not pass for the whole suite.
  forbidOnly: true,
  // A test that passes at the second try is a test that fails.
  retries: 0,
  // A slow machine is no failure; what never comes still fails.
  timeout: 300_000,
  // Loading and computing are waited for apart from this: `settle` and `WORK` in e2e/support/person.ts.
  expect: { timeout: 10_000 },
  fullyParallel: true,
  // A test waits for frames and timers, so two would leave part of two cores idle.
  workers: 3,
  reporter: [['list'], ['json', { outputFile: 'build/e2e.json' }]],
  use: {
    baseURL: `http://127.0.0.1:${port}/`,
    actionTimeout: 60_000,
    browserName: 'chromium',
    viewport: { width: 1440, height: 900 },
    launchOptions: browser,
    // Every test sees the files that the server has; e2e/offline.spec.ts looks at those that the browser keeps.
    serviceWorkers: 'block',
    // No trace: recording a page that draws sixty times a second takes longer than all that it does (`--trace on` makes
    // one).
    screenshot: 'only-on-failure',
  },
  // The page as it is published: built, with its Content-Security-Policy, by the server that everybody has.
  webServer: {
    command: `node workers/cli/netsplit.js serve --no-open --port ${port}`,
    url: `http://127.0.0.1:${port}/`,
    reuseExistingServer: false,
    // It builds the page first where the sources have changed.
    timeout: 600_000,
  },
});
