// `netsplit serve`: what it gives to a browser, and what it keeps to itself.
import { mkdirSync, writeFileSync } from 'node:fs';
import { get, type IncomingMessage } from 'node:http';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { pageServer, portOf } from './serve.ts';
import { ServedFile } from './served-file.ts';
import { createCatalog } from '../../../protocols/catalog.ts';
import { familyLoaders } from '../../../protocols/families.ts';
import { say, temporaryFolder } from '../../testing/terminal.ts';

/** Serves a folder `dist` with a page in it, and a secret beside it. @returns its port */
async function served(named?: ServedFile): Promise<number> {
  const folder = temporaryFolder();
  writeFileSync(path.join(folder, 'secret.txt'), 'secret');
  mkdirSync(path.join(folder, 'dist/assets'), { recursive: true });
  for (const file of [
    'index.html',
    'assets/a.js',
    'assets/a.css',
    'assets/a.json',
    'icon.svg',
    'manifest.webmanifest',
    'service-worker.js',
  ]) {
    writeFileSync(path.join(folder, 'dist', file), file);
  }
  const server = pageServer(path.join(folder, 'dist'), named);
  onTestFinished(() => void server.close());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return portOf(server);
}

/** Asks for a path exactly as it is written: `fetch` would tidy it first. */
async function ask(
  port: number,
  address: string,
  headers: Record<string, string> = {},
): Promise<{
  readonly status: number | undefined;
  readonly type: string | undefined;
  readonly cache: string | undefined;
  readonly body: string;
}> {
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    get({ host: '127.0.0.1', port, path: address, headers, agent: false }, resolve).once('error', reject);
  });
  return {
    status: response.statusCode,
    type: response.headers['content-type'],
    cache: response.headers['cache-control'],
    body: await text(response),
  };
}

test('every file of the page comes with its type, and is asked for again unless its name tells its content', async () => {
  const port = await served();
  const types = {
    '/': 'text/html;charset=utf-8',
    '/assets/a.js': 'text/javascript',
    '/assets/a.css': 'text/css',
    '/assets/a.json': 'application/json',
    '/icon.svg': 'image/svg+xml',
    '/manifest.webmanifest': 'application/manifest+json',
    '/service-worker.js': 'text/javascript',
  };
  for (const [address, type] of Object.entries(types)) {
    const cache = address.startsWith('/assets/') ? 'max-age=31536000, immutable' : 'no-cache';
    expect(await ask(port, address)).toMatchObject({ status: 200, type, cache });
  }
});

test.each([
  '/../secret.txt',
  '/%2e%2e/secret.txt',
  '/..%2fsecret.txt',
  '/assets/../../secret.txt',
  '/..\\secret.txt',
  '/assets',
  '/%00',
  '/%zz',
])('%s is not served', async (address) => {
  expect(await ask(await served(), address)).toMatchObject({ status: 404, body: '' });
});

test('a range that makes no sense does not end the server', async () => {
  const port = await served();
  expect(await ask(port, '/icon.svg', { range: 'bytes=5-2' })).toMatchObject({ status: 200, body: 'icon.svg' });
});

test('a port that is no port is refused in one line', async () => {
  expect(await say(['serve', '--port', '65536'])).toEqual({
    status: 2,
    out: '',
    error: 'netsplit: --port is "65536"; a whole number from 0 to 65535 is expected\n',
  });
});

test('a named scenario goes to the page with the code that it names, and to no other site', async () => {
  const folder = temporaryFolder();
  const code = "export default { name: 'idle', start: () => ({}), receive: (self, state) => state };";
  writeFileSync(path.join(folder, 'idle.js'), code);
  writeFileSync(path.join(folder, 'three.yaml'), 'code: idle.js\nnodes: 3\n');
  const named = new ServedFile(path.join(folder, 'three.yaml'), createCatalog(familyLoaders));
  onTestFinished(() => named.close());
  expect(await named.latest).toMatchObject({ file: 'three.yaml', source: { document: { code, nodes: 3 } } });
  expect(await ask(await served(named), `/${named.id}`, { host: 'example.org' })).toMatchObject({ status: 403 });
});
