/** The context menus of a system's diagram. */
import type { Call } from '../../../../workers/analysis/diagram/layout.ts';
import { translate } from '../../../base/i18n/text.ts';
import type { MenuItem, MenuProps } from '../../../base/ui/MenuList.tsx';
import { groupOf, type Board } from '../../gestures/board.ts';
import { listBackgroundCommands, listEdits, listFaults } from '../../gestures/commands.ts';
import { disconnected } from './document.ts';
import type { Editing } from './editing.ts';
import { cutOrRestore, isCut, listLinks } from './faults.ts';
import { kindName } from './names.ts';
import { add } from './Palette.tsx';
import { partsBoard } from './parts-board.ts';

type Content = Pick<MenuProps, 'title' | 'items'>;

export function partMenu(board: Board, part: string, rename: () => void): Content {
  const group = groupOf(board, part);
  const items = [...listFaults(board, group), ...listEdits(board, group)];
  if (group.length > 1) return { title: translate('selection.count', { count: group.length }), items };
  const name = translate('stage.menu.rename');
  return { title: part, items: [...items, { id: 'rename', name, icon: 'pen', shortcut: 'F2', onSelect: rename }] };
}

export function arrowMenu(editing: Editing, call: Call): Content {
  const links = listLinks(editing.store.getState().form!, editing.session.player.frame(), call);
  const [id, icon] = links.some(isCut) ? (['restore', 'heal'] as const) : (['cut', 'scissors'] as const);
  const toggle = (): void => void cutOrRestore(editing.session, links);
  const remove = (): void => editing.change((before) => disconnected(before, call));
  const items: MenuItem[] = [
    { id, name: translate(`act.${id}`), icon, isIntervention: true, disabled: links.length === 0, onSelect: toggle },
    { id: 'remove', name: translate('act.remove-link'), icon: 'bin', isIntervention: true, onSelect: remove },
  ];
  return { title: `${call.from} → ${call.to}`, items };
}

export function backgroundMenu(editing: Editing, place: Parameters<typeof add>[2]): Content {
  const additions = editing.store.getState().form!.kinds.map(({ name: kind }, at) => ({
    id: kind,
    name: translate('system.add', { kind: kindName(kind) }),
    separated: at === 0,
    onSelect: () => add(editing, kind, place),
  }));
  return {
    title: translate('system.sheet'),
    items: [...listBackgroundCommands(partsBoard(editing), place?.point), ...additions],
  };
}
