import type { Selection } from '../../run/state/types.ts';
import type { LinkId } from '../../../workers/core/model/topology.ts';
import { actionsOn, actionsOnLink, actionsOnNode, type OfferedAction } from '../../run/actions/actions.ts';
import { startFollowing } from '../../run/actions/requests.ts';
import { listRequestItems } from '../gestures/request-items.ts';
import type { MenuItem } from '../../base/ui/Menu.tsx';
import { messageName } from '../../base/protocols/appearance.ts';
import { translate } from '../../base/i18n/text.ts';
import type { StageContext } from './context.ts';
import { cutPosition } from '../scene/cuts.ts';
import { nearestOn, pointAt, type Point } from '../layout/geometry.ts';
import { endsOf } from '../scene/link-appearance.ts';
import { groupOf } from '../gestures/board.ts';
import { listBackgroundCommands, listEdits, listFaults } from '../gestures/commands.ts';
import { printed } from '../../base/ui/keys.ts';
import { addNode, joinFrom, openNameField } from './edits.ts';
import { pointInWindow } from '../../base/ui/scale.ts';

/** A menu item, with the links that it would cut, for the preview. */
type Verb = MenuItem & { readonly cuts?: readonly LinkId[] };
type Content = { readonly title: string; readonly items: readonly Verb[] };

/** A context menu at a place of the window (px). */
export type StageMenu = Content & { readonly at: Point };

/** Opens a target's context menu at a position on the stage (px). */
export function openMenu(context: StageContext, target: Selection | null, at: Point): void {
  if (context.closed.aborted) return;
  // A menu opened by a key has no useful pointer position, so it opens at its target.
  const { width, height } = context.arrangement.size;
  const inside = at.x > 0 && at.y > 0 && at.x < width && at.y < height;
  const place = target && !inside ? middleOf(context, target) : at;
  const { fixed } = context.session.store.getState().info;
  const menu = menuOf(context, target, place);
  const items = menu.items.filter(({ isIntervention }) => !(fixed && isIntervention));
  if (items.length > 0) context.showMenu({ ...menu, items, at: pointInWindow(context.root, place) });
}

function menuOf(context: StageContext, target: Selection | null, at: Point): Content {
  if (!target) return backgroundMenu(context, at);
  if (target.kind === 'link') return linkMenu(context, target.id, at);
  if (target.kind === 'packet') return packetMenu(context, target.id);
  const group = groupOf(context.board, target.id);
  if (group.length === 1) return nodeMenu(context, target.id);
  const items = [...listFaults(context.board, group), ...listEdits(context.board, group)];
  return { title: translate('selection.count', { count: group.length }), items };
}

function backgroundMenu(context: StageContext, at: Point): Content {
  const add: Verb = {
    id: 'add',
    name: translate('stage.menu.add-node'),
    icon: 'plus',
    isIntervention: true,
    onSelect: () => addNode(context, at),
  };
  const fit: Verb = {
    id: 'fit',
    name: translate('stage.menu.fit'),
    icon: 'fit',
    shortcut: '0',
    separated: true,
    onSelect: () => context.arrangement.fit(),
  };
  return { title: translate('stage.network'), items: [add, ...listBackgroundCommands(context.board, at), fit] };
}

function inspect(context: StageContext, target: Selection): Verb[] {
  if (context.root.closest('[data-inspector="false"]')) return [];
  return [
    {
      id: 'inspect',
      name: translate('stage.menu.inspect'),
      icon: 'eye',
      shortcut: '↵',
      separated: true,
      onSelect: () => context.session.select(target),
    },
  ];
}

/** The menu item that edits a node's name or a link's cost. */
function writing(context: StageContext, target: Selection): Verb {
  return {
    id: 'write',
    name: translate(target.kind === 'node' ? 'stage.menu.rename' : 'stage.menu.cost'),
    icon: 'pen',
    shortcut: 'F2',
    isIntervention: true,
    onSelect: () => openNameField(context, target),
  };
}

/** The menu item that begins a link, as a drag from the node's rim does. */
function addLinkItem(context: StageContext, node: string): Verb {
  return {
    id: 'join',
    name: translate('stage.menu.join'),
    icon: 'link',
    shortcut: 'L',
    isIntervention: true,
    onSelect: () => joinFrom(context, node),
  };
}

/** Converts an action into a menu item. */
function verbOf(context: StageContext, { id, icon, shortcut, intervention, cuts }: OfferedAction): Verb {
  return {
    id,
    name: translate(`act.${id}`),
    icon,
    ...(shortcut !== undefined && { shortcut: printed(shortcut) }),
    isIntervention: true,
    ...(cuts && { cuts }),
    onSelect: () => context.act(intervention, cuts),
  };
}

const isRareFault = ({ id }: Verb): boolean => ['stop', 'power-failure', 'crash-lost', 'stop-clock'].includes(id);

function submenu(id: 'faults' | 'edit', icon: 'crash' | 'pen', items: readonly Verb[]): Verb[] {
  return items.length === 0 ? [] : [{ id, name: translate(`stage.menu.${id}`), icon, isIntervention: true, items }];
}

function nodeMenu(context: StageContext, node: string): Content {
  const at = context.picture.appearance.nodeAt(node);
  const target = { kind: 'node', id: node } as const;
  const actions = at ? actionsOnNode(at, context.frame()) : [];
  const hasCopies = actions.some(({ id }) => id === 'copy-node');
  const faults = actions
    .filter(({ intervention }) => intervention.kind !== 'redraw')
    .map((action) => verbOf(context, action));
  const edits = listEdits(context.board, [node]).filter(({ id }) => hasCopies || id === 'remove');
  const items = [
    ...(at ? listRequestItems(context.session, at) : []),
    ...faults.filter((verb) => !isRareFault(verb)),
    ...listFaults(context.board, [node]).filter(({ id }) => id === 'cut-off' || id === 'reconnect'),
    ...submenu('faults', 'crash', faults.filter(isRareFault)),
    ...edits.filter(({ id }) => id === 'duplicate'),
    ...submenu('edit', 'pen', [
      ...edits.filter(({ id }) => id !== 'duplicate'),
      writing(context, target),
      addLinkItem(context, node),
    ]),
    ...inspect(context, target),
  ];
  return { title: context.scene().node(node)?.spec.label ?? node, items };
}

function linkMenu(context: StageContext, id: string, at: Point): Content {
  const mark = context.scene().link(id);
  const link = context.picture.appearance.linkAt(id);
  if (!mark || !link) return { title: id, items: [] };
  const { fraction } = nearestOn(mark.curve, at);
  // The nearer end can no longer send; the other one still can.
  const from = mark.spec.ends[fraction <= 0.5 ? 0 : 1];
  const target = { kind: 'link', id } as const;
  const faults = actionsOnLink(link, { position: cutPosition(fraction), from }).map((action) =>
    verbOf(context, action),
  );
  return { title: endsOf(mark), items: [...faults, writing(context, target), ...inspect(context, target)] };
}

function packetMenu(context: StageContext, id: string): Content {
  const target = { kind: 'packet', id } as const;
  const { session } = context;
  const query = { packet: id, event: session.player.playhead.event };
  const follow: Verb = {
    id: 'follow',
    name: translate('follow.packet'),
    icon: 'right',
    onSelect: () => void startFollowing(session, query),
  };
  const items = [
    ...actionsOn(target, context.frame()).map((action) => verbOf(context, action)),
    ...inspect(context, target),
    ...(session.store.getState().requestOffers?.canFollow ? [follow] : []),
  ];
  const flight = context.frame()?.flights.find((each) => each.packet === id);
  return { title: flight ? messageName(flight.message, flight.process) : id, items };
}

/** The centre of a target, where its menu opens without a pointer. */
function middleOf(context: StageContext, target: Selection): Point {
  const node = target.kind === 'node' ? context.scene().node(target.id) : undefined;
  if (node) return node.box;
  const link = target.kind === 'link' ? context.scene().link(target.id) : undefined;
  if (link) return pointAt(link.curve, 0.5);
  return (
    context.picture.packets.placeOf(target.id) ?? { x: context.root.clientWidth / 2, y: context.root.clientHeight / 2 }
  );
}
