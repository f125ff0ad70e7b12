/**
 * The service worker that caches the built page for offline use. The build emits it next to `index.html` as
 * `service-worker.js` (`workers/dev/tools/offline.js`). A new build is cached alongside the old one; it takes over, and
 * the old cache is deleted, once no open page may still need the old files.
 */
declare const self: ServiceWorkerGlobalScope;

/** Filled in by the build: the files to cache, with the page itself last, and a hash of their contents (`version`). */
declare const NETSPLIT_BUILD: { readonly version: string; readonly files: readonly string[] };

const build = NETSPLIT_BUILD;
const { scope } = self.registration;
/** Cache names include the scope, because one host may serve several copies of Netsplit from different folders. */
const prefix = `netsplit ${scope} `;

self.addEventListener('install', (event) => event.waitUntil(fetchBuild()));
self.addEventListener('activate', (event) => event.waitUntil(takeOver()));

self.addEventListener('fetch', (event) => {
  const { request } = event;
  const { origin, pathname } = new URL(request.url);
  const address = `${origin}${pathname}`;
  if (request.method !== 'GET' || !address.startsWith(scope)) return;
  const file = address.slice(scope.length).replace(/^index\.html$/, '');
  if (file.startsWith('assets/')) event.respondWith(keptFirst(request, file));
  else if (build.files.includes(file)) event.respondWith(networkFirst(request, file));
});

/** Fetches one file at a time, to leave the bandwidth to the open page. */
async function fetchBuild(): Promise<void> {
  const cache = await caches.open(prefix + build.version);
  for (const file of build.files) {
    // Assets have content hashes in their names, so the HTTP cache is safe for them; revalidate all other files.
    await cache.add(new Request(scope + file, { cache: file.startsWith('assets/') ? 'default' : 'no-cache' }));
  }
}

async function takeOver(): Promise<void> {
  for (const name of await builds()) if (name !== prefix + build.version) await caches.delete(name);
  await self.clients.claim();
}

/** The names of this scope's caches, one per build, the newest first. */
async function builds(): Promise<readonly string[]> {
  return (await caches.keys()).filter((name) => name.startsWith(prefix)).reverse();
}

async function kept(file: string): Promise<Response | undefined> {
  for (const name of await builds()) {
    const found = await (await caches.open(name)).match(scope + file, { ignoreVary: true });
    if (found) return found;
  }
  return undefined;
}

async function keptFirst(request: Request, file: string): Promise<Response> {
  return (await kept(file)) ?? fetch(request);
}

async function networkFirst(request: Request, file: string): Promise<Response> {
  try {
    return await fetch(request, { cache: 'no-cache' });
  } catch (error) {
    const found = await kept(file);
    if (found) return found;
    throw error;
  }
}
