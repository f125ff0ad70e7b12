import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../base/i18n/text.ts';
import { embedding } from '../../base/preferences/embedding.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { Icon } from '../../base/ui/icons.tsx';
import type { MenuItem } from '../../base/ui/Menu.tsx';
import { MenuButton } from '../../base/ui/MenuButton.tsx';
import { COURSE_HASH } from '../../run/persistence/route.ts';
import { isPlayingLesson } from '../../run/state/lesson.ts';
import type { Session } from '../../run/state/types.ts';
import { RequestButton } from '../../stage/RequestButton.tsx';
import { useHistory } from '../commands/useHistory.ts';
import { useChoiceItems } from '../shell/Choices.tsx';
import { presenting } from '../routing/presenting.ts';

type Props = { readonly session: Session; readonly items: readonly MenuItem[] };

/** The few quiet controls beside the title: Undo, a request, Play, and a menu. */
export function Tools({ session, items }: Props): ReactNode {
  const text = useText();
  const { player, store } = session;
  const { undo } = useHistory(session);
  const playing = useStore(store, (state) => state.playing);
  const isFixed = useStore(store, ({ info }) => info.fixed);
  // In a lesson Back returns to the step's own run.
  const canUndo = useStore(store, (now) => !isPlayingLesson(now) && now.branch !== (now.info.recorded?.branch ?? 0));
  const all = [...items, ...usePageItems(session)];
  return (
    <div className="slidetools">
      {canUndo && undo.possible ? <IconButton icon="undo" name={undo.name} onClick={() => session.undo()} /> : null}
      {isFixed ? null : <RequestButton session={session} />}
      <IconButton
        icon={playing ? 'pause' : 'play'}
        className="playpause"
        size={13}
        name={text(playing ? 'timeline.pause' : 'timeline.play')}
        shortcut="Space"
        onClick={() => (playing ? player.pause() : player.play())}
      />
      {all.length > 0 ? (
        <MenuButton className="ib" title={text('app.more')} loadItems={async () => all}>
          <Icon name="more" />
          <span className="unseen">{text('app.more')}</span>
        </MenuButton>
      ) : null}
    </div>
  );
}

/** An embed leaves these to its host. */
function usePageItems({ store }: Session): readonly MenuItem[] {
  const text = useText();
  const choices = useChoiceItems();
  if (embedding) return [];
  const fullScreen: MenuItem = {
    id: 'full-screen',
    name: text('present.full-screen'),
    icon: 'fit',
    onSelect: () => void document.documentElement.requestFullscreen(),
  };
  return [
    {
      id: 'cut',
      name: text('stage.tool.scissors.any'),
      icon: 'scissors',
      shortcut: 'C',
      onSelect: () => store.setState({ tool: 'scissors' }),
    },
    ...(document.fullscreenEnabled ? [fullScreen] : []),
    ...choices,
    {
      id: 'animation',
      name: text('animation.title'),
      icon: 'play',
      onSelect: () => presenting.setState({ isExporting: true }),
    },
    {
      id: 'course',
      name: text('app.course'),
      icon: 'flag',
      separated: true,
      onSelect: () => location.assign(COURSE_HASH),
    },
    { id: 'gallery', name: text('app.all-scenarios'), icon: 'network', onSelect: () => location.assign('#/') },
  ];
}
