// `npm run test:browsers`. Playwright only runs these tests: the browsers are the system's, driven by `browser.ts`.
import { defineConfig } from 'playwright/test';
import type { Options } from './test.ts';

export default defineConfig<object, Options>({
  testDir: '.',
  outputDir: '../../build/browsers',
  forbidOnly: true,
  // A slow machine is no failure; what never comes still fails.
  timeout: 600_000,
  expect: { timeout: 60_000 },
  workers: 1,
  reporter: 'list',
  projects: (['firefox', 'webkit'] as const).flatMap((engine) => [
    // A browser that is missing fails one test, not all.
    { name: `${engine} setup`, testMatch: '*.setup.ts', use: { engine } },
    { name: engine, testMatch: '*.browser.ts', use: { engine }, dependencies: [`${engine} setup`] },
  ]),
});
