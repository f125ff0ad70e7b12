import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';

export const hasGo = spawnSync('go', ['version']).status === 0;
export const NEEDS_GO = '(needs the program go, 1.21 or newer)';

/** The module of a Go file of this folder. */
export function built(file: string): Uint8Array {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'netsplit-go-'));
  try {
    const module = path.join(folder, 'node.wasm');
    const env = { ...process.env, GOOS: 'wasip1', GOARCH: 'wasm', CGO_ENABLED: '0' };
    execFileSync('go', ['build', '-buildvcs=false', '-o', module, file], { cwd: import.meta.dirname, env });
    return readFileSync(module);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
