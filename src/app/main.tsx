// Import the general styles first, so that a component's own styles win.
import './styles/tokens.css';
import './styles/base.css';
import './styles/frame.css';
import './styles/bar.css';
import './styles/stage.css';
import './styles/caption.css';
import './styles/panels.css';
import './styles/gallery.css';
import './styles/calm.css';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { followLanguage } from '../base/i18n/text.ts';
import { failedImports } from '../base/util/lazy-import.ts';
import { FailedImportNotice } from '../base/ui/lazy-component.tsx';
import { connectToWorker } from '../run/worker/client.ts';
import { startWorker } from '../run/worker/start-worker.ts';
import { applyPreferences, followHost, followOtherTabs } from '../base/preferences/preferences.ts';
import { embedding } from '../base/preferences/embedding.ts';
import { whenInView } from './embed/in-view.ts';
import { App } from './App.tsx';
import { ErrorBoundary } from './shell/ErrorBoundary.tsx';
import { removeSplash, whenLoaded } from './shell/first-load.ts';
import { nameFirstRoute } from '../run/persistence/route.ts';

/** Fails only where the server is out of reach, and then nothing could be cached anyway. */
async function keepOffline(element: HTMLElement): Promise<void> {
  await whenLoaded(element);
  await (await import('./shell/offline.ts')).keepPage(import.meta.url);
}

async function start(element: HTMLElement): Promise<void> {
  nameFirstRoute();
  followHost();
  applyPreferences(document.documentElement);
  followOtherTabs();
  if (embedding) await whenInView();
  const client = connectToWorker(() => startWorker('simulator'), { tracked: true });
  // A language that fails to load must not block the page.
  await Promise.race([
    followLanguage(document.documentElement),
    new Promise((missing) => failedImports.subscribe(missing)),
  ]);
  void removeSplash(element);
  if (import.meta.env.PROD && !embedding) keepOffline(element).catch(() => {});
  createRoot(element).render(
    <StrictMode>
      <ErrorBoundary>
        <App client={client} />
        <FailedImportNotice />
      </ErrorBoundary>
    </StrictMode>,
  );
}

const root = document.getElementById('root');
if (root) void start(root);
