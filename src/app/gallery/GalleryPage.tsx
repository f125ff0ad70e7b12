import { useEffect, useMemo, useState, type ReactNode } from 'react';
import type { Family } from '../../../workers/core/model/presentation/family.ts';
import type { CourseLesson } from '../../../workers/core/model/presentation/lesson.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { featured } from '../../../workers/protocols/featured-scenarios.ts';
import { lessonsAmong, type Found } from '../../../workers/io/scenarios/search.ts';
import type { Simulator } from '../../../workers/service/contract.ts';
import { TOUCH, useMedia } from '../../base/ui/useMedia.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { loadAppearances } from '../../base/protocols/appearance.ts';
import { loadFamilies } from '../../base/protocols/load-scenarios.ts';
import { findScenarios } from '../../base/protocols/search.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import { scenarioHash } from '../../run/persistence/route.ts';
import { Brand, LanguageButton, ThemeButton } from '../shell/Choices.tsx';
import { guideAddress } from '../routing/help.ts';
import { NewerPage } from '../shell/NewerPage.tsx';
import { LessonCards } from './LessonCards.tsx';
import { MakeYourOwn } from './MakeYourOwn.tsx';
import { KeptNotice, Recent } from './Recent.tsx';
import { FamilyCards, ScenarioCards } from './ScenarioCards.tsx';
import { SearchField } from './SearchField.tsx';
import { Topics, type Chosen } from './Topics.tsx';
import { useKeptRuns } from './useKeptRuns.ts';
import './gallery.css';

type Contents = { readonly families: readonly Family[]; readonly course: readonly CourseLesson[] };

function useContents(): Contents {
  const [contents, setContents] = useState<Contents>({ families: [], course: [] });
  useEffect(() => {
    document.title = 'Netsplit';
    const lessons = importWithRetry(() => import('../../../workers/protocols/course.ts'));
    void Promise.all([loadFamilies(), lessons, loadAppearances()]).then(([families, { course }]) =>
      setContents({ families, course }),
    );
  }, []);
  return contents;
}

export function GalleryPage({ simulator }: { readonly simulator: Simulator }): ReactNode {
  const text = useText();
  const { families, course } = useContents();
  const [chosen, setChosen] = useState<Chosen | null>(null);
  const [query, setQuery] = useState('');
  const kept = useKeptRuns(simulator);
  const scenarios = useMemo(() => families.flatMap((family) => family.scenarios), [families]);
  const isLoaded = scenarios.length > 0;
  const found = useMemo(
    () => (isLoaded && query.trim() !== '' ? findScenarios(families, query) : null),
    [families, isLoaded, query],
  );
  const choose = (choice: Chosen | null): void => {
    setQuery('');
    setChosen(choice);
  };
  const openBest = (): void => {
    if (found?.scenarios[0]) location.hash = scenarioHash(found.scenarios[0].id);
  };
  return (
    <div className="gal">
      <GalleryBar>
        <SearchField count={scenarios.length} query={query} setQuery={setQuery} submit={openBest} />
      </GalleryBar>
      <main data-idle={isLoaded && kept.runs !== null}>
        {found?.scenarios.length ? null : <Topics families={families} chosen={chosen} choose={choose} />}
        {found ? (
          <>
            <LessonCards
              course={lessonsAmong(found, course)}
              isFound
              scenarios={scenarios}
              simulator={simulator}
              recent={kept.runs ?? []}
            />
            <Results found={found} query={query} simulator={simulator} />
          </>
        ) : chosen ? (
          <ChosenCards chosen={chosen} simulator={simulator} />
        ) : (
          <>
            <KeptNotice kept={kept} />
            <LessonCards course={course} scenarios={scenarios} simulator={simulator} recent={kept.runs ?? []} />
            <Recent kept={kept} simulator={simulator} />
            <MakeYourOwn />
            {isLoaded ? (
              <Featured scenarios={scenarios} simulator={simulator} />
            ) : (
              <output className="nothing">{text('gallery.loading')}</output>
            )}
          </>
        )}
      </main>
    </div>
  );
}

function GalleryBar({ children }: { readonly children: ReactNode }): ReactNode {
  const text = useText();
  const language = useLanguage();
  return (
    <header className="bar">
      <Brand />
      <h1>{text('gallery.title')}</h1>
      {children}
      <span className="grp">
        <a className="btn ghost help" href={guideAddress(language)}>
          {text('app.help')}
        </a>
        <LanguageButton />
        <ThemeButton />
      </span>
      <NewerPage />
    </header>
  );
}

type FeaturedProps = { readonly scenarios: readonly Scenario[]; readonly simulator: Simulator };

function Featured({ scenarios, simulator }: FeaturedProps): ReactNode {
  const text = useText();
  const shown = featured.flatMap((id) => scenarios.filter((scenario) => scenario.id === id));
  return (
    <section aria-label={text('gallery.featured')}>
      <h2>
        {text('gallery.featured')} <span>{text('gallery.featured.lead', { count: scenarios.length })}</span>
      </h2>
      <ScenarioCards scenarios={shown} simulator={simulator} />
    </section>
  );
}

function ChosenCards({ chosen, simulator }: { readonly chosen: Chosen; readonly simulator: Simulator }): ReactNode {
  const language = useLanguage();
  if (chosen.name === chosen.family.name) return <FamilyCards family={chosen.family} simulator={simulator} />;
  return (
    <>
      <h2>{chosen.name[language]}</h2>
      <ScenarioCards scenarios={chosen.scenarios} simulator={simulator} />
    </>
  );
}

type ResultsProps = {
  readonly found: Found;
  readonly query: string;
  readonly simulator: Simulator;
};

function Results({ found: { topic, scenarios, isPartial }, query, simulator }: ResultsProps): ReactNode {
  const text = useText();
  const language = useLanguage();
  const name = topic?.name[language] ?? query.trim();
  const isAlias = name.toLowerCase() !== query.trim().toLowerCase();
  const whole = isAlias ? 'gallery.results.alias' : 'gallery.results';
  const found = text(isPartial ? 'gallery.results.partial' : whole, { count: scenarios.length, name, query });
  const said = useMedia(TOUCH) ? found : found + text('gallery.results.enter');
  return (
    <>
      <output className="nothing">{scenarios.length === 0 ? text('gallery.nothing') : said}</output>
      <ScenarioCards scenarios={scenarios} simulator={simulator} />
    </>
  );
}
