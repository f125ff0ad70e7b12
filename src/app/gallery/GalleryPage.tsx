import { use, useEffect, useMemo, useState, type ReactNode } from 'react';
import type { Simulator } from '../../../workers/service/contract.ts';
import type { Family } from '../../../workers/core/model/presentation/family.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { Story } from '../../../workers/core/model/presentation/story.ts';
import { LanguageButton, ThemeButton } from '../shell/Choices.tsx';
import { NewerPage } from '../shell/NewerPage.tsx';
import { scenarioHash } from '../../run/persistence/route.ts';
import { NavigationContext } from '../routing/navigation.ts';
import { newSheet } from '../../stage/editor/sheet.ts';
import { formatCount } from '../../base/i18n/format.ts';
import { useText } from '../../base/i18n/text.ts';
import { BrandMark, Icon } from '../../base/ui/icons.tsx';
import { loadAppearances } from '../../base/protocols/appearance.ts';
import { OpenFileContext } from '../../dialogs/open/OpenFile.tsx';
import { Hero } from './Hero.tsx';
import type { RecentRun } from '../../run/persistence/types.ts';
import { loadStories } from '../../panels/stories/catalogue.ts';
import { Families } from './Families.tsx';
import { usePosters } from './posters.ts';
import { followed, KeptNotice, Recent } from './Recent.tsx';
import { loadFamilies } from '../../base/protocols/scenarios.ts';
import { StoryCards } from './StoryCards.tsx';
import { useKeptRuns } from './useKeptRuns.ts';
import './gallery.css';

const noRuns: readonly RecentRun[] = [];

export function GalleryPage({ simulator }: { readonly simulator: Simulator }): ReactNode {
  const text = useText();
  const [families, setFamilies] = useState<readonly Family[]>([]);
  const [chosen, setChosen] = useState<Family | null>(null);
  const [stories, setStories] = useState<readonly Story[]>([]);
  const kept = useKeptRuns(simulator);
  const recent = kept.runs ?? noRuns;
  useEffect(() => {
    document.title = 'Netsplit';
    let current = true;
    const load = async (): Promise<void> => {
      const [found, told] = await Promise.all([loadFamilies(), loadStories(), loadAppearances()]);
      if (!current) return;
      setFamilies(found);
      setStories(told);
    };
    void load();
    return () => {
      current = false;
    };
  }, [simulator]);
  const scenarios = useMemo(() => families.flatMap((family) => family.scenarios), [families]);
  // The pictures in view come first: covers and stories, then those of the family that was chosen.
  const pictured = useMemo(() => {
    const covers = families.flatMap(({ scenarios: [cover] }) => (cover ? [cover] : []));
    const told = scenarios.filter(({ id }) => stories.some(({ scenario }) => scenario === id));
    return [...new Set([...(chosen?.scenarios ?? []), ...told, ...covers, ...scenarios])];
  }, [families, scenarios, stories, chosen]);
  const posters = usePosters(simulator, pictured, recent);
  return (
    <div className="gal">
      <header className="bar">
        <a className="brand" href="#/" aria-label={text('app.brand')}>
          <BrandMark />
          <span className="wordmark" aria-hidden="true">
            Net
            <i />
            split
          </span>
        </a>
        <span className="grow" />
        <span className="grp">
          <LanguageButton />
          <ThemeButton />
        </span>
        <NewerPage />
      </header>
      <main data-idle={scenarios.length > 0 && kept.runs !== null}>
        <section className="hero">
          <Hero />
          <div className="herotext">
            <h1>{text('gallery.title')}</h1>
            <p>{text('gallery.lead')}</p>
            <HeroButtons scenarios={scenarios} last={recent[0]} />
          </div>
        </section>
        <KeptNotice kept={kept} />
        <div className="galleryrow">
          <Recent kept={kept} posters={posters} />
          <StoryCards stories={stories} scenarios={scenarios} posters={posters} />
        </div>
        <Families families={families} chosen={chosen} choose={setChosen} posters={posters} recent={recent} />
      </main>
    </div>
  );
}

function HeroButtons({
  scenarios,
  last,
}: {
  readonly scenarios: readonly Scenario[];
  readonly last: RecentRun | undefined;
}): ReactNode {
  const text = useText();
  const openFile = use(OpenFileContext);
  const { goOn } = use(NavigationContext);
  const [first] = scenarios;
  const [sheet] = useState(() => scenarioHash(newSheet()));
  return (
    <div className="herobtn">
      <a className="btn primary" href={sheet}>
        <Icon name="pen" />
        {text('gallery.draw')}
      </a>
      {last ? (
        <a className="btn" href={last.hash} onClick={followed(() => goOn(last))}>
          {last.recording.playhead < 0
            ? text('gallery.continue-start')
            : text('gallery.continue', { step: formatCount(last.recording.playhead) })}
        </a>
      ) : null}
      {!last && first ? (
        <a className="btn" href={scenarioHash(first.id)}>
          {text('gallery.start')}
        </a>
      ) : null}
      <button type="button" className="btn ghost" onClick={openFile}>
        <Icon name="open" />
        {text('open.file')}
      </button>
    </div>
  );
}
