/**
 * IndexedDB access that is safe with the back-forward cache. WebKit freezes a page there with its transactions open,
 * which blocks every other page of the origin for ever. So open transactions are aborted when the page is frozen, and
 * retried if it returns.
 */
import { promisifyRequest, type UseStore } from 'idb-keyval';

const running = new Set<IDBTransaction>();

/**
 * Pending `indexedDB.open` requests. Creating a database runs a transaction that is reachable only through its request.
 */
const opening = new Set<IDBOpenDBRequest>();

/** Resolves when the page returns from the back-forward cache. Replaced each time that the page enters the cache. */
let shown = Promise.resolve();

function freeze({ persisted }: PageTransitionEvent): void {
  if (!persisted) return;
  shown = new Promise((resolve) => addEventListener('pageshow', () => resolve(), { once: true }));
  for (const transaction of [...running, ...[...opening].map((request) => request.transaction)]) {
    try {
      transaction?.abort();
    } catch {
      // `abort` throws if the transaction is already being committed. Such a transaction completes even while the page
      // is frozen.
    }
  }
}

// `addEventListener` does not exist when tests run in Node.
globalThis.addEventListener?.('pagehide', freeze);

/** Returns a getter for the database connection, which reconnects if opening failed or the browser has closed it. */
function connectionTo(database: string, store: string): () => Promise<IDBDatabase> {
  let connection: Promise<IDBDatabase> | null = null;
  const forget = (): void => void (connection = null);
  return async () => {
    if (connection) return connection;
    const request = indexedDB.open(database);
    opening.add(request);
    request.addEventListener('upgradeneeded', () => request.result.createObjectStore(store));
    connection = promisifyRequest(request).finally(() => opening.delete(request));
    connection.then((opened) => opened.addEventListener('close', forget), forget);
    return connection;
  };
}

export function storeIn(database: string, name: string): UseStore {
  const connect = connectionTo(database, name);
  const transact: UseStore = async (mode, work) => {
    const before = shown;
    await before;
    try {
      const transaction = (await connect()).transaction(name, mode);
      running.add(transaction);
      for (const end of ['complete', 'abort']) transaction.addEventListener(end, () => running.delete(transaction));
      return await work(transaction.objectStore(name));
    } catch (error) {
      const wasFrozen = shown !== before;
      if (wasFrozen) return transact(mode, work);
      throw error;
    }
  };
  return transact;
}
