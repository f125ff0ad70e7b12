// The package as somebody else has it: packed, and installed in a folder that knows nothing of this one.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { build } from 'vite';
import { ring } from '../../io/code/testing/ring.ts';
import { documentedCommands, writeReadersFiles } from '../docs/testing/examples.ts';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';

const original = path.join(import.meta.dirname, '../../..');
// Packing rewrites the README for a moment, and other tests read it meanwhile. So a copy is packed.
const checkout = mkdtempSync(path.join(os.tmpdir(), 'netsplit-checkout-'));
const folder = mkdtempSync(path.join(os.tmpdir(), 'netsplit-package-'));
const program = path.join(folder, 'node_modules/netsplit/workers/cli/netsplit.js');
const netsplit = (...args: string[]) =>
  spawnSync(process.execPath, [program, ...args], { cwd: folder, encoding: 'utf8' });

function npm(cwd: string, ...args: string[]): string {
  const { status, stdout, stderr } = spawnSync('npm', args, {
    cwd,
    encoding: 'utf8',
    shell: process.platform === 'win32',
  });
  if (status !== 0) throw new Error(`npm ${args.join(' ')}: ${stderr}`);
  return stdout;
}

beforeAll(() => {
  for (const name of readdirSync(original).filter((entry) => !/^(\.git|node_modules|build|dist)$/.test(entry))) {
    cpSync(path.join(original, name), path.join(checkout, name), { recursive: true });
  }
  // A page that is up to date is not built again. The command line is, which shows that packing builds.
  for (const name of ['dist', 'build/page.sha256'].filter((built) => existsSync(path.join(original, built)))) {
    cpSync(path.join(original, name), path.join(checkout, name), { recursive: true });
  }
  symlinkSync(path.join(original, 'node_modules'), path.join(checkout, 'node_modules'), 'junction');
  npm(checkout, 'pack', '--pack-destination', folder);
  writeFileSync(path.join(folder, 'package.json'), '{"private":true}');
  // Offline: what the package needs is in it.
  npm(folder, 'install', '--offline', `./${readdirSync(folder).find((name) => name.endsWith('.tgz'))}`);
}, 600_000);
afterAll(() => {
  for (const made of [folder, checkout]) rmSync(made, { recursive: true });
});

test('it brings no other package, but the licences of those that are bundled', () => {
  const installed = path.join(folder, 'node_modules');
  expect(readdirSync(installed).filter((name) => !name.startsWith('.'))).toEqual(['netsplit']);
  expect(readFileSync(path.join(installed, 'netsplit/build/netsplit.licenses.md'), 'utf8')).toContain('## commander');
  expect(readFileSync(path.join(installed, 'netsplit/dist/licenses.md'), 'utf8')).toContain('## react');
});

test('npm starts it as the command netsplit', () => {
  expect(npm(folder, 'exec', '--offline', '--', 'netsplit', '--version')).toMatch(/\d+\.\d+\.\d+/);
});

test('it runs a scenario, and writes the tape where it was started', () => {
  expect(netsplit('run', 'raft-chaos', '--events', '200', '--tape', 'tape.jsonl')).toMatchObject({
    status: 0,
    stderr: '',
  });
  expect(netsplit('check', 'tape.jsonl')).toMatchObject({ status: 0, stderr: '' });
});

test('it runs an algorithm as a command, from a program and in a bundle for browsers, with one digest', async () => {
  writeFileSync(path.join(folder, 'ring.mjs'), ring);
  const source =
    "import { simulate } from 'netsplit'; import ring from './ring.mjs'; console.log((await simulate(ring)).digest);";
  writeFileSync(path.join(folder, 'program.mjs'), source);
  await build({
    root: folder,
    configFile: false,
    logLevel: 'error',
    build: { lib: { entry: 'program.mjs', formats: ['es'], fileName: 'bundle' } },
  });
  const printed = ['program.mjs', 'dist/bundle.mjs'].map((file) =>
    spawnSync(process.execPath, [file], { cwd: folder, encoding: 'utf8' }).stdout.trim(),
  );
  const { digest } = JSON.parse(netsplit('run', 'ring.mjs', '--json').stdout);
  expect(printed).toEqual([digest, digest]);
  expect(netsplit('hunt', 'ring.mjs', '--seeds', '1..4', '--effort', '1')).toMatchObject({ status: 0, stderr: '' });
});

test('it names the line at which an algorithm throws, though it is minified', () => {
  writeFileSync(path.join(folder, 'throws.mjs'), ring.replace('return { leader: null };', 'return self.no.leader;'));
  const source = "import { simulate } from 'netsplit'; import ring from './throws.mjs'; await simulate(ring);";
  writeFileSync(path.join(folder, 'caller.mjs'), source);
  const { stdout, stderr } = netsplit('run', 'throws.mjs');
  expect(stdout + stderr).toContain('throws.mjs:9');
  expect(spawnSync(process.execPath, ['caller.mjs'], { cwd: folder, encoding: 'utf8' }).stderr).toContain(
    'throws.mjs:9',
  );
});

test('its declarations need no other package, and know the type of the state', () => {
  const source = `import { defineProtocol, simulate } from 'netsplit';
import { raft } from 'netsplit/protocols';
import { decode } from 'netsplit/wire';
const counter = defineProtocol<{ count: number }, string>({ name: 'counter', start: () => ({ count: 0 }), receive: (_self, state) => state });
export const all = [await simulate(raft), decode('dns', new Uint8Array())];
export const wrong: string = (await simulate(counter)).states['n1']!.count;`;
  writeFileSync(path.join(folder, 'typed.mts'), source);
  const compiler = path.join(import.meta.dirname, '../../../node_modules/typescript/bin/tsc');
  const options = ['--noEmit', '--strict', '--module', 'nodenext', '--target', 'es2023'];
  const { stdout } = spawnSync(process.execPath, [compiler, ...options, 'typed.mts'], {
    cwd: folder,
    encoding: 'utf8',
  });
  expect(stdout.trim()).toBe("typed.mts(6,14): error TS2322: Type 'number' is not assignable to type 'string'.");
});

test('it hunts in threads', () => {
  expect(netsplit('hunt', 'routing-ring', '--seeds', '1..4', '--effort', '1')).toMatchObject({ status: 0, stderr: '' });
});

test('it serves the page until it is interrupted; a taken port is said in one line', async () => {
  const server = spawn(process.execPath, [program, 'serve', '--no-open', '--port', '0'], {
    cwd: folder,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const [line] = await once(server.stdout, 'data');
  const port = /^Netsplit is at http:\/\/localhost:(\d+)\/ /.exec(String(line))?.[1] ?? '';
  const page = await fetch(`http://127.0.0.1:${port}/`);
  expect(await page.text()).toContain('<title>Netsplit</title>');
  expect(netsplit('serve', '--no-open', '--port', port)).toMatchObject({
    status: 2,
    stdout: '',
    stderr: `netsplit: port ${port} is in use; --port takes another one, or 0 for any that is free\n`,
  });
  server.kill('SIGINT');
  expect(await once(server, 'exit')).toEqual([0, null]);
});

test('every link of its documents leads to a file that it has', () => {
  const installed = path.join(folder, 'node_modules/netsplit');
  const documents = readdirSync(installed).filter((name) => name.endsWith('.md'));
  const linked = documents.flatMap((name) =>
    [...readFileSync(path.join(installed, name), 'utf8').matchAll(/\]\((?!https?:)([^)#]+)/g)].map(([, to]) =>
      path.join(installed, to!),
    ),
  );
  expect(linked.length).toBeGreaterThan(40);
  expect(linked.filter((file) => !existsSync(file))).toEqual([]);
});

test('packing leaves the README of the checkout as it was', () => {
  expect(readFileSync(path.join(checkout, 'README.md'), 'utf8')).toContain('](docs/pictures/course.gif)');
});

describe('the commands in the documents run as they are written, with fewer seeds', () => {
  const cwd = path.join(folder, 'reader');
  const env = {
    ...process.env,
    PATH: `${path.join(folder, 'node_modules/.bin')}${path.delimiter}${process.env['PATH']}`,
  };
  beforeAll(async () => {
    mkdirSync(cwd);
    await writeReadersFiles(cwd);
  });

  // Status 1 is a finding, as several of them are meant to make.
  test.each(documentedCommands())('%s', (command) => {
    const { status, stderr } = spawnSync(command, { shell: true, cwd, env, encoding: 'utf8' });
    expect({ status, stderr }).toMatchObject({
      status: expect.toBeOneOf([0, 1]),
      stderr: expect.not.stringMatching(/stopped itself|\n +at /),
    });
  });
});
