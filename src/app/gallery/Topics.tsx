import type { ReactNode } from 'react';
import type { Family } from '../../../workers/core/model/presentation/family.ts';
import type { InEachLanguage } from '../../../workers/core/model/presentation/language.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { scenariosOf } from '../../../workers/io/scenarios/search.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';

/** A family or a topic whose scenarios are shown. */
export type Chosen = {
  readonly name: InEachLanguage;
  readonly lead?: InEachLanguage;
  readonly scenarios: readonly Scenario[];
};

type Props = {
  readonly families: readonly Family[];
  readonly chosen: Chosen | null;
  readonly choose: (chosen: Chosen | null) => void;
};

export function Topics({ families, chosen, choose }: Props): ReactNode {
  const text = useText();
  const language = useLanguage();
  const pressable = (choice: Chosen) => ({
    'aria-pressed': choice.name === chosen?.name,
    onClick: () => choose(choice.name === chosen?.name ? null : choice),
  });
  return (
    <nav className="topics" aria-labelledby="topics">
      <h2 id="topics">{text('gallery.topics')}</h2>
      {families.map((family) => (
        <div key={family.id}>
          <button type="button" className="family" {...pressable({ ...family, lead: family.question })}>
            {family.name[language]} <span>{family.scenarios.length}</span>
          </button>
          {(family.topics ?? [])
            .filter(({ listed }) => listed)
            .map((topic) => (
              <button
                key={topic.name.en}
                type="button"
                {...pressable({ name: topic.name, scenarios: scenariosOf(topic, family) })}
              >
                {topic.name[language]}
              </button>
            ))}
        </div>
      ))}
    </nav>
  );
}
