// `npm run bench`: the benchmarks that need no page are bundled when they changed and run by plain Node; those of the
// page are run by Playwright on the built page. Arguments name the parts; without any, all of them run.
// `--write` measures the parts that docs/measured-figures.md marks, and rewrites their tables.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { builtPage, bundled } from './build.js';

/**
 * Runs a program of the installed packages; it speaks on standard error, for the tables alone go to standard output.
 * @param {string} program
 * @param {string[]} args
 */
function run(program, args) {
  const windows = process.platform === 'win32';
  const { status } = spawnSync(path.join('node_modules/.bin', windows ? `${program}.cmd` : program), args, {
    stdio: ['ignore', 2, 2],
    shell: windows,
  });
  if (status !== 0) process.exit(1);
}

/** @param {readonly string[]} names of the files in `e2e/bench/`, which write a table each */
async function benchPage(names) {
  await builtPage();
  run('vite', ['build', '--logLevel=error', '--config=e2e/bench/peers/vite.config.ts', 'e2e/bench/peers']);
  run('playwright', ['test', '--config=e2e/bench/playwright.config.ts', ...names.map((name) => `${name}.bench.ts`)]);
  for (const name of names) console.log(readFileSync(`build/bench-${name}.md`, 'utf8'));
}

// Some benchmarks time the command line.
await bundled('netsplit');
const { bench, benchParts, writeFigures } = await import(await bundled('bench'));
/** The parts that need the built page. */
const pageParts = new Map([
  ['loading', ['loading']],
  ['playing', ['playing']],
  ['click', ['click']],
  ['steps', ['steps']],
  ['request', ['request']],
  ['system', ['system']],
  ['designs', ['designs']],
  ['page', ['page', 'large', 'spacetime']],
  ['monkey', ['monkey']],
]);
const known = [...benchParts, ...pageParts.keys()];
const chosen = process.argv.slice(2);
const unknown = chosen.find((name) => !known.includes(name));
if (chosen.join() === '--write') {
  await writeFigures('docs/measured-figures.md', console.log);
} else if (unknown !== undefined) {
  console.error(`There is no part ${unknown}: ${known.join(', ')} are expected`);
  process.exitCode = 2;
} else {
  const parts = chosen.filter((name) => !pageParts.has(name));
  if (chosen.length === 0 || parts.length > 0) await bench(parts, console.log);
  for (const [name, files] of pageParts) if (chosen.length === 0 || chosen.includes(name)) await benchPage(files);
}
