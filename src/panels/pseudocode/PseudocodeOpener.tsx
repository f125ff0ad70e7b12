import type { ReactNode } from 'react';
import { useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { useRuns } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';
import { classes } from '../../stage/scene/classes.ts';
import { togglePseudocode } from './toggle.ts';
import { algorithmOf, useIsPseudocodeOpen } from './visibility.ts';

/** A chip on the stage that opens and closes the pseudocode. Of two runs, the first has the chip. */
export function PseudocodeOpener({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const isOpen = useIsPseudocodeOpen(session);
  const runs = useRuns(session).map((run) => run.session);
  if (runs.find((run) => algorithmOf(run) !== null) !== session) return null;
  return (
    <button
      type="button"
      className={classes('chip pseudocodechip only-desk', { indetails: !isOpen })}
      title={`${text('command.pseudocode')} (A)`}
      aria-label={text('drawer.name.pseudocode')}
      aria-expanded={isOpen}
      onClick={() => togglePseudocode(session)}
    >
      <Icon name="code" size={13} />
      {/* Beside the name of a compared run there is room for the icon only. */}
      {runs.length > 1 ? null : <span>{text('drawer.name.pseudocode')}</span>}
    </button>
  );
}
