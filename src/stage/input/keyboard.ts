import type { Selection, Tool } from '../../run/state/types.ts';
import { actionByKey, actionsOn, actionsOnNode } from '../../run/actions/actions.ts';
import { keepsKeys } from '../../base/ui/keys.ts';
import { preferences } from '../../base/preferences/preferences.ts';
import { createKeyboardMover, type KeyboardMover } from './move-by-keys.ts';
import type { StageContext } from './context.ts';
import type { Point } from '../layout/geometry.ts';
import { walkerOf } from './focus-keys.ts';
import { clickItem } from '../gestures/board.ts';
import { listenToCommands } from '../gestures/commands.ts';
import { listKeyTargets } from './network-board.ts';
import { addNode, joinFrom, openNameField } from './edits.ts';

const ZOOM_STEP = 1.4;

const toolKeys: ReadonlyMap<string, Tool> = new Map([
  ['v', 'select'],
  ['c', 'scissors'],
  ['n', 'add'],
]);

/** The stage's keyboard input. */
export function mountKeyboard(context: StageContext): void {
  const { root, closed: signal } = context;
  const carrier = createKeyboardMover(context);
  const walk = walkerOf(context);
  const rename = (id: string): void => openNameField(context, { kind: 'node', id });
  listenToCommands(context.board, { root, rename, targets: () => listKeyTargets(context) }, signal);

  const takeOnStage = (event: KeyboardEvent): boolean => {
    if (carrier.press(event)) return true;
    const focus = context.focus.target;
    if (!focus) return false;
    return walk(event, focus) || draw(context, carrier, event, focus) || enterOrLeave(context, event, focus);
  };
  const takeAnywhere = (event: KeyboardEvent): boolean => {
    if (event.key === 'Escape') return stepOut(context);
    return preferences.getState().singleKeys && (view(context, event) || intervene(context, event));
  };
  root.addEventListener('keydown', offered(takeOnStage), { signal });
  document.addEventListener('keydown', offered(takeAnywhere), { signal });
  root.addEventListener('focusout', () => carrier.putDown(false), { signal });
}

/** A listener that passes unclaimed keys without modifiers to `take`, and stops those that `take` handles. */
function offered(take: (event: KeyboardEvent) => boolean): (event: KeyboardEvent) => void {
  return (event) => {
    const hasModifier = event.metaKey || event.ctrlKey || event.altKey;
    if (event.defaultPrevented || hasModifier || keepsKeys(event.target) || !take(event)) return;
    event.preventDefault();
    event.stopPropagation();
  };
}

/** Enter goes one level in, and Esc one level out. */
function enterOrLeave(context: StageContext, event: KeyboardEvent, focus: Selection): boolean {
  const { key, shiftKey } = event;
  if (key === 'Enter' && shiftKey && focus.kind === 'node') clickItem(context.board, focus.id, event);
  // Space plays anywhere on the stage. With single-key shortcuts off, it acts as Enter.
  else if (key === 'Enter' || (key === ' ' && !preferences.getState().singleKeys)) inspect(context, focus);
  else if (key !== 'Escape') return false;
  else if (!stepOut(context)) context.picture.over.exit.focus();
  return true;
}

/** Selects a mark. If the mark is already selected, the focus jumps to the inspector, and Esc brings it back. */
function inspect(context: StageContext, from: Selection): void {
  const { selection, asksOnly } = context.session.store.getState();
  if (asksOnly || selection?.kind !== from.kind || selection.id !== from.id) return context.session.select(from);
  const inspector = document.querySelector<HTMLElement>('.inspectorbody');
  inspector?.focus();
  const goBack = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || keepsKeys(event.target)) return;
    event.preventDefault();
    inspector?.removeEventListener('keydown', goBack);
    context.focus.give(from);
  };
  inspector?.addEventListener('keydown', goBack, { signal: context.closed });
}

/** Editing keys: F2 edits a name or a cost, L begins a link, M picks a node up. */
function draw(
  context: StageContext,
  carrier: KeyboardMover,
  { key, shiftKey }: KeyboardEvent,
  focus: Selection,
): boolean {
  const letter = preferences.getState().singleKeys ? key.toLowerCase() : null;
  // After a cost is typed, its link has the focus. The next link begins at that link's second end.
  const from =
    focus.kind === 'node' ? focus.id : focus.kind === 'link' ? context.scene().link(focus.id)?.spec.ends[1] : undefined;
  if (key === 'F2' && focus.kind !== 'packet') openNameField(context, focus);
  else if (letter === 'l' && !shiftKey && from !== undefined) joinFrom(context, from);
  else return letter === 'm' && focus.kind === 'node' && carrier.pickUp(focus.id);
  return true;
}

/** Esc leaves the current tool, or clears the selection or "Why?". @returns whether there was anything to leave */
function stepOut({ session }: StageContext): boolean {
  const { tool, selection, asked } = session.store.getState();
  if (tool !== 'select') session.store.setState({ tool: 'select' });
  else if (selection || asked) session.select(null);
  else return false;
  return true;
}

/** Keys that do not change the run. */
function view(context: StageContext, event: KeyboardEvent): boolean {
  const key = event.key.toLowerCase();
  const tool = event.shiftKey ? undefined : toolKeys.get(key);
  // Pressing the tool's key again adds a node, for users without a pointer.
  if (tool === 'add' && context.tool() === 'add') addNode(context, freePlace(context));
  else if (tool) context.session.store.setState({ tool });
  else if (key === '0') context.arrangement.fit();
  else if (key === 'z' && event.shiftKey) context.camera.zoomBy(1 / ZOOM_STEP);
  else if (key === 'z') zoomTo(context);
  else return false;
  return true;
}

/** The freest position for a new node, among points on an oval, so that no link runs through a third node. */
function freePlace({ root, scene }: StageContext): Point {
  const { clientWidth: width, clientHeight: height } = root;
  const places = Array.from({ length: 24 }, (_, at) => (at * Math.PI) / 12).map((angle) => ({
    x: width * (0.5 - 0.3 * Math.cos(angle)),
    y: height * (0.48 - 0.27 * Math.sin(angle)),
  }));
  const room = ({ x, y }: Point): number =>
    Math.min(width, ...scene().nodes.map(({ box }) => Math.hypot(box.x - x, box.y - y)));
  return places.reduce((best, place) => (room(place) > room(best) + 1 ? place : best));
}

/** Zooms in on the focused or selected mark, or else on the centre. */
function zoomTo(context: StageContext): void {
  const target = context.focus.target ?? context.session.store.getState().selection;
  const node = target?.kind === 'node' ? context.scene().node(target.id) : undefined;
  if (node) context.arrangement.fitTo([node, ...node.links.flatMap((link) => link.ends)]);
  else context.camera.zoomBy(ZOOM_STEP);
}

/** Keys that change the run. They apply to the focused mark, or else to the selection. */
function intervene(context: StageContext, event: KeyboardEvent): boolean {
  const { session, board } = context;
  const nodes = board.nodesOf(listKeyTargets(context));
  // Removing and copying nodes are commands of the board.
  const offers =
    nodes.length > 0
      ? nodes.map((node) => actionsOnNode(node).filter(({ intervention }) => intervention.kind !== 'redraw'))
      : [actionsOn(context.focus.target ?? session.store.getState().selection, context.frame())];
  const actions = offers.flatMap((offer) => actionByKey(offer, event) ?? []);
  const [action] = actions;
  const alike = actions.filter(({ id }) => id === action?.id).map(({ intervention }) => ({ do: intervention }));
  if (alike.length > 1) void session.actTogether(alike);
  else if (action) context.act(action.intervention, action.cuts);
  return action !== undefined;
}
