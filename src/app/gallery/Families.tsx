import { useEffect, useRef, useState, type ReactNode } from 'react';
import type { Opening } from '../../../workers/service/contract.ts';
import type { Family } from '../../../workers/core/model/presentation/family.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { scenarioHash } from '../../run/persistence/route.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import type { RecentRun } from '../../run/persistence/types.ts';
import { ScenarioCard } from './ScenarioCard.tsx';
import { matching } from '../../base/util/matching.ts';
import { Thumbnail } from './Thumbnail.tsx';

type Props = {
  readonly families: readonly Family[];
  readonly chosen: Family | null;
  readonly choose: (family: Family | null) => void;
  readonly posters: ReadonlyMap<string, Opening | null>;
  readonly recent: readonly RecentRun[];
};

/**
 * Each family asks its question; its scenarios come when it is chosen, or when somebody looks for words. Below stands
 * every title.
 */
export function Families({ families, chosen, choose, posters, recent }: Props): ReactNode {
  const text = useText();
  const language = useLanguage();
  const [sought, seek] = useState('');
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (chosen) heading.current?.scrollIntoView({ block: 'start', behavior: 'smooth' });
  }, [chosen]);
  const all = families.flatMap((family) => family.scenarios.map((scenario) => ({ family, scenario })));
  const seeking = sought.trim() !== '';
  const shown = seeking
    ? matching(sought, all, ({ family, scenario }) => [
        scenario.text[language].title,
        family.name[language],
        scenario.text[language].watch,
        scenario.id,
      ])
    : all.filter(({ family }) => family === chosen);
  const cards = seeking || chosen !== null;
  return (
    <>
      <div className="begin">
        <h2>{text('gallery.begin')}</h2>
        <label>
          <Icon name="search" />
          <input
            type="search"
            value={sought}
            placeholder={text('gallery.search', { count: all.length })}
            aria-label={text('gallery.search', { count: all.length })}
            onChange={(event) => seek(event.target.value)}
          />
        </label>
      </div>
      {/* What is found stands right below the field. */}
      <nav className="families" aria-label={text('gallery.filter')} hidden={seeking}>
        {families.map((family) => (
          <FamilyCard
            key={family.id}
            family={family}
            pressed={family === chosen}
            choose={() => choose(family === chosen ? null : family)}
            poster={posters}
          />
        ))}
      </nav>
      {chosen && !seeking ? (
        <h2 ref={heading} className="chosen">
          {chosen.name[language]} <span>{chosen.question[language]}</span>
        </h2>
      ) : null}
      {cards ? (
        <ul className="cards">
          {shown.map(({ family, scenario }) => (
            <ScenarioCard
              key={scenario.id}
              family={family}
              scenario={scenario}
              poster={posters.get(scenario.id) ?? undefined}
              left={recent.find(({ hash }) => hash === scenarioHash(scenario.id))}
            />
          ))}
        </ul>
      ) : (
        <Index families={families} />
      )}
      {cards && shown.length === 0 ? <output className="nothing">{text('gallery.nothing')}</output> : null}
    </>
  );
}

type FamilyCardProps = {
  readonly family: Family;
  readonly pressed: boolean;
  readonly choose: () => void;
  readonly poster: ReadonlyMap<string, Opening | null>;
};

function FamilyCard({ family, pressed, choose, poster }: FamilyCardProps): ReactNode {
  const text = useText();
  const language = useLanguage();
  const cover: Scenario = family.scenarios[0]!;
  return (
    <button type="button" aria-pressed={pressed} onClick={choose}>
      <strong>{family.name[language]}</strong>
      <span className="question">{family.question[language]}</span>
      <span className="count">{text('gallery.count', { count: family.scenarios.length })}</span>
      <span className="cover thumb">
        <Thumbnail scenario={cover} poster={poster.get(cover.id) ?? undefined} />
      </span>
    </button>
  );
}

/** Every title, for whoever knows what to look for. */
function Index({ families }: { readonly families: readonly Family[] }): ReactNode {
  const text = useText();
  const language = useLanguage();
  return (
    <section className="index" aria-label={text('gallery.all')}>
      {families.map((family) => (
        <div key={family.id}>
          <h3>{family.name[language]}</h3>
          <ul>
            {family.scenarios.map(({ id, text: words }) => (
              <li key={id}>
                <a href={scenarioHash(id)}>{words[language].title}</a>
              </li>
            ))}
          </ul>
        </div>
      ))}
    </section>
  );
}
