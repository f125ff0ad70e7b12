import { use, useState, type ReactNode } from 'react';
import type { Family } from '../../../workers/core/model/presentation/family.ts';
import { loadFamilies } from '../../base/protocols/scenarios.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { Menu, type MenuItem } from '../../base/ui/Menu.tsx';
import { OpenFileContext } from '../../dialogs/open/OpenFile.tsx';
import { openMenuItems } from './open-menu-items.ts';
import { keyName } from '../../base/ui/keys.ts';
import { OpenMenuContext } from '../../base/ui/open-menu.ts';
import { scenarioHash } from '../../run/persistence/route.ts';

type Opened = { readonly at: { readonly x: number; readonly y: number }; readonly families: readonly Family[] };

/** The title of what is running; it opens the list of what else there is. */
export function ScenarioMenu({ id, title }: { readonly id: string; readonly title: string }): ReactNode {
  const text = useText();
  const language = useLanguage();
  const openFile = use(OpenFileContext);
  const openMenu = use(OpenMenuContext);
  const [opened, setOpened] = useState<Opened | null>(null);
  const open = async (button: HTMLElement): Promise<void> => {
    const { left, bottom } = button.getBoundingClientRect();
    setOpened({ at: { x: left, y: bottom + 4 }, families: await loadFamilies() });
  };
  // The list is several screens long: the short ways stand before it.
  const items = (families: readonly Family[]): readonly MenuItem[] => [
    {
      id: 'palette',
      name: text('app.find-scenario'),
      icon: 'search',
      shortcut: keyName('K', 'command'),
      onSelect: () => openMenu('palette'),
    },
    ...openMenuItems(text, openFile),
    ...ownFirst(families, id).flatMap(({ name, scenarios }) =>
      scenarios.map(({ id: scenario, text: words }, at) => ({
        id: scenario,
        name: words[language].title,
        checked: scenario === id,
        ...(at === 0 && { heading: name[language], separated: true }),
        onSelect: () => location.assign(scenarioHash(scenario)),
      })),
    ),
  ];
  return (
    <>
      <button
        type="button"
        className="title"
        aria-haspopup="menu"
        aria-expanded={opened !== null}
        onClick={(event) => void open(event.currentTarget)}
      >
        <span className="t">{title}</span>
        <Icon name="down" size={14} />
      </button>
      {opened ? (
        <Menu
          title={text('app.scenarios')}
          items={items(opened.families)}
          at={opened.at}
          close={() => setOpened(null)}
        />
      ) : null}
    </>
  );
}

function ownFirst(families: readonly Family[], running: string): readonly Family[] {
  const isOwn = ({ scenarios }: Family): boolean => scenarios.some(({ id }) => id === running);
  return [...families.filter(isOwn), ...families.filter((family) => !isOwn(family))];
}
