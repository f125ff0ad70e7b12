import { useEffect, useRef, type ReactNode } from 'react';
import { useText } from '../../base/i18n/text.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import type { Session } from '../../run/state/types.ts';
import { useWhy, wayIn } from '../why/reasons.ts';
import { mountSpacetime, type MountedSpacetime } from './mount.ts';
import { Legend } from './Legend.tsx';
import type { DrawerPageEntry } from '../shared/drawer-pages.ts';
import './spacetime.css';

/** The zoom factor of one button press. */
const STEP = 1.6;

/** The space–time diagram: a lifeline per node, an arrow per packet. Time runs rightwards, or down on a phone. */
function Spacetime({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const root = useRef<HTMLDivElement>(null);
  const mounted = useRef<MountedSpacetime>(null);
  useEffect(() => {
    const element = root.current;
    if (!element) return undefined;
    const diagram = mountSpacetime(element, session);
    mounted.current = diagram;
    return () => {
      mounted.current = null;
      diagram.destroy();
    };
  }, [session]);
  const answer = useWhy(session);
  useEffect(() => mounted.current?.explain(answer ? wayIn(answer) : []), [answer]);
  return (
    <section className="spacetime" aria-label={text('spacetime.title')}>
      <div ref={root} className="stdiagram" />
      <div className="stzoom">
        <IconButton
          icon="minus"
          name={text('spacetime.zoom-out')}
          shortcut="⇧Z"
          size={14}
          onClick={() => mounted.current?.zoom(STEP)}
        />
        <IconButton
          icon="plus"
          name={text('spacetime.zoom-in')}
          shortcut="Z"
          size={14}
          onClick={() => mounted.current?.zoom(1 / STEP)}
        />
      </div>
    </section>
  );
}

export const drawerPage: DrawerPageEntry = { id: 'spacetime', tab: 'timeline', order: 60, Body: Spacetime, Legend };
