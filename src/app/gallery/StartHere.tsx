import { use, type ReactNode } from 'react';
import type { Family } from '../../../workers/core/model/presentation/family.ts';
import type { Topic } from '../../../workers/core/model/presentation/topic.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { scenariosOf } from '../../../workers/io/scenarios/search.ts';
import { formatCount } from '../../base/i18n/format.ts';
import type { Simulator } from '../../../workers/service/contract.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { scenarioHash } from '../../run/persistence/route.ts';
import type { RecentRun } from '../../run/persistence/types.ts';
import { NavigationContext } from '../routing/navigation.ts';
import { followed } from './Recent.tsx';
import { CardPicture } from './CardPicture.tsx';

export type PathStep = Pick<Topic, 'name'> & NonNullable<Topic['step']> & { readonly scenario: Scenario };

/** The path for beginners: the introductory scenario of each core topic. */
export function pathOf(families: readonly Family[]): readonly PathStep[] {
  const stepsOf = (family: Family): readonly PathStep[] =>
    (family.topics ?? []).flatMap((topic) =>
      topic.step ? [{ ...topic.step, name: topic.name, scenario: scenariosOf(topic, family)[0]! }] : [],
    );
  return families.flatMap(stepsOf).toSorted((a, b) => a.number - b.number);
}

type Props = {
  readonly path: readonly PathStep[];
  readonly simulator: Simulator;
  readonly recent: readonly RecentRun[];
};

export function StartHere({ path, simulator, recent }: Props): ReactNode {
  const text = useText();
  const language = useLanguage();
  const isVisited = ({ scenario }: PathStep): boolean => recent.some(({ hash }) => hash === scenarioHash(scenario.id));
  const next = path.find((step) => !isVisited(step));
  return (
    <section className="path" aria-labelledby="path">
      <header>
        <h2 id="path">
          {text('gallery.path')} <span>{text('gallery.path.lead')}</span>
        </h2>
        <Continue last={recent[0]} first={path[0]?.scenario} />
      </header>
      <ol>
        {path.map((step) => (
          <li key={step.number} data-visited={isVisited(step)}>
            <a href={scenarioHash(step.scenario.id)} aria-current={step === next ? 'step' : undefined}>
              <CardPicture simulator={simulator} of={step.scenario} />
              <strong>
                <i>{step.number}</i> {step.name[language]}
              </strong>
              <span>{step.gist[language]}</span>
            </a>
          </li>
        ))}
      </ol>
    </section>
  );
}

function Continue(props: { readonly last: RecentRun | undefined; readonly first: Scenario | undefined }): ReactNode {
  const { last, first } = props;
  const text = useText();
  const { goOn } = use(NavigationContext);
  if (!last) {
    return first ? (
      <a className="btn primary" href={scenarioHash(first.id)}>
        {text('gallery.start')}
      </a>
    ) : null;
  }
  const { playhead } = last.recording;
  return (
    <a className="btn primary" href={last.hash} onClick={followed(() => goOn(last))}>
      {playhead < 0 ? text('gallery.continue-start') : text('gallery.continue', { step: formatCount(playhead) })}
    </a>
  );
}
