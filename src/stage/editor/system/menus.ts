/** The context menus of a system's diagram. */
import type { Call } from '../../../../workers/analysis/diagram/layout.ts';
import type { NodeGroup } from '../../../../workers/core/model/intervention.ts';
import { translate } from '../../../base/i18n/text.ts';
import type { MenuItem, MenuProps } from '../../../base/ui/MenuList.tsx';
import { copyOf, removalOf } from '../../../run/actions/actions.ts';
import { withInstance } from '../../../../workers/service/contract.ts';
import type { NodeAt } from '../../../run/state/types.ts';
import { groupOf, isOnStandby } from '../../gestures/board.ts';
import { listBackgroundCommands, listEdits, listFaults } from '../../gestures/commands.ts';
import { arrowsOf, disconnected, partOfEnd, partsOf } from './document.ts';
import type { Editing } from './editing.ts';
import { cutOrRestore, isCut, isMonitor, listLinks } from './faults.ts';
import { kindName } from './names.ts';
import { add } from './Palette.tsx';
import { partsBoard } from './parts-board.ts';
import { listRequestItems } from '../../gestures/request-items.ts';

type Content = Pick<MenuProps, 'title' | 'items'>;

/** One more instance of a part, or of a part that consumes its messages. */
export function listAdditions({ session, store }: Editing, name: string): MenuItem[] {
  const form = store.getState().form!;
  const consumers = arrowsOf(form.document, form.kinds)
    .filter(({ kind, end }) => kind === 'consumes' && partOfEnd(end) === name)
    .map(({ part }) => part);
  return [...new Set([name, ...consumers])]
    .filter((part) => withInstance(form, part, 1))
    .map((part) => ({
      id: `add ${part}`,
      name: translate(part === name ? 'system.add-instance' : 'system.add-consumer', { part }),
      icon: 'plus',
      isIntervention: true,
      onSelect: () => void session.act(copyOf([{ id: part, label: part }])),
    }));
}

/** Each instance can be removed, while its part has another. */
export function listRemovals(editing: Editing, part: string): MenuItem[] {
  const nodes = partsBoard(editing)
    .nodesOf([part])
    .filter((node) => !isOnStandby(node) && !isMonitor(editing.store.getState().form!, node.spec.id));
  return (nodes.length > 1 ? nodes : []).map(({ spec }) => ({
    id: `remove ${spec.id}`,
    name: translate('system.remove-instance', { name: spec.id }),
    icon: 'minus',
    isIntervention: true,
    onSelect: () => void editing.session.act(removalOf([spec])),
  }));
}

export function partMenu(editing: Editing, part: string, rename: () => void): Content {
  const board = partsBoard(editing);
  const group = groupOf(board, part);
  const isOnePart = group.length === 1 && partsOf(editing.store.getState().form!.document).has(part);
  const items = [
    ...board
      .nodesOf(isOnePart ? group : [])
      .slice(0, 1)
      .flatMap((node) => listRequestItems(editing.session, node)),
    ...listFaults(board, group),
    ...(isOnePart ? [...listAdditions(editing, part), ...listRemovals(editing, part).slice(-1)] : []),
    ...listEdits(board, group).map((edit) =>
      isOnePart && edit.id === 'remove' ? { ...edit, name: translate('system.remove-part') } : edit,
    ),
  ];
  if (group.length > 1) return { title: translate('selection.count', { count: group.length }), items };
  const name = translate('stage.menu.rename');
  return { title: part, items: [...items, { id: 'rename', name, icon: 'pen', shortcut: 'F2', onSelect: rename }] };
}

/** The faults of one instance, and of all that its part has in its region. */
export function instanceMenu(editing: Editing, part: string, { spec: { id, region } }: NodeAt): Content {
  const board = partsBoard(editing);
  const all = board.nodesOf([part]);
  const faultsOf = (nodes: readonly NodeAt[], target: NodeGroup) =>
    listFaults({ ...board, nodesOf: () => nodes, targetOf: () => target }, [id]).map((item) => ({
      ...item,
      shortcut: '',
    }));
  const own = faultsOf(
    all.filter(({ spec }) => spec.id === id),
    { node: id },
  );
  const near = all.filter(({ spec }) => spec.region === region);
  if (!region || near.length < 2 || near.length === all.length) return { title: id, items: own };
  const heading = translate('system.in-region', { part, region });
  const ofRegion = faultsOf(near, { part, region })
    .filter((item) => item.id !== 'crash')
    .map((item, at) => ({ ...item, id: `${item.id} in region`, ...(at === 0 && { heading, separated: true }) }));
  return { title: id, items: [...own, ...ofRegion] };
}

export function arrowMenu(editing: Editing, call: Call): Content {
  const links = listLinks(editing.session, editing.store.getState().form!, editing.session.player.frame(), call);
  const [id, icon] = links.some(isCut) ? (['restore', 'heal'] as const) : (['cut', 'scissors'] as const);
  const toggle = (): void => void cutOrRestore(editing.session, call, links);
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
