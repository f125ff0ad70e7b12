import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer, type Server, type ServerResponse } from 'node:http';
import path from 'node:path';
import open from 'open';
import sirv from 'sirv';
import { DEFAULT_PORT } from '../shared/defaults.ts';
import { ServedFile } from './served-file.ts';
import { codeOf, wholeNumber } from '../../system/input.ts';
import { CommandError, type Terminal } from '../../system/terminal.ts';
import type { Context } from '../shared/context.ts';

export type ServeOptions = { readonly port?: string; readonly open: boolean; readonly simulate?: true };

const PORT_MAX = 65_535;

/** An asset has the hash of its content in its name, so a browser need not ask for it again. */
function keepAssets(response: ServerResponse, pathname: string): void {
  if (/\/assets\/[^/]+$/.test(pathname)) response.setHeader('Cache-Control', 'max-age=31536000, immutable');
}

/** Serves the files of a folder, the file that the user has named, and nothing else. */
export function pageServer(folder: string, served?: ServedFile): Server {
  // Files are looked up at each request, so that a page that is built again meanwhile is the one that is served.
  const files = sirv(folder, { dev: true, etag: true, setHeaders: keepAssets });
  return createServer((request, response) => {
    if (served && request.url === `/${served.id}`) return served.answer(request, response);
    // No file here is large enough to need range requests.
    delete request.headers.range;
    files(request, response);
  });
}

/** The port on which a server listens. */
export function portOf(server: Server): number {
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('The server does not listen on a port');
  return address.port;
}

/** @returns whether the port was free */
async function listen(server: Server, port: number): Promise<boolean> {
  try {
    // Loopback only.
    server.listen(port, '127.0.0.1');
    await once(server, 'listening');
    return true;
  } catch (error) {
    const code = codeOf(error);
    if (code === 'EADDRINUSE') return false;
    if (code === 'EACCES') {
      throw new CommandError('port {port} may not be used here; one from 1024 on is expected', { port });
    }
    throw error;
  }
}

/** @throws CommandError where the port that was asked for is taken */
async function listenWhere(server: Server, asked: number | undefined): Promise<void> {
  let port = asked ?? DEFAULT_PORT;
  while (!(await listen(server, port))) {
    if (port === asked) {
      throw new CommandError('port {port} is in use; --port takes another one, or 0 for any that is free', { port });
    }
    port++;
  }
}

/** A terminal over the network, a container and a build server have no browser to open. */
function hasBrowser(): boolean {
  const { CI, DISPLAY, WAYLAND_DISPLAY } = process.env;
  if (CI) return false;
  return process.platform !== 'linux' || Boolean(DISPLAY ?? WAYLAND_DISPLAY);
}

/** Serves the built page until interrupted. */
export async function serve(
  { terminal, catalog }: Context,
  file: string | undefined,
  options: ServeOptions,
): Promise<number> {
  const asked = options.port === undefined ? undefined : wholeNumber('--port', options.port, PORT_MAX);
  // This runs from the bundle, whose folder is next to the page's.
  const folder = path.join(import.meta.dirname, '../dist');
  if (!existsSync(path.join(folder, 'index.html'))) {
    throw new CommandError('the page is not there: {folder} is missing', { folder });
  }
  const served =
    file === undefined ? undefined : new ServedFile(file, catalog, { terminal, simulate: options.simulate });
  const server = pageServer(folder, served);
  try {
    const first = await served?.latest;
    if (first && 'error' in first) throw new CommandError('{error}', first);
    await listenWhere(server, asked);
    await announce(`http://localhost:${portOf(server)}/${served ? `#/${served.id}` : ''}`, options, terminal);
    await Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM')]);
    return 0;
  } finally {
    served?.close();
    server.close();
    server.closeAllConnections();
  }
}

async function announce(url: string, options: ServeOptions, terminal: Terminal): Promise<void> {
  await terminal.write(`Netsplit is at ${url} (Ctrl+C stops it)\n`);
  // The address is printed, so a user without a local browser can open it elsewhere.
  if (options.open && hasBrowser()) await open(url).catch(() => undefined);
}
