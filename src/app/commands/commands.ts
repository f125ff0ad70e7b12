/** The commands that apply to a whole run: one list for the keyboard, the palette and the sheet of shortcuts. */
import { toggleDrawer } from '../../panels/shared/drawer-pages.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import type { IconName } from '../../base/ui/icons.tsx';
import { nextSpeed } from '../../run/playback/speeds.ts';
import type { Session } from '../../run/state/types.ts';
import { askWhy } from '../../panels/shared/ask-why.ts';
import { togglePseudocode } from '../../panels/pseudocode/toggle.ts';
import { algorithmOf } from '../../panels/pseudocode/visibility.ts';
import type { IdsUnder } from '../../base/i18n/keys.ts';
import { seekEnd } from '../../panels/timeline/position.ts';

export type CommandActions = {
  readonly session: Session;
  readonly toggleTable: () => void;
  /** Opens the field for typing a step or time to go to. */
  readonly goTo: () => void;
  readonly fork: () => void;
  readonly palette: () => void;
  readonly shortcuts: () => void;
};

export type RunCommand = {
  /** The command's name is the text with the key `command.ID`. */
  readonly id: IdsUnder<'command.'>;
  readonly group: 'time' | 'run';
  /** The shortcuts in Mac notation: `⇧→`, `⌘Z` (Ctrl elsewhere). */
  readonly keys: readonly string[];
  readonly icon: IconName;
  /** Whether the palette offers the command for a run. Default: for every run. */
  readonly applies?: (session: Session) => boolean;
  readonly execute: (actions: CommandActions) => void;
};

/** The commands, in display order. */
export const commands: readonly RunCommand[] = [
  {
    id: 'play',
    group: 'time',
    keys: ['Space'],
    icon: 'play',
    execute: ({ session: { player, store } }) => (store.getState().playing ? player.pause() : player.play()),
  },
  { id: 'forward', group: 'time', keys: ['→'], icon: 'stepForward', execute: ({ session }) => session.player.step(1) },
  { id: 'back', group: 'time', keys: ['←'], icon: 'stepBack', execute: ({ session }) => session.player.step(-1) },
  { id: 'own-forward', group: 'time', keys: ['⇧→'], icon: 'stepForward', execute: stepAtNode(1) },
  { id: 'own-back', group: 'time', keys: ['⇧←'], icon: 'stepBack', execute: stepAtNode(-1) },
  { id: 'next-key-step', group: 'time', keys: [']'], icon: 'nextMark', execute: keyStep(1) },
  { id: 'previous-key-step', group: 'time', keys: ['['], icon: 'previousMark', execute: keyStep(-1) },
  { id: 'cause', group: 'time', keys: [','], icon: 'left', execute: ({ session }) => void walkTo('cause', session) },
  { id: 'effect', group: 'time', keys: ['.'], icon: 'right', execute: ({ session }) => void walkTo('effect', session) },
  { id: 'why', group: 'time', keys: ['W'], icon: 'about', execute: ({ session }) => askWhy(session) },
  { id: 'slower', group: 'time', keys: ['-'], icon: 'minus', execute: ({ session }) => changeSpeed(session, -1) },
  { id: 'faster', group: 'time', keys: ['=', '+'], icon: 'plus', execute: ({ session }) => changeSpeed(session, 1) },
  {
    id: 'start',
    group: 'time',
    keys: ['Home'],
    icon: 'restart',
    execute: ({ session }) => session.player.seekEvent(-1),
  },
  { id: 'end', group: 'time', keys: ['End'], icon: 'nextMark', execute: ({ session }) => seekEnd(session) },
  { id: 'go-to', group: 'time', keys: ['G'], icon: 'clock', execute: ({ goTo }) => goTo() },
  { id: 'fork', group: 'run', keys: ['F'], icon: 'fork', execute: ({ fork }) => fork() },
  { id: 'undo', group: 'run', keys: ['⌘Z'], icon: 'undo', execute: ({ session }) => session.undo() },
  { id: 'redo', group: 'run', keys: ['⇧⌘Z'], icon: 'redo', execute: ({ session }) => session.redo() },
  { id: 'drawer', group: 'run', keys: ['S'], icon: 'up', execute: ({ session }) => toggleDrawer(session) },
  { id: 'table', group: 'run', keys: ['T'], icon: 'table', execute: ({ toggleTable }) => toggleTable() },
  {
    id: 'pseudocode',
    group: 'run',
    keys: ['A'],
    icon: 'code',
    applies: (session) => algorithmOf(session) !== null,
    execute: ({ session }) => togglePseudocode(session),
  },
  { id: 'palette', group: 'run', keys: ['⌘K'], icon: 'search', execute: ({ palette }) => palette() },
  { id: 'shortcuts', group: 'run', keys: ['?'], icon: 'about', execute: ({ shortcuts }) => shortcuts() },
];

function stepAtNode(direction: 1 | -1): RunCommand['execute'] {
  return ({ session: { store, player } }) => {
    const { selection } = store.getState();
    player.step(direction, selection?.kind === 'node' ? selection.id : undefined);
  };
}

function keyStep(direction: 1 | -1): RunCommand['execute'] {
  return ({ session }) => session.store.getState().keySteps?.controls.step(direction);
}

/** Goes to the event's cause or effect. The code loads lazily with the space–time diagram. */
async function walkTo(end: 'cause' | 'effect', session: Session): Promise<void> {
  const { goToCause, goToEffect } = await importWithRetry(() => import('../../panels/spacetime/model/causes.ts'));
  if (end === 'cause') goToCause(session);
  else await goToEffect(session);
}

function changeSpeed({ store }: Session, direction: 1 | -1): void {
  store.setState(({ speed }) => ({ speed: nextSpeed(speed, direction), isAuto: false }));
}
