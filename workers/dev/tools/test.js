// `npm test`, and with the argument `full` all that it leaves out. Each goes on to its end when a step fails. The last
// line counts the tests. A further argument, such as `slow`, chooses the steps whose names have it.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { failedLines } from './failed.js';
import { skippedLines } from './skipped.js';
import { slowestLines } from './slowest.js';

/** @typedef {{ name: string, command: string[] }} Step */

const isFull = process.argv[2] === 'full';
// Each command has a folder of its own, so that the second keeps the reports and screenshots of the first.
const results = isFull ? 'build/test-full' : 'build/test';
const [unitReport, browserReport] = [`${results}/unit.json`, `${results}/e2e.json`];

const env = {
  NETSPLIT_SCENARIOS: 'sample',
  ...process.env,
  PLAYWRIGHT_JSON_OUTPUT_FILE: browserReport,
};
const reporters = ['--reporter=default', '--reporter=./workers/dev/tools/timed-reporter.js'];
const vitest = ['vitest', 'run', ...reporters, `--outputFile.json=${unitReport}`];
const playwright = ['playwright', 'test', `--output=${results}/e2e`];

/** @type {Step[]} */
const allSteps = isFull
  ? [
      { name: 'slow tests', command: [...vitest, '.slow.test.'] },
      { name: 'browser tests', command: [...playwright, '--grep-invert=@journey'] },
    ]
  : [
      { name: 'format', command: ['oxfmt', '--check'] },
      // The linter builds the compiler's programs anyway. `tsc -b` would check the core once in each of the four.
      { name: 'types and lint', command: ['oxlint', '--type-aware', '--type-check', '--deny-warnings'] },
      { name: 'unit tests', command: [...vitest, '--exclude=**/*.slow.test.*'] },
      { name: 'journeys in a browser', command: [...playwright, '--grep=@journey'] },
    ];
const chosen = process.argv[3] ?? '';
const steps = allSteps.filter(({ name }) => name.includes(chosen));
if (steps.length === 0) {
  console.error(`No step is called ${chosen}; there are: ${allSteps.map(({ name }) => name).join(', ')}.`);
  process.exit(2);
}

/**
 * Runs a program and says whether it went well.
 * @param {string} program
 * @param {string[]} args
 */
async function run(program, args) {
  const shell = program.endsWith('.cmd');
  const [status] = await once(spawn(program, args, { stdio: ['ignore', 'inherit', 'inherit'], env, shell }), 'exit');
  return status === 0;
}

/** @param {string} name a program of the installed packages */
const installed = (name) => path.join('node_modules/.bin', process.platform === 'win32' ? `${name}.cmd` : name);

/** @param {string} file */
const readReport = (file) => (existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined);

const elapsed = () => `${Math.round(process.uptime())} s`;

rmSync(results, { recursive: true, force: true });
// Format, types and lint leave much of a core idle, which the build takes. Both runners need what it makes.
const build = run(process.execPath, ['workers/dev/tools/build.js']);
const broken = [];
for (const [at, { name, command }] of steps.entries()) {
  const [program = '', ...args] = command;
  if (['vitest', 'playwright'].includes(program)) await build;
  console.log(`\n— Step ${at + 1} of ${steps.length}, after ${elapsed()}: ${name}\n  ${command.join(' ')}`);
  if (!(await run(installed(program), args))) broken.push(name);
}
if (!(await build)) broken.push('build');

const unit = readReport(unitReport);
const e2e = readReport(browserReport);
const browser = e2e?.stats;
console.log(`\n${slowestLines(unit, e2e).join('\n')}`);
const skippedTests = unit ? skippedLines(unit) : [];
if (skippedTests.length > 0) console.log(`\n${skippedTests.join('\n')}`);
if (broken.length > 0) process.exitCode = 1;
console.log(broken.length > 0 ? `\nFailed after ${elapsed()}: ${broken.join(', ')}` : `\nDone after ${elapsed()}.`);
for (const line of failedLines(unit)) console.log(`  ${line}`);

const passed = (unit?.numPassedTests ?? 0) + (browser?.expected ?? 0);
const failed = (unit?.numFailedTests ?? 0) + (browser ? browser.unexpected + browser.flaky : 0);
const skipped = (unit ? unit.numPendingTests + unit.numTodoTests : 0) + (browser?.skipped ?? 0);
// A failed step without a failed test (types, lint, a file that does not load) counts as one failure.
console.log(`\n${passed} passed, ${Math.max(failed, broken.length)} failed, ${skipped} skipped`);
