import { use, type Dispatch, type ReactNode, type SetStateAction } from 'react';
import { useStore } from 'zustand';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { modelsOf } from '../../base/protocols/appearance.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { MenuButton } from '../../base/ui/MenuButton.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import type { Session } from '../../run/state/types.ts';
import { Brand, LanguageButton } from './Choices.tsx';
import type { CommandActions } from '../commands/commands.ts';
import { keyName } from '../../base/ui/keys.ts';
import { OpenFileContext } from '../../dialogs/open/OpenFile.tsx';
import { COURSE_HASH } from '../../run/persistence/route.ts';
import { ownItems } from './own-items.ts';
import { SkipLinks } from './SkipLinks.tsx';
import { NewerPage } from './NewerPage.tsx';
import { useHistory } from '../commands/useHistory.ts';
import { useShortcuts } from '../commands/useShortcuts.ts';
import { useTypedAhead } from '../commands/useTypedAhead.ts';
import type { OpenedMenu } from '../../base/ui/open-menu.ts';
import { setPresenting } from '../routing/presenting.ts';

const MoreMenu = lazyComponent(() => import('./MoreMenu.tsx'), 'MoreMenu');

type Props = {
  readonly actions: CommandActions;
  readonly opened: OpenedMenu;
  readonly open: Dispatch<SetStateAction<OpenedMenu>>;
};

/** The bar above the stage: the title, navigation, and undo history. */
export function Bar({ actions, opened, open }: Props): ReactNode {
  useShortcuts(actions);
  const { session } = actions;
  const text = useText();
  const language = useLanguage();
  const { scenario } = useStore(session.store, (state) => state.info);
  const { title } = scenario.text[language];
  return (
    <header className="bar">
      <SkipLinks session={session} />
      <Brand />
      <Places />
      <h1 className="titlebox">{title}</h1>
      <span className="sub indetails">{text('app.seed', { seed: scenario.seed })}</span>
      <span className="sub indetails models">{modelsOf(scenario)[0]}</span>
      {scenario.bugs.length > 0 ? (
        <span className="sub rulesoff">{text('rules.off', { count: scenario.bugs.length })}</span>
      ) : null}
      <span className="grow" />
      <History session={session} />
      <span className="grp choices">
        <LanguageButton />
      </span>
      <button type="button" className="btn ghost only-desk" onClick={() => setPresenting(true)}>
        {text('present.enter')}
      </button>
      <button type="button" className="btn primary only-desk" onClick={() => open('share')}>
        {text('app.share')}
      </button>
      <IconButton
        className="only-phone sharebutton"
        icon="share"
        name={text('app.share')}
        onClick={() => open('share')}
      />
      <More actions={actions} opened={opened} open={open} />
      <NewerPage />
    </header>
  );
}

/** The bar's navigation. */
function Places(): ReactNode {
  const text = useText();
  const openFile = use(OpenFileContext);
  return (
    <nav className="places">
      <a className="btn" href="#/">
        {text('app.scenarios')}
      </a>
      <a className="btn" href={COURSE_HASH}>
        {text('app.course')}
      </a>
      <MenuButton
        className="btn only-desk"
        title={text('gallery.own')}
        loadItems={async () => ownItems(text, openFile)}
      >
        {text('gallery.own')}
      </MenuButton>
    </nav>
  );
}

/** The undo and redo buttons, each labelled with its action. */
function History({ session }: { readonly session: Session }): ReactNode {
  const { undo, redo } = useHistory(session);
  if (!undo.possible && !redo.possible) return null;
  return (
    <span className="grp history">
      <IconButton
        icon="undo"
        name={undo.name}
        shortcut={keyName('Z', 'command')}
        disabled={!undo.possible}
        onClick={() => session.undo()}
      />
      <IconButton
        className="only-desk"
        icon="redo"
        name={redo.name}
        shortcut={keyName('Z', 'command', 'shift')}
        disabled={!redo.possible}
        onClick={() => session.redo()}
      />
    </span>
  );
}

/** The button of the overflow menu. */
function More({ actions, opened, open }: Props): ReactNode {
  const text = useText();
  const typed = useTypedAhead(opened === 'palette');
  return (
    <>
      <IconButton
        icon="more"
        size={18}
        name={text('app.more')}
        aria-haspopup="menu"
        aria-expanded={opened === 'menu'}
        onClick={() => open('menu')}
      />
      {opened ? <MoreMenu actions={actions} opened={opened} open={open} typed={typed} /> : null}
    </>
  );
}
