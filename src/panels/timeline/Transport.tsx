import { type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../base/i18n/text.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { Icon } from '../../base/ui/icons.tsx';
import type { Session } from '../../run/state/types.ts';
import { showsDetails } from '../../run/state/details.ts';
import { toggleDrawer } from '../shared/drawer-pages.ts';
import { Clock } from './Clock.tsx';
import { ForkButton } from './ForkButton.tsx';
import { Rail } from './Rail.tsx';
import { SpeedList } from './SpeedList.tsx';
import { StepBy } from './StepBy.tsx';
import { useRepeat } from './useRepeat.ts';
import './transport.css';
import { GoTo } from './GoTo.tsx';

/** The transport's open popup: the go-to field, or the menu of branches. */
export type Asking = 'go-to' | 'fork' | null;

type Props = { readonly session: Session; readonly asking: Asking; readonly ask: (asking: Asking) => void };

/** The transport bar: playback buttons, speed, clock, and the rail with the playhead. */
export function Transport({ session, asking, ask }: Props): ReactNode {
  const text = useText();
  return (
    <footer className="transport" aria-label={text('timeline.transport')}>
      <Keys session={session} />
      <StepBy session={session} />
      <SpeedList session={session} />
      <Clock session={session} goTo={() => ask('go-to')} />
      <Rail session={session} />
      <ForkButton session={session} open={asking === 'fork'} setOpen={(open) => ask(open ? 'fork' : null)} />
      <DetailsButton session={session} />
      {/* Not loaded lazily, since the user types into it at once. */}
      {asking === 'go-to' ? <GoTo session={session} close={() => ask(null)} /> : null}
    </footer>
  );
}

function DetailsButton({ session }: { readonly session: Session }): ReactNode {
  const name = useText()('drawer.details');
  const isOpen = useStore(session.store, showsDetails);
  return (
    <button
      type="button"
      className="btn ghost detailsbutton"
      title={`${name} (S)`}
      aria-expanded={isOpen}
      onClick={() => toggleDrawer(session)}
    >
      {name}
    </button>
  );
}

export function Keys({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const { player, store } = session;
  const playing = useStore(store, (state) => state.playing);
  const back = useRepeat(() => player.step(-1));
  const forward = useRepeat(() => player.step(1));
  const name = text(playing ? 'timeline.pause' : 'timeline.play');
  return (
    <div className="keys">
      <IconButton
        className="only-desk"
        icon="restart"
        name={text('timeline.restart')}
        shortcut="Home"
        onClick={() => player.seekEvent(-1)}
      />
      <IconButton className="big" icon="stepBack" size={18} name={text('timeline.step-back')} shortcut="←" {...back} />
      <button
        type="button"
        className="playbtn"
        aria-label={name}
        title={`${name} (Space)`}
        onClick={() => (playing ? player.pause() : player.play())}
      >
        <Icon name={playing ? 'pause' : 'play'} size={18} />
      </button>
      <IconButton
        className="big"
        icon="stepForward"
        size={18}
        name={text('timeline.step-forward')}
        shortcut="→"
        {...forward}
      />
    </div>
  );
}
