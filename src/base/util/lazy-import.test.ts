import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { failedImports, lazyImport, importWithRetry, ImportError, retryFailedImports } from './lazy-import.ts';

beforeEach(() => {
  vi.stubGlobal('location', { pathname: '/' });
  vi.stubGlobal('fetch', async () => new Response());
});
afterEach(() => {
  vi.unstubAllGlobals();
});

test('a part that cannot be had says whether the server answers', async () => {
  const load = (): Promise<never> => Promise.reject(new TypeError('Importing a module script failed.'));
  await expect(lazyImport(load)).rejects.toMatchObject({ name: 'ImportError', answers: true });
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('Load failed')));
  await expect(lazyImport(load)).rejects.toMatchObject({ name: 'ImportError', answers: false });
});

test('an import with retry waits until a person has tried again', async () => {
  let server = false;
  const wanted = importWithRetry(async () => {
    if (!server) throw new TypeError('Importing a module script failed.');
    return 'the part';
  });
  await vi.waitUntil(() => failedImports.getState().length > 0);
  expect(failedImports.getState()[0]?.part).toBeInstanceOf(ImportError);
  server = true;
  retryFailedImports();
  expect(await wanted).toBe('the part');
  expect(failedImports.getState()).toEqual([]);
});
