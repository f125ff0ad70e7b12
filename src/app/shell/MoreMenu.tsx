import { use, type Dispatch, type ReactNode, type SetStateAction } from 'react';
import { useStore } from 'zustand';
import type { OpenRequest } from '../../../workers/service/contract.ts';
import type { TextKey } from '../../base/i18n/keys.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import type { IconName } from '../../base/ui/icons.tsx';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import { Menu, type MenuItem } from '../../base/ui/Menu.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import { PHONE, useMedia } from '../../base/ui/useMedia.ts';
import { OpenFileContext } from '../../dialogs/open/OpenFile.tsx';
import type { Session } from '../../run/state/types.ts';
import { setPreference, usePreference } from '../../base/preferences/preferences.ts';
import { useChoiceItems } from './Choices.tsx';
import type { CommandActions } from '../commands/commands.ts';
import { CompareContext } from '../../run/session/compare-context.ts';
import { lessonItems } from './lesson-items.ts';
import { guideAddress } from '../routing/help.ts';
import { ownItems } from './own-items.ts';
import { COURSE_HASH } from '../../run/persistence/route.ts';
import { keyName } from '../../base/ui/keys.ts';
import { useHistory } from '../commands/useHistory.ts';
import type { BufferedInput } from '../commands/useTypedAhead.ts';
import { NavigationContext } from '../routing/navigation.ts';
import { offersWeakSpots } from '../../panels/weak-spots/DesignCard.tsx';
import type { OpenedMenu } from '../../base/ui/open-menu.ts';
import { presenting, setPresenting } from '../routing/presenting.ts';

const Palette = lazyComponent(() => import('../palette/Palette.tsx'), 'Palette');
const Shortcuts = lazyComponent(() => import('../palette/Shortcuts.tsx'), 'Shortcuts');
const CompareMenu = lazyComponent(() => import('../../panels/compare/CompareMenu.tsx'), 'CompareMenu');
const HuntDialog = lazyComponent(() => import('../../dialogs/hunt/HuntDialog.tsx'), 'HuntDialog');
const ExploreDialog = lazyComponent(() => import('../../dialogs/hunt/ExploreDialog.tsx'), 'ExploreDialog');
const ExperimentDialog = lazyComponent(
  () => import('../../dialogs/experiment/ExperimentDialog.tsx'),
  'ExperimentDialog',
);
const ShareDialog = lazyComponent(() => import('../../dialogs/share/ShareDialog.tsx'), 'ShareDialog');
const SettingsDialog = lazyComponent(() => import('../../panels/settings/SettingsDialog.tsx'), 'SettingsDialog');

type Props = {
  readonly actions: CommandActions;
  readonly opened: NonNullable<OpenedMenu>;
  readonly open: Dispatch<SetStateAction<OpenedMenu>>;
  /** The text typed while the palette was loading. */
  readonly typed: BufferedInput;
};

/** Under the button at the right end of the bar. */
const at = { x: Infinity, y: 48 };

async function savePicture(session: Session, as: 'svg' | 'png'): Promise<void> {
  const { save } = await importWithRetry(() => import('../../panels/export/save.ts'));
  await save(session, as);
}

/** Edits before the first step change the scenario itself, which can then be saved or shared. */
function drawOn({ player, store }: Session): void {
  player.pause();
  player.seekEvent(-1);
  store.setState(({ lesson }) => ({
    tool: 'add',
    selection: null,
    lesson: lesson ? { ...lesson, closed: true } : null,
  }));
}

/** The overflow menu. On a phone it also has the items that do not fit into the bar. */
export function MoreMenu({ actions, opened, open, typed }: Props): ReactNode {
  const { session } = actions;
  const text = useText();
  const language = useLanguage();
  const choices = useChoiceItems();
  const singleKeys = usePreference('singleKeys');
  const phone = useMedia(PHONE);
  const { redo } = useHistory(session);
  const { settle, startAfresh } = use(NavigationContext);
  const openFile = use(OpenFileContext);
  const { pair, compare, separate } = use(CompareContext);
  const charts = useStore(session.store, (state) => state.info.charts === true);
  const hasSettings = useStore(session.store, (state) => state.info.scenario.parameters.length > 0);
  const drawable = useStore(session.store, ({ info }) => !info.fixed && !info.scenario.runs);
  // A dialog may finish its work after the user has opened another.
  const close = (): void => open((now) => (now === opened ? null : now));
  const dialogItem = (id: typeof opened, name: TextKey, icon: IconName): MenuItem => ({
    id,
    name: text(name),
    icon,
    onSelect: () => open(id),
  });
  const onPhone: readonly MenuItem[] = [
    {
      id: 'about',
      name: text('caption.about'),
      icon: 'about',
      onSelect: () => session.store.setState({ reading: true }),
    },
    { id: 'redo', name: redo.name, icon: 'redo', disabled: !redo.possible, onSelect: () => session.redo() },
    { id: 'restart', name: text('timeline.restart'), icon: 'restart', onSelect: () => session.player.seekEvent(-1) },
  ];
  const run = pair && (pair.runs[0] === session ? 'A' : 'B');
  const compareKey = charts ? 'app.compare' : 'app.compare.settings';
  const compareItems = hasSettings ? [dialogItem('compare', compareKey, 'beside')] : [];
  const besides: readonly MenuItem[] = run
    ? [{ id: 'separate', name: text('app.separate', { run }), icon: 'beside', onSelect: separate }]
    : compareItems;
  const runAnew = async (request: OpenRequest): Promise<void> => {
    const { scenario } = session.store.getState().info;
    if (!scenario.opening.beside && !pair) return settle(request, scenario);
    const { rerunRequest } = await importWithRetry(() => import('../../panels/compare/rerun-request.ts'));
    settle(rerunRequest(pair, session, request));
  };
  const weakSpots: MenuItem = {
    id: 'weak-spots',
    name: text('design.find'),
    icon: 'warning',
    onSelect: () => session.store.setState({ showsWeakSpots: true }),
  };
  const items: readonly MenuItem[] = [
    ...(phone ? onPhone : []),
    ...choices,
    ...besides,
    {
      id: 'afresh',
      name: text('app.afresh'),
      icon: 'restart',
      onSelect: () => startAfresh(session.store.getState().info.scenario),
    },
    // A drawn network runs only protocols that can be placed on nodes, and a user's algorithm cannot.
    ...(drawable && !session.store.getState().info.texts
      ? [{ id: 'redraw', name: text('app.redraw'), icon: 'plus', onSelect: () => drawOn(session) } as const]
      : []),
    ...lessonItems(session, text, separate),
    dialogItem('settings', 'parameters.title', 'pen'),
    dialogItem('experiment', 'app.experiment', 'table'),
    ...(offersWeakSpots(session.store.getState()) && !pair ? [weakSpots] : []),
    dialogItem('hunt', 'app.hunt', 'search'),
    dialogItem('explore', 'app.explore', 'fork'),
    { ...dialogItem('share', 'app.share', 'share'), separated: true },
    { id: 'svg', name: text('app.picture.svg'), icon: 'save', onSelect: () => void savePicture(session, 'svg') },
    { id: 'png', name: text('app.picture.png'), icon: 'save', onSelect: () => void savePicture(session, 'png') },
    {
      id: 'animation',
      name: text('animation.title'),
      icon: 'play',
      onSelect: () => presenting.setState({ isExporting: true }),
    },
    { id: 'present', name: text('present.enter'), icon: 'eye', separated: true, onSelect: () => setPresenting(true) },
    { ...dialogItem('palette', 'app.find', 'search'), shortcut: keyName('K', 'command') },
    { id: 'help', name: text('app.help'), icon: 'about', onSelect: () => window.open(guideAddress(language)) },
    { ...dialogItem('shortcuts', 'app.shortcuts', 'about'), shortcut: '?' },
    {
      id: 'keys',
      name: text(singleKeys ? 'app.single-keys.off' : 'app.single-keys.on'),
      icon: singleKeys ? 'close' : 'check',
      onSelect: () => setPreference('singleKeys', !singleKeys),
    },
    ...ownItems(text, openFile).map((item, index) => ({ ...item, separated: index === 0 })),
    { id: 'course', name: text('app.course'), icon: 'flag', onSelect: () => location.assign(COURSE_HASH) },
    { id: 'gallery', name: text('app.all-scenarios'), icon: 'network', onSelect: () => location.assign('#/') },
  ];
  const shown: Readonly<Record<typeof opened, ReactNode>> = {
    menu: <Menu title={text('app.more')} items={items} at={at} close={close} />,
    palette: <Palette actions={actions} more={items} typed={typed} close={close} />,
    shortcuts: <Shortcuts close={close} />,
    share: <ShareDialog session={session} close={close} />,
    compare: <CompareMenu session={session} at={at} compare={(set) => void compare(set)} close={close} />,
    settings: <SettingsDialog session={session} open={(request) => void runAnew(request)} close={close} />,
    experiment: <ExperimentDialog session={session} open={settle} close={close} />,
    limit: <ExperimentDialog session={session} open={settle} close={close} predicts />,
    hunt: <HuntDialog session={session} close={close} />,
    explore: <ExploreDialog session={session} close={close} />,
  };
  return shown[opened];
}
