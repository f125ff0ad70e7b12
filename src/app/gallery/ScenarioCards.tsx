import type { ReactNode } from 'react';
import type { Family } from '../../../workers/core/model/presentation/family.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { Simulator } from '../../../workers/service/contract.ts';
import { useLanguage } from '../../base/i18n/text.ts';
import { scenarioHash } from '../../run/persistence/route.ts';
import { groupVariants } from './variants.ts';
import { CardPicture } from './CardPicture.tsx';

type Props = { readonly simulator: Simulator };

export function ScenarioCards({ scenarios, ...props }: Props & { readonly scenarios: readonly Scenario[] }): ReactNode {
  return (
    <ul className="cards">
      {scenarios.map((scenario) => (
        <ScenarioCard key={scenario.id} scenario={scenario} {...props} />
      ))}
    </ul>
  );
}

/** A family's question, and a card for each group of its scenarios. */
export function FamilyCards({ family, ...props }: Props & { readonly family: Family }): ReactNode {
  const language = useLanguage();
  return (
    <>
      <h2>
        {family.name[language]} <span>{family.question[language]}</span>
      </h2>
      <ul className="cards">
        {groupVariants(family).map(([scenario, ...variants]) =>
          scenario ? <ScenarioCard key={scenario.id} scenario={scenario} variants={variants} {...props} /> : null,
        )}
      </ul>
    </>
  );
}

type CardProps = Props & { readonly scenario: Scenario; readonly variants?: readonly Scenario[] };

/** A scenario with its picture, its question and its variants. */
function ScenarioCard({ scenario, variants = [], simulator }: CardProps): ReactNode {
  const language = useLanguage();
  const { title, try: question } = scenario.text[language];
  return (
    <li>
      <a className="card" href={scenarioHash(scenario.id)} aria-label={title}>
        <CardPicture simulator={simulator} of={scenario} />
        <h3>{title}</h3>
        <p>{question}</p>
      </a>
      {variants.map(({ id, text: words }) => (
        <a key={id} className="variant" href={scenarioHash(id)}>
          {words[language].title}
        </a>
      ))}
    </li>
  );
}
