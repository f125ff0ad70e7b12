// Makes the pictures in docs/pictures/, or contact sheets, with the built page: `npm run pictures`.
import path from 'node:path';
import { defineConfig } from 'playwright/test';
import shared from '../../playwright.config.ts';
import { options } from './sheet-options.ts';

const servers = options.url ? [] : [shared.webServer!].flat();
// Hinted letters stand at uneven distances once Present has scaled them.
const browser = shared.use!.launchOptions!;
const launchOptions = { ...browser, args: [...browser.args!, '--font-render-hinting=none'] };

export default defineConfig({
  ...shared,
  testDir: import.meta.dirname,
  testMatch: '*.pictures.ts',
  outputDir: '../../build/pictures',
  reporter: [['list']],
  use: {
    ...shared.use,
    launchOptions,
    viewport: { width: 1280, height: 720 },
    ...(options.url && { baseURL: options.url }),
  },
  webServer: servers.map((server) => ({ ...server, cwd: path.join(import.meta.dirname, '../..') })),
});
