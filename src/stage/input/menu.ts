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

/** A context menu. Each item lists the links that it would cut, for the preview. */
export type StageMenu = {
  readonly title: string;
  readonly items: readonly MenuItem[];
  readonly previews: ReadonlyMap<string, readonly LinkId[]>;
};

type Verb = MenuItem & { readonly cuts?: readonly LinkId[] };

/** A target's context menu, opened at a position on the stage (px). */
export function menuOf(context: StageContext, target: Selection | null, at: Point): StageMenu | null {
  const { fixed } = context.session.store.getState().info;
  const group = target?.kind === 'node' ? groupOf(context.board, target.id) : [];
  const offered: readonly Verb[] =
    group.length > 1
      ? [...listFaults(context.board, group), ...listEdits(context.board, group)]
      : verbsOf(context, target, at);
  const verbs = offered.filter(({ isIntervention }) => !(fixed && isIntervention));
  if (verbs.length === 0) return null;
  return {
    title: group.length > 1 ? translate('selection.count', { count: group.length }) : titleOf(context, target),
    items: verbs,
    previews: new Map(verbs.flatMap(({ id, cuts }) => (cuts ? [[id, cuts]] : []))),
  };
}

function verbsOf(context: StageContext, target: Selection | null, at: Point): readonly Verb[] {
  switch (target?.kind) {
    case 'node':
      return nodeVerbs(context, target.id);
    case 'link':
      return linkVerbs(context, target.id, at);
    case 'packet':
      return packetVerbs(context, target.id);
    default:
      return [
        {
          id: 'add',
          name: translate('stage.menu.add-node'),
          icon: 'plus',
          isIntervention: true,
          onSelect: () => context.addNode(at),
        },
        ...listBackgroundCommands(context.board, at),
        {
          id: 'fit',
          name: translate('stage.menu.fit'),
          icon: 'fit',
          shortcut: '0',
          separated: true,
          onSelect: context.fit,
        },
      ];
  }
}

function titleOf(context: StageContext, target: Selection | null): string {
  switch (target?.kind) {
    case 'node':
      return context.scene().node(target.id)?.spec.label ?? target.id;
    case 'link': {
      const link = context.scene().link(target.id);
      return link ? endsOf(link) : target.id;
    }
    case 'packet': {
      const flight = context.frame()?.flights.find((each) => each.packet === target.id);
      return flight ? messageName(flight.message, flight.process) : target.id;
    }
    default:
      return translate('stage.network');
  }
}

function inspect(context: StageContext, target: Selection): Verb {
  return {
    id: 'inspect',
    name: translate('stage.menu.inspect'),
    icon: 'eye',
    shortcut: '↵',
    separated: true,
    onSelect: () => context.session.select(target),
  };
}

/** The menu item that edits a node's name or a link's cost. */
function writing(context: StageContext, target: Selection): Verb {
  return {
    id: 'write',
    name: translate(target.kind === 'node' ? 'stage.menu.rename' : 'stage.menu.cost'),
    icon: 'pen',
    shortcut: 'F2',
    isIntervention: true,
    onSelect: () => context.write(target),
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
    onSelect: () => context.join(node),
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

function nodeVerbs(context: StageContext, node: string): readonly Verb[] {
  const at = context.appearance.nodeAt(node);
  const target = { kind: 'node', id: node } as const;
  const actions = at ? actionsOnNode(at, context.frame()) : [];
  const hasCopies = actions.some(({ id }) => id === 'copy-node');
  const faults = actions
    .filter(({ intervention }) => intervention.kind !== 'redraw')
    .map((action) => verbOf(context, action));
  const edits = listEdits(context.board, [node]).filter(({ id }) => hasCopies || id === 'remove');
  return [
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
    inspect(context, target),
  ];
}

function linkVerbs(context: StageContext, id: string, at: Point): readonly Verb[] {
  const mark = context.scene().link(id);
  const link = context.appearance.linkAt(id);
  if (!mark || !link) return [];
  const { fraction } = nearestOn(mark.curve, at);
  // The nearer end can no longer send; the other one still can.
  const from = mark.spec.ends[fraction <= 0.5 ? 0 : 1];
  return [
    ...actionsOnLink(link, { position: cutPosition(fraction), from }).map((action) => verbOf(context, action)),
    writing(context, { kind: 'link', id }),
    inspect(context, { kind: 'link', id }),
  ];
}

function packetVerbs(context: StageContext, id: string): readonly Verb[] {
  const target = { kind: 'packet', id } as const;
  const { session } = context;
  const query = { packet: id, event: session.player.playhead.event };
  const follow: Verb = {
    id: 'follow',
    name: translate('follow.packet'),
    icon: 'right',
    onSelect: () => void startFollowing(session, query),
  };
  return [
    ...actionsOn(target, context.frame()).map((action) => verbOf(context, action)),
    inspect(context, target),
    ...(session.store.getState().requestOffers?.canFollow ? [follow] : []),
  ];
}

/** The centre of a target, where its menu opens without a pointer. */
export function middleOf(context: StageContext, target: Selection): Point {
  const node = target.kind === 'node' ? context.scene().node(target.id) : undefined;
  if (node) return node.box;
  const link = target.kind === 'link' ? context.scene().link(target.id) : undefined;
  if (link) return pointAt(link.curve, 0.5);
  return context.packets.placeOf(target.id) ?? { x: context.root.clientWidth / 2, y: context.root.clientHeight / 2 };
}
