import { use, type ReactNode } from 'react';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import { CompareContext } from '../../run/session/compare-context.ts';
import type { Session } from '../../run/state/types.ts';

const ChangedSettings = lazyComponent(() => import('../settings/ChangedSettings.tsx'), 'ChangedSettings');

type Props = { readonly session: Session; readonly reading: boolean; readonly close: () => void };

/** The scenario's description. A phone lacks the toggle button, so the description has a close button there. */
export function Opening({ session, reading, close }: Props): ReactNode {
  const text = useText();
  const words = session.store.getState().info.scenario.text[useLanguage()];
  return (
    <>
      <div className="say">
        <p className="watch">
          <SettingsUnlikeText session={session} isAsked={reading} />
          {words.watch}
        </p>
      </div>
      {reading ? (
        <button type="button" className="btn ghost only-phone" onClick={close}>
          {text('kit.close')}
        </button>
      ) : null}
    </>
  );
}

/** Stands before an author's text, and names the settings for which that was not written. */
export function SettingsUnlikeText({
  session,
  isAsked = false,
}: {
  readonly session: Session;
  readonly isAsked?: boolean;
}): ReactNode {
  const source = use(CompareContext).session?.source;
  // The comparison loads every built-in definition, which a scenario that was just opened by its id does not need.
  const isUntouched =
    !isAsked &&
    session.store.getState().branch === 0 &&
    source?.kind === 'scenario' &&
    typeof source.request.scenario === 'string';
  return isUntouched ? null : <ChangedSettings session={session} />;
}
