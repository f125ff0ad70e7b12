/**
 * IndexedDB for a page that may be frozen. WebKit puts a page into its back-forward cache with its transactions open,
 * and every other page of the origin then waits for them for ever. So they are aborted, and repeated if the page returns.
 */
import { createStore, type UseStore } from 'idb-keyval';

const running = new Set<IDBTransaction>();

/** From the moment when the page enters the cache until it is shown again. */
let frozen: Promise<void> | null = null;

function freeze({ persisted }: PageTransitionEvent): void {
  if (!persisted) return;
  frozen = new Promise<unknown>((resolve) => addEventListener('pageshow', resolve, { once: true })).then(() => {
    frozen = null;
  });
  for (const transaction of running) {
    try {
      transaction.abort();
      running.delete(transaction);
    } catch {
      // The transaction is being committed, which needs no page.
    }
  }
}

// Tests in Node have no page.
globalThis.addEventListener?.('pagehide', freeze);

export function storeIn(database: string, name: string): UseStore {
  const use = createStore(database, name);
  const transact: UseStore = async (mode, work) => {
    await frozen;
    return use(mode, async (store) => {
      running.add(store.transaction);
      try {
        return await work(store);
      } catch (error) {
        const isAborted = !running.has(store.transaction);
        if (isAborted) return await transact(mode, work);
        throw error;
      } finally {
        running.delete(store.transaction);
      }
    });
  };
  return transact;
}
