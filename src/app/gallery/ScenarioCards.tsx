import type { ReactNode } from 'react';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { Simulator } from '../../../workers/service/contract.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { scenarioHash } from '../../run/persistence/route.ts';
import type { RecentRun } from '../../run/persistence/types.ts';
import { stepText } from './step-text.ts';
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

/** A scenario with its picture, what to watch in it, and where it was left. */
function ScenarioCard({ scenario, simulator, recent }: Props & { readonly scenario: Scenario }): ReactNode {
  const text = useText();
  const { title, watch } = scenario.text[useLanguage()];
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
    </li>
  );
}
