import type { Translate } from '../../base/i18n/text.ts';
import type { MenuItem } from '../../base/ui/MenuList.tsx';
import { newAlgorithmId, newMaelstromNodeId } from '../../run/code/addresses.ts';
import { scenarioHash } from '../../run/persistence/route.ts';
import { newSheet } from '../../stage/editor/sheet.ts';

const open = (id: string): void => location.assign(scenarioHash(id));

/** The menu items for making one's own scenario. */
export function ownItems(text: Translate, openFile: () => void): readonly MenuItem[] {
  return [
    { id: 'system', name: text('gallery.system'), icon: 'beside', onSelect: () => open(newSheet('my-system')) },
    { id: 'sheet', name: text('app.draw'), icon: 'pen', onSelect: () => open(newSheet()) },
    { id: 'algorithm', name: text('app.write'), icon: 'code', onSelect: () => open(newAlgorithmId()) },
    { id: 'node', name: text('gallery.node'), icon: 'network', onSelect: () => open(newMaelstromNodeId()) },
    { id: 'file', name: text('app.open-file'), icon: 'open', onSelect: openFile },
  ];
}
