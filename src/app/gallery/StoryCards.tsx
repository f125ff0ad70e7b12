import type { ReactNode } from 'react';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { Story } from '../../../workers/core/model/presentation/story.ts';
import { storyHash } from '../../run/persistence/route.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import type { Posters } from './posters.ts';
import { Thumbnail } from './Thumbnail.tsx';

type Props = {
  readonly stories: readonly Story[];
  readonly scenarios: readonly Scenario[];
  readonly posters: Posters;
};

/** A sentence with its picture takes about so long (s). */
const SENTENCE = 15;

/** Where somebody begins who knows nothing of all this. */
export function StoryCards({ stories, scenarios, posters }: Props): ReactNode {
  const text = useText();
  const language = useLanguage();
  if (stories.length === 0) return null;
  return (
    <section className="starts" aria-labelledby="stories">
      <h2 id="stories">
        {text('gallery.stories')} <span>{text('gallery.stories.lead')}</span>
      </h2>
      <ul>
        {stories.map((story) => {
          const scenario = scenarios.find(({ id }) => id === story.scenario);
          const { length } = story.steps;
          return (
            <li key={story.id}>
              <a href={storyHash(story)}>
                <div className="thumb">
                  {scenario ? <Thumbnail scenario={scenario} poster={posters.get(scenario.id) ?? undefined} /> : null}
                </div>
                <strong>{story.title[language]}</strong>
                <span>{text('gallery.story', { steps: length, minutes: Math.ceil((length * SENTENCE) / 60) })}</span>
              </a>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
