/** What can be done to a selection. Keys, menus and inspectors read these lists. */
import type { Point } from '../../../workers/analysis/diagram/boxes.ts';
import { translate } from '../../base/i18n/text.ts';
import type { IdsUnder } from '../../base/i18n/keys.ts';
import { preferences } from '../../base/preferences/preferences.ts';
import type { IconName } from '../../base/ui/icons.tsx';
import { keepsKeys, printed, writtenAs } from '../../base/ui/keys.ts';
import type { MenuItem } from '../../base/ui/Menu.tsx';
import type { Session } from '../../run/state/types.ts';
import { linksBetween } from '../scene/cuts.ts';
import { isOnStandby, type Board } from './board.ts';

type Command = MenuItem & { readonly icon: IconName };

/** The system's clipboard gets only `text`, which tells whether something else has been copied since. */
const clipboards = new WeakMap<Session, { readonly text: string; readonly paste: (at?: Point) => void }>();

function command(id: IdsUnder<'selection.do.'>, icon: IconName, keys: string, onSelect: () => unknown): Command {
  const isIntervention = id !== 'all' && id !== 'copy';
  return { id, name: translate(`selection.do.${id}`), icon, shortcut: printed(keys), isIntervention, onSelect };
}

function crashOrRestart({ session, nodesOf, targetOf }: Board, ids: readonly string[], kind: 'crash' | 'restart') {
  const actions = ids.flatMap((id) => {
    const nodes = nodesOf([id]);
    const group = targetOf?.(id);
    const affected = nodes.filter(({ up }) => up === (kind === 'crash')).map(({ spec }) => spec.id);
    // Target a part's only instance as a node, so that instances added as a remedy do not fail with it.
    const isOnlyInstance = group?.part !== undefined && nodes.length === 1;
    return affected.map((node) => ({
      do: { kind, node },
      ...(group && { target: isOnlyInstance ? { node } : group }),
    }));
  });
  return session.actTogether(actions);
}

export function listFaults(board: Board, ids: readonly string[]): Command[] {
  const { session, nodesOf, targetOf, placeCuts } = board;
  const [nodes, frame] = [nodesOf(ids), session.player.frame()];
  if (!frame || session.store.getState().info.fixed) return [];
  const side = new Set(nodes.map(({ spec }) => spec.id));
  const crashes = nodes.filter(({ up }) => up);
  const restarts = nodes.filter(({ up }) => !up);
  const border = targetOf && { side: ids.map(targetOf) };
  const links = frame.links.flatMap(({ spec: { id, ends } }) => (side.has(ends[0]) === side.has(ends[1]) ? [] : id));
  const intact = linksBetween(frame, side);
  const isolation =
    intact.length > 0
      ? command('cut-off', 'scissors', '⇧X', () =>
          session.act({ kind: 'partition', cuts: placeCuts(intact, side) }, border),
        )
      : command('reconnect', 'heal', '⇧X', () => session.act({ kind: 'heal', links }, border));
  // A part stands for all its instances.
  const hasInstances = nodes.length > ids.length;
  const crash = command(hasInstances ? 'crash-all' : 'crash', 'crash', restarts.length > 0 ? '' : 'K', () =>
    crashOrRestart(board, ids, 'crash'),
  );
  const running = nodes.filter((node) => node.up && !isOnStandby(node));
  const crashOne = running.slice(0, 1).map(({ spec: { id: node } }) => ({
    ...command('crash', 'crash', '', () => session.act({ kind: 'crash', node })),
    name: translate('action.crash', { node }),
  }));
  return [
    ...(hasInstances && ids.length === 1 ? crashOne : []),
    ...(crashes.length > 0 ? [crash] : []),
    ...(restarts.length > 0 ? [command('restart', 'restart', 'K', () => crashOrRestart(board, ids, 'restart'))] : []),
    ...(links.length > 0 ? [isolation] : []),
  ];
}

export function listEdits(board: Board, ids: readonly string[]): Command[] {
  if (ids.length === 0 || board.session.store.getState().info.fixed) return [];
  const copyByMenu = (): void => {
    const text = copy(board, ids);
    // Where the browser refuses, Paste in the menu still works.
    navigator.clipboard?.writeText(text).catch(() => {});
  };
  return [
    { ...command('duplicate', 'plus', '⌘D', () => board.copy(ids)()), separated: true },
    command('copy', 'duplicate', '⌘C', copyByMenu),
    command('remove', 'bin', '⌫', () => board.remove(ids)),
  ];
}

export function listBackgroundCommands({ session, select, all }: Board, at?: Point): Command[] {
  const paste = clipboards.get(session)?.paste;
  return [
    ...(paste ? [command('paste', 'duplicate', '⌘V', () => paste(at))] : []),
    command('all', 'select', '⌘A', () => select(all())),
  ];
}

function copy(board: Board, ids: readonly string[]): string {
  const text = ids.join(', ');
  clipboards.set(board.session, { text, paste: board.copy(ids) });
  return text;
}

type KeyOptions = {
  readonly root: HTMLElement;
  /** The items that a key means. */
  readonly targets: () => readonly string[];
  readonly rename: (id: string) => void;
};

export function listenToCommands(board: Board, { root, targets, rename }: KeyOptions, signal: AbortSignal): void {
  // The parts hide the network, and of two runs one has the focus.
  const isInFront = () =>
    getComputedStyle(root).visibility === 'visible' && !root.matches('.two [data-focused=false] *');
  function listen<Type extends 'keydown' | 'copy' | 'cut' | 'paste'>(
    type: Type,
    findAction: (event: DocumentEventMap[Type]) => (() => void) | undefined,
  ): void {
    const listener = (event: DocumentEventMap[Type]): void => {
      const action = event.defaultPrevented || keepsKeys(event.target) ? undefined : findAction(event);
      if (!action || !isInFront()) return;
      event.preventDefault();
      event.stopPropagation();
      action();
    };
    document.addEventListener(type, listener, { signal });
  }
  listen('keydown', (event) => {
    const [keys, ids] = [writtenAs(event), targets()];
    const isOff = /^⇧?[A-Z]$/.test(keys) && !preferences.getState().singleKeys;
    // The browser turns ⌘C, ⌘X and ⌘V into the events below.
    if (isOff || event.altKey || keys === '⌘C' || keys === '⌘V') return undefined;
    if (keys === 'F2' && ids.length === 1) return () => rename(ids[0]!);
    const commands = [...listFaults(board, ids), ...listEdits(board, ids), ...listBackgroundCommands(board)];
    return commands.find(({ shortcut }) => shortcut === printed(keys === '⇧C' ? '⌘D' : keys))?.onSelect;
  });
  for (const type of ['copy', 'cut'] as const) {
    listen(type, ({ clipboardData }) => {
      if (getSelection()?.toString() || listEdits(board, targets()).length === 0) return undefined;
      return () => {
        clipboardData?.setData('text/plain', copy(board, targets()));
        if (type === 'cut') board.remove(targets());
      };
    });
  }
  listen('paste', ({ clipboardData }) => {
    const { text, paste } = clipboards.get(board.session) ?? {};
    return text === clipboardData?.getData('text/plain') ? paste : undefined;
  });
}
