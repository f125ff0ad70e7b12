import type { ReactNode } from 'react';
import type { Opening } from '../../../workers/service/contract.ts';
import type { Family } from '../../../workers/core/model/presentation/family.ts';
import type { InEachLanguage } from '../../../workers/core/model/presentation/language.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { scenarioHash } from '../../run/persistence/route.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import type { RecentRun } from '../../run/persistence/types.ts';
import { stepText } from './step-text.ts';
import { Thumbnail } from './Thumbnail.tsx';

type Props = {
  readonly family: Family;
  readonly scenario: Scenario;
  readonly poster: Opening | undefined;
  /** Where it was left. */
  readonly left: RecentRun | undefined;
};

/** A scenario with its picture and what to watch in it. */
export function ScenarioCard({ family, scenario, poster, left }: Props): ReactNode {
  const text = useText();
  const language = useLanguage();
  const { title, watch } = scenario.text[language];
  const here = left ? [stepText(left.recording.playhead, text)] : [];
  return (
    <li>
      <a className="card" href={scenarioHash(scenario.id)} aria-label={title}>
        <div className="thumb">
          <Thumbnail scenario={scenario} poster={poster} />
        </div>
        <h3>{title}</h3>
        <p className="watch">{watch}</p>
        <p>{[...titlesOf(scenario, family).map((name) => name[language]), ...here].join(text('gallery.separator'))}</p>
      </a>
    </li>
  );
}

/** What the scenario is about: its protocols that have a title (a stream of probes has none), else its family. */
function titlesOf({ processes }: Scenario, family: Family): readonly InEachLanguage[] {
  const titles = [...new Set(processes.map(({ protocol }) => appearanceOf(protocol)?.title))].filter(
    (title) => title !== undefined,
  );
  return titles.length > 0 ? titles : [family.name];
}
