#!/usr/bin/env node
// In a checkout the command line and the page are built when their sources changed; an installed package brings both
// along.
import { existsSync } from 'node:fs';
import path from 'node:path';

const root = path.join(import.meta.dirname, '../../..');

if (existsSync(path.join(root, 'workers/cli'))) {
  const { install } = await import('./install.js');
  install();
  const { builtPage, bundled } = await import('./build.js');
  await bundled('netsplit');
  if (process.argv[2] === 'serve') await builtPage();
  // npm runs a script in the top folder, wherever it was typed: paths are meant from there.
  if (process.env.npm_lifecycle_event === 'netsplit' && process.env.INIT_CWD) process.chdir(process.env.INIT_CWD);
}
await import(new URL('../../../build/netsplit.js', import.meta.url).href);
