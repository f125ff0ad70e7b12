import type { ReactNode } from 'react';
import type { Counterexample } from '../../../workers/service/contract.ts';
import { formatInstant } from '../../base/i18n/format.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';

/** The faults and the few steps that lead to a violation, and the nodes' last states. */
export function Story({ story }: { readonly story: NonNullable<Counterexample['story']> }): ReactNode {
  const text = useText();
  const lines = story[useLanguage()];
  return (
    <details className="huntstory" open>
      <summary>{text('hunt.story')}</summary>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrolling region must be reachable by keyboard */}
      <ol tabIndex={0} aria-label={text('hunt.story')}>
        {lines.map(({ event, time, kind, text: line }) =>
          // The violation is shown above the story, in the page's language.
          kind === 'violation' ? null : (
            <li key={`${event} ${line}`} className={`is-${kind}`}>
              <span className="muted">{kind === 'state' ? text('hunt.story.state') : formatInstant(time)}</span>
              <span>{line}</span>
            </li>
          ),
        )}
      </ol>
    </details>
  );
}
