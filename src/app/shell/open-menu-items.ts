import { newSheet } from '../../stage/editor/sheet.ts';
import type { Translate } from '../../base/i18n/text.ts';
import type { MenuItem } from '../../base/ui/Menu.tsx';
import { newAlgorithm } from '../../run/code/addresses.ts';
import { scenarioHash } from '../../run/persistence/route.ts';

/** The ways to another network, which both menus of the bar offer. */
export function openMenuItems(text: Translate, openFile: () => void): readonly MenuItem[] {
  return [
    {
      id: 'sheet',
      name: text('app.draw'),
      icon: 'pen',
      separated: true,
      onSelect: () => location.assign(scenarioHash(newSheet())),
    },
    {
      id: 'algorithm',
      name: text('app.write'),
      icon: 'code',
      onSelect: () => location.assign(scenarioHash(newAlgorithm())),
    },
    { id: 'file', name: text('app.open-file'), icon: 'open', onSelect: openFile },
    { id: 'gallery', name: text('app.all-scenarios'), icon: 'network', onSelect: () => location.assign('#/') },
  ];
}
