import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import type { Family } from '../../../workers/core/model/presentation/family.ts';
import type { CourseLesson } from '../../../workers/core/model/presentation/lesson.ts';
import type { Found } from '../../../workers/io/scenarios/search.ts';
import type { Simulator } from '../../../workers/service/contract.ts';
import { TOUCH, useMedia } from '../../base/ui/useMedia.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { loadAppearances } from '../../base/protocols/appearance.ts';
import { loadFamilies } from '../../base/protocols/scenarios.ts';
import { findScenarios } from '../../base/protocols/search.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import { scenarioHash } from '../../run/persistence/route.ts';
import type { RecentRun } from '../../run/persistence/types.ts';
import { Brand, LanguageButton, ThemeButton } from '../shell/Choices.tsx';
import { guideAddress } from '../routing/help.ts';
import { NewerPage } from '../shell/NewerPage.tsx';
import { LessonCards } from './LessonCards.tsx';
import { MakeYourOwn } from './MakeYourOwn.tsx';
import { KeptNotice, Recent } from './Recent.tsx';
import { FamilyCards, ScenarioCards } from './ScenarioCards.tsx';
import { SearchField } from './SearchField.tsx';
import { pathOf, StartHere } from './StartHere.tsx';
import { Topics, type Chosen } from './Topics.tsx';
import { useKeptRuns } from './useKeptRuns.ts';
import './gallery.css';

const noRuns: readonly RecentRun[] = [];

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
  const recent = kept.runs ?? noRuns;
  const { scenarios, path } = useMemo(
    () => ({
      scenarios: families.flatMap((family) => family.scenarios),
      path: pathOf(families),
    }),
    [families],
  );
  const isLoaded = scenarios.length > 0;
  const found = useMemo(
    () => (isLoaded && query.trim() !== '' ? findScenarios(families, query) : null),
    [families, isLoaded, query],
  );
  const openBest = (): void => {
    if (found?.scenarios[0]) location.hash = scenarioHash(found.scenarios[0].id);
  };
  return (
    <div className="gal">
      <GalleryBar>
        <SearchField count={scenarios.length} query={query} setQuery={setQuery} submit={openBest} />
      </GalleryBar>
      <main data-idle={isLoaded && kept.runs !== null}>
        {found ? (
          <>
            <Results found={found} query={query} simulator={simulator} recent={recent} />
            {found.scenarios.length > 0 ? null : (
              <Topics
                families={families}
                chosen={null}
                choose={(topic) => {
                  setQuery('');
                  setChosen(topic);
                }}
              />
            )}
          </>
        ) : (
          <>
            <KeptNotice kept={kept} />
            <LessonCards course={course} scenarios={scenarios} simulator={simulator} recent={recent} />
            <StartHere path={path} simulator={simulator} recent={recent} />
            <MakeYourOwn />
            <Recent kept={kept} simulator={simulator} />
            {isLoaded ? (
              <div className="browse">
                <Topics families={families} chosen={chosen} choose={setChosen} />
                <section aria-label={text('gallery.all')}>
                  {chosen ? (
                    <>
                      <ChosenHeading chosen={chosen} />
                      <ScenarioCards scenarios={chosen.scenarios} simulator={simulator} recent={recent} />
                    </>
                  ) : (
                    families.map((family) => (
                      <FamilyCards key={family.id} family={family} simulator={simulator} recent={recent} />
                    ))
                  )}
                </section>
              </div>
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

function ChosenHeading({ chosen }: { readonly chosen: Chosen }): ReactNode {
  const language = useLanguage();
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (chosen) heading.current?.nextElementSibling?.firstElementChild?.scrollIntoView({ block: 'nearest' });
  }, [chosen]);
  return (
    <h2 ref={heading}>
      {chosen.name[language]} <span>{chosen.lead?.[language]}</span>
    </h2>
  );
}

type ResultsProps = {
  readonly found: Found;
  readonly query: string;
  readonly simulator: Simulator;
  readonly recent: readonly RecentRun[];
};

function Results({ found: { topic, scenarios, isPartial }, query, ...cards }: ResultsProps): ReactNode {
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
      <ScenarioCards scenarios={scenarios} {...cards} />
    </>
  );
}
