import type { ReactNode } from 'react';
import type { Family } from '../../../workers/core/model/presentation/family.ts';
import type { InEachLanguage } from '../../../workers/core/model/presentation/language.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { scenariosOf } from '../../../workers/io/scenarios/search.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';

/** A family or a topic whose scenarios are shown. */
export type Chosen = {
  readonly family: Family;
  readonly name: InEachLanguage;
  readonly scenarios: readonly Scenario[];
};

type Props = {
  readonly families: readonly Family[];
  readonly chosen: Chosen | null;
  readonly choose: (chosen: Chosen | null) => void;
};

/** A row of the families, and below it the chosen family's topics. */
export function Topics({ families, chosen, choose }: Props): ReactNode {
  const text = useText();
  const language = useLanguage();
  const buttonFor = (choice: Chosen): ReactNode => (
    <button
      key={choice.name.en}
      type="button"
      aria-pressed={choice.name === chosen?.name}
      onClick={() => choose(choice)}
    >
      {choice.name[language]}
    </button>
  );
  return (
    <nav className="topics" aria-label={text('gallery.topics')}>
      <div>
        <button type="button" aria-pressed={chosen === null} onClick={() => choose(null)}>
          {text('gallery.topics.start')}
        </button>
        {families.map((family) => buttonFor({ family, name: family.name, scenarios: family.scenarios }))}
      </div>
      {chosen ? <div className="within">{topicsOf(chosen.family).map(buttonFor)}</div> : null}
    </nav>
  );
}

function topicsOf(family: Family): readonly Chosen[] {
  return (family.topics ?? [])
    .filter(({ listed, name }) => listed && name.en !== family.name.en)
    .map((topic) => ({ family, name: topic.name, scenarios: scenariosOf(topic, family) }));
}
