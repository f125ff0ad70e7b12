import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';

/** Installs a Debian package unless one of its files exists. Needs root. */
export function installDebianPackage(name: string, file: string): void {
  if (existsSync(file)) return;
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  execFileSync('apt-get', ['install', '--yes', '--no-install-recommends', name], { env, stdio: ['ignore', 2, 2] });
}
