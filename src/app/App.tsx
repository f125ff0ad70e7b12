import type { ReactNode } from 'react';
import { loadDeferredTexts, useText } from '../base/i18n/text.ts';
import { lazyComponent } from '../base/ui/lazy-component.tsx';
import { OpenFile } from '../dialogs/open/OpenFile.tsx';
import type { SimulatorClient } from '../run/worker/client.ts';
import { ScenarioScreen, ErrorScreen } from './shell/ScenarioScreen.tsx';
import { useSource } from './routing/useSource.ts';
import { NavigationContext } from './routing/navigation.ts';

const PresentScreen = lazyComponent(
  async () => (await Promise.all([import('./present/PresentScreen.tsx'), loadDeferredTexts()]))[0],
  'PresentScreen',
  () => <main className="sorry" data-idle="false" aria-busy="true" />,
);
// Loaded lazily, since a scenario's own URL does not need the gallery.
const Gallery = lazyComponent(
  async () => (await Promise.all([import('./gallery/GalleryPage.tsx'), loadDeferredTexts()]))[0],
  'GalleryPage',
  () => <main className="gal" aria-busy="true" />,
);

/** Shows the screen that the URL names. All runs of a page share one worker. */
export function App({ client }: { readonly client: SimulatorClient }): ReactNode {
  const text = useText();
  const { source, isMissing, number, ...navigation } = useSource(client.simulator);
  return (
    <OpenFile simulator={client.simulator} open={navigation.open}>
      <NavigationContext value={navigation}>
        {source === undefined ? (
          <main className="sorry" data-idle="false" aria-busy="true" aria-label={text('app.opening')} />
        ) : null}
        {isMissing ? <ErrorScreen sentence={text('app.file-missing')} /> : null}
        {source === null && !isMissing ? <Gallery simulator={client.simulator} /> : null}
        {source ? <ScenarioScreen key={number} client={client} source={source} Present={PresentScreen} /> : null}
      </NavigationContext>
    </OpenFile>
  );
}
