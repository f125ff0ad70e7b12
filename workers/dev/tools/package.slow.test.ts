// The package as somebody else has it: packed, and installed in a folder that knows nothing of this one.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';

const folder = mkdtempSync(path.join(os.tmpdir(), 'netsplit-package-'));
const program = path.join(folder, 'node_modules/netsplit/workers/dev/tools/netsplit.js');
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
  npm(path.join(import.meta.dirname, '../../..'), 'pack', '--pack-destination', folder);
  writeFileSync(path.join(folder, 'package.json'), '{"private":true}');
  // Offline: what the package needs is in it.
  npm(folder, 'install', '--offline', `./${readdirSync(folder).find((name) => name.endsWith('.tgz'))}`);
});
afterAll(() => rmSync(folder, { recursive: true }));

test('it brings no other package, but the licences of those that are bundled', () => {
  const installed = path.join(folder, 'node_modules');
  expect(readdirSync(installed).filter((name) => !name.startsWith('.'))).toEqual(['netsplit']);
  expect(readFileSync(path.join(installed, 'netsplit/build/netsplit.licenses.md'), 'utf8')).toContain('## commander');
  expect(readFileSync(path.join(installed, 'netsplit/dist/licenses.md'), 'utf8')).toContain('## react');
});

test('it runs a scenario, and writes the tape where it was started', () => {
  expect(netsplit('run', 'raft-chaos', '--events', '200', '--tape', 'tape.jsonl')).toMatchObject({
    status: 0,
    stderr: '',
  });
  expect(netsplit('check', 'tape.jsonl')).toMatchObject({ status: 0, stderr: '' });
});

test('it hunts in threads', () => {
  expect(netsplit('hunt', 'routing-ring', '--seeds', '1..4')).toMatchObject({ status: 0, stderr: '' });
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
