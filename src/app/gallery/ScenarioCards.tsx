import type { ReactNode } from 'react';
import type { Family } from '../../../workers/core/model/presentation/family.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { Simulator } from '../../../workers/service/contract.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { scenarioHash } from '../../run/persistence/route.ts';
import type { RecentRun } from '../../run/persistence/types.ts';
import { stepText } from './step-text.ts';
import { groupVariants } from './variants.ts';
import { CardPicture } from './CardPicture.tsx';

type Props = { readonly simulator: Simulator; readonly recent: readonly RecentRun[] };

export function ScenarioCards({ scenarios, ...props }: Props & { readonly scenarios: readonly Scenario[] }): ReactNode {
  return (
    <ul className="cards">
      {scenarios.map((scenario) => (
        <ScenarioCard key={scenario.id} scenario={scenario} {...props} />
      ))}
    </ul>
  );
}

/** A family's question, and a card for each of its ideas. */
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

/** A scenario with its picture, what to watch in it, where it was left, and its variants. */
function ScenarioCard({ scenario, variants = [], simulator, recent }: CardProps): ReactNode {
  const text = useText();
  const language = useLanguage();
  const { title, watch } = scenario.text[language];
  const left = recent.find(({ hash }) => hash === scenarioHash(scenario.id));
  const subject = /^[^:：]*[:：]/.exec(title)?.[0] ?? '';
  return (
    <li>
      <a className="card" href={scenarioHash(scenario.id)} aria-label={title}>
        <CardPicture simulator={simulator} of={scenario} />
        <h3>
          <b>{subject}</b>
          {title.slice(subject.length)}
        </h3>
        <p className="watch">{watch}</p>
        {left ? <p>{stepText(left.recording.playhead, text)}</p> : null}
      </a>
      {variants.map(({ id, text: words }) => (
        <a key={id} className="variant" href={scenarioHash(id)}>
          {words[language].title}
        </a>
      ))}
    </li>
  );
}
