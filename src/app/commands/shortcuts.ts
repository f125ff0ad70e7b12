/** The page's keyboard shortcuts. The stage handles its own keys. */
import { withoutPreviews } from '../../run/state/previews.ts';
import { commands, type CommandActions } from './commands.ts';
import { isText, keepsKeys, leavesSpace, writtenAs } from '../../base/ui/keys.ts';

type Press = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'metaKey' | 'ctrlKey' | 'altKey' | 'target'>;

export type KeyOptions = {
  /** Whether shortcuts without ⌘ or Ctrl are enabled. */
  readonly singleKeys: boolean;
  /** The focused element got the focus by pointer, not by keyboard. */
  readonly clicked: boolean;
};

/** The action for a key press, or null if the key is no shortcut here. */
export function shortcutOf(
  press: Press,
  { singleKeys, clicked }: KeyOptions,
  actions: CommandActions,
): (() => void) | null {
  if (press.altKey) return null;
  const name = writtenAs(press);
  const command = commands.find(({ keys }) => keys.includes(name));
  const execute = command ? () => command.execute(actions) : null;
  // Text fields have their own undo.
  if (press.metaKey || press.ctrlKey) return command?.id !== 'palette' && isText(press.target) ? null : execute;
  if (!singleKeys) return null;
  if (name === 'Space') return leavesSpace(press.target, clicked) ? execute : null;
  return keepsKeys(press.target) ? null : (execute ?? branchKey(press, actions));
}

/** Digit keys switch between branches, numbered in order of creation. */
function branchKey({ code, shiftKey }: Press, { session }: CommandActions): (() => void) | null {
  const digit = /^Digit([1-9])$/.exec(code)?.[1];
  const branch =
    digit === undefined || shiftKey ? undefined : withoutPreviews(session.store.getState())[Number(digit) - 1];
  return branch ? () => session.switchBranch(branch.branch) : null;
}
