import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { programOf } from '../../io/maelstrom/nodes/program.ts';
import { drive } from '../../io/maelstrom/nodes/testing/drive.ts';
import { codeOfBin } from './bin.ts';

/** Writes the files into a new folder. @returns the path of the first */
function written(files: { readonly [name: string]: string }): string {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'netsplit-bin-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  return path.join(folder, Object.keys(files)[0]!);
}

test('a program is gathered with its files and packages, and without the path of its folder', async () => {
  const main = written({
    'bin/node': `#!/usr/bin/env node
      import { typed } from '../lib/typed.js'; import old from 'old'; import { part } from '@new/package/part';
      import own from '#own'; import type { Absent } from './absent';
      try { require('optional') } catch {}
      console.log(typed, old, part, own.name, process.argv[2]);`,
    'lib/typed.ts': "export const typed: string = 'typed';",
    'package.json': '{ "name": "own", "imports": { "#own": "./package.json" } }',
    'node_modules/old/package.json': '{ "main": "src" }',
    'node_modules/old/src/index.js': "module.exports = 'old';",
    'node_modules/@new/package/package.json': '{ "exports": { "./part": { "import": "./p.mjs" } } }',
    'node_modules/@new/package/p.mjs': "export const part = 'part';",
  });
  const code = codeOfBin(main, ['argument'])!;
  expect(code).not.toContain('netsplit-bin-');
  expect(drive(await programOf(code, 'code')).lines).toEqual(['typed old part own argument']);
});

test('an import that is not there is named with its line', () => {
  const main = written({ 'a.js': "require('./b')", 'b.js': "\nrequire('not-installed')" });
  expect(() => codeOfBin(main)).toThrow('b.js:2: “not-installed” was not found');
});

test.each([
  ['a.py', '#!/usr/bin/env python3'],
  ['a.ts', '#!/usr/bin/env -S deno run'],
  ['a', '\x7fELF'],
])('%s with %s is not for the sandbox', (name, text) => {
  expect(codeOfBin(written({ [name]: text }))).toBeNull();
});

test('a file that is not there is named', () => {
  expect(() => codeOfBin('absent.js')).toThrow('--bin absent.js: there is no such file');
});
