import { use, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { modelsOf } from '../../base/protocols/appearance.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { BrandMark, Icon } from '../../base/ui/icons.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import type { Session } from '../../run/state/types.ts';
import { LanguageButton, ThemeButton } from './Choices.tsx';
import type { CommandActions } from '../commands/commands.ts';
import { CompareContext } from '../../run/session/compare-context.ts';
import { keyName } from '../../base/ui/keys.ts';
import { WelcomeBanner } from './WelcomeBanner.tsx';
import { NewerPage } from './NewerPage.tsx';
import { ScenarioMenu } from './ScenarioMenu.tsx';
import { useHistory } from '../commands/useHistory.ts';
import { useShortcuts } from '../commands/useShortcuts.ts';
import { useTypedAhead } from '../commands/useTypedAhead.ts';
import type { OpenedMenu } from '../../base/ui/open-menu.ts';

const MoreMenu = lazyComponent(
  () => import('./MoreMenu.tsx'),
  (module) => module.MoreMenu,
);

type Props = {
  readonly actions: CommandActions;
  readonly opened: OpenedMenu;
  readonly open: (menu: OpenedMenu) => void;
};

/** Above the stage: where one is, and what has been done. Whatever it offers has its keys. */
export function Bar({ actions, opened, open }: Props): ReactNode {
  useShortcuts(actions);
  const { session } = actions;
  const text = useText();
  const language = useLanguage();
  const { scenario } = useStore(session.store, (state) => state.info);
  const { pair } = use(CompareContext);
  return (
    <header className="bar">
      <a className="brand" href="#/" aria-label={text('app.brand')}>
        <BrandMark />
      </a>
      <h1 className="titlebox">
        <ScenarioMenu id={scenario.id} title={scenario.text[language].title} />
      </h1>
      <span className="sub">{text(pair ? 'app.seed.two' : 'app.seed', { seed: scenario.seed })}</span>
      <span className="sub models">{modelsOf(scenario)[0]}</span>
      {scenario.bugs.length > 0 ? (
        <span className="sub rulesoff">{text('rules.off', { count: scenario.bugs.length })}</span>
      ) : null}
      <span className="grow">
        <WelcomeBanner session={session} className="only-desk" />
      </span>
      <History session={session} />
      <button type="button" className="find" onClick={() => open('palette')}>
        <Icon name="search" />
        <span>{text('app.find')}</span>
        <kbd>{keyName('K', 'command')}</kbd>
      </button>
      <span className="grp only-desk">
        <LanguageButton />
        <ThemeButton />
      </span>
      <button type="button" className="btn primary only-desk" onClick={() => open('share')}>
        {text('app.share')}
      </button>
      <IconButton className="only-phone" icon="share" name={text('app.share')} onClick={() => open('share')} />
      <More actions={actions} opened={opened} open={open} />
      <NewerPage />
    </header>
  );
}

/** Undo and redo, each named by what it takes back or brings again. */
function History({ session }: { readonly session: Session }): ReactNode {
  const { undo, redo } = useHistory(session);
  return (
    <span className="grp">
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

/** Opens what has no room of its own. */
function More({ actions, opened, open }: Props): ReactNode {
  const text = useText();
  const typed = useTypedAhead(opened === 'palette');
  return (
    <>
      <button
        type="button"
        className="ib"
        aria-label={text('app.more')}
        title={text('app.more')}
        aria-haspopup="menu"
        aria-expanded={opened === 'menu'}
        onClick={() => open('menu')}
      >
        <Icon name="more" size={18} />
      </button>
      {opened ? <MoreMenu key={opened} actions={actions} first={opened} typed={typed} done={() => open(null)} /> : null}
    </>
  );
}
