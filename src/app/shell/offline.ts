/** Offline use: a service worker (`workers/service/offline.worker.ts`) caches the page's files. */
import { createStore } from 'zustand/vanilla';

/** Whether a newer build has been fetched. The open page keeps using its own files until it is reloaded. */
export const newerPage = createStore<{ readonly ready: boolean }>(() => ({ ready: false }));

/** @param script the address of the page's own script: its name changes with every build */
export async function keepPage(script: string): Promise<void> {
  try {
    const registration = await navigator.serviceWorker.register('./service-worker.js');
    registration.addEventListener('updatefound', () => {
      const { installing } = registration;
      installing?.addEventListener('statechange', async () => {
        if (installing.state === 'installed' && !(await serverHas(script))) newerPage.setState({ ready: true });
      });
    });
    // Browsers check for an update only when a page opens, and this page may stay open for weeks.
    document.addEventListener('visibilitychange', () => {
      if (!document.hidden) registration.update().catch(() => {});
    });
  } catch {
    // Where no service worker is allowed (private windows, no HTTPS), the page needs its server.
  }
}

/** Whether the server's current page still loads this script. */
async function serverHas(script: string): Promise<boolean> {
  try {
    const page = await fetch('./', { cache: 'no-cache' });
    return !page.ok || (await page.text()).includes(script.slice(script.lastIndexOf('/')));
  } catch {
    return true;
  }
}
