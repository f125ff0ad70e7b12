// Makes the pictures in docs/pictures/ with the built page: `npm run pictures`.
import path from 'node:path';
import { defineConfig } from 'playwright/test';
import shared from '../../playwright.config.ts';

export default defineConfig({
  ...shared,
  testDir: import.meta.dirname,
  testMatch: '*.pictures.ts',
  outputDir: '../../build/pictures',
  reporter: [['list']],
  use: { ...shared.use, viewport: { width: 1280, height: 720 } },
  webServer: [shared.webServer!].flat().map((server) => ({ ...server, cwd: path.join(import.meta.dirname, '../..') })),
});
