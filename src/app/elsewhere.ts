import { newSheet } from '../draw/sheet.ts';
import type { Translate } from '../i18n/text.ts';
import type { MenuItem } from '../kit/Menu.tsx';
import { scenarioHash } from './route.ts';

/** The ways to another network, which both menus of the bar offer. */
export function elsewhere(text: Translate, openFile: () => void): readonly MenuItem[] {
  return [
    {
      id: 'sheet',
      name: text('app.draw'),
      icon: 'pen',
      separated: true,
      act: () => location.assign(scenarioHash(newSheet())),
    },
    { id: 'file', name: text('app.open-file'), icon: 'open', act: openFile },
    { id: 'gallery', name: text('app.all-scenarios'), icon: 'network', act: () => location.assign('#/') },
  ];
}
