import type { ReactNode } from 'react';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import type { Session } from '../../run/state/types.ts';
import { classes } from '../../stage/scene/classes.ts';

type Props = { readonly session: Session; readonly reading: boolean; readonly close: () => void };

/** A first thing to try, and the scenario's description. On a phone the two are folded until somebody asks to read. */
export function Opening({ session, reading, close }: Props): ReactNode {
  const text = useText();
  const words = session.store.getState().info.scenario.text[useLanguage()];
  const unfold = (): void => session.store.setState({ reading: true });
  return (
    <>
      <div className={classes('say', { folded: !reading })}>
        <p>{words.try}</p>
        <div className="why">
          <span>{words.watch}</span>
        </div>
      </div>
      <button
        type="button"
        className="unfold only-phone"
        aria-expanded={reading}
        onClick={reading ? close : unfold}
      >
        {text(reading ? 'kit.close' : 'caption.unfold')}
      </button>
    </>
  );
}
