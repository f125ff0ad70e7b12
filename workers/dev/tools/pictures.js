// `npm run pictures`: the pictures of the manual or, with arguments, contact sheets. Playwright passes no arguments on.
import { spawnSync } from 'node:child_process';

const args = process.argv.slice(2);
const file = args.length > 0 ? 'sheets.pictures.ts' : 'docs.pictures.ts';
const command = ['node_modules/playwright/cli.js', 'test', '--config=e2e/pictures/playwright.config.ts', file];
const env = { ...process.env, NETSPLIT_SHEETS: JSON.stringify(args) };
process.exitCode = spawnSync(process.execPath, command, { stdio: 'inherit', env }).status ?? 1;
