import { useEffect, useEffectEvent } from 'react';
import { embedding } from '../../base/preferences/embedding.ts';
import { preferences } from '../../base/preferences/preferences.ts';
import { isText, isWithin, leavesSpace, writtenAs } from '../../base/ui/keys.ts';
import type { Session } from '../../run/state/types.ts';

export type Moves = {
  /** Null at either end. */
  readonly next: (() => void) | null;
  readonly back: (() => void) | null;
  /** Null in an embed. */
  readonly leave: (() => void) | null;
};

/** Clickers send the page keys or either pair of arrows. */
const MOVES: { readonly [key: string]: keyof Moves } = {
  PageDown: 'next',
  PageUp: 'back',
  '→': 'next',
  '←': 'back',
  ArrowDown: 'next',
  ArrowUp: 'back',
  Escape: 'leave',
};

const OPENED = '[role=menu], dialog, [popover]';
/** What takes arrows or Esc itself, once Tab has led to it. */
const OPERATED = 'input, select, [role=slider], .stage';

/** @param hasTabbed whether Tab, and not the pointer, has led to the focused element */
function commandOf(press: KeyboardEvent, session: Session, moves: Moves, hasTabbed: boolean): (() => void) | null {
  const { player, store } = session;
  const key = writtenAs(press);
  const move = MOVES[key];
  if (press.altKey || isWithin(press.target, OPENED)) return null;
  if (isText(press.target) && !isWithin(press.target, '[type=radio]')) return null;
  if (key === '⌘Z') return () => session.undo();
  if (key === '⇧⌘Z') return () => session.redo();
  if (key === 'Space' && preferences.getState().singleKeys && leavesSpace(press.target, !hasTabbed)) {
    return () => (store.getState().playing ? player.pause() : player.play());
  }
  if (!move || (hasTabbed && !key.startsWith('Page') && isWithin(press.target, OPERATED))) return null;
  // Esc puts a tool down first.
  if (move === 'leave' && (store.getState().tool !== 'select' || !moves.leave)) return null;
  // At either end the key must not move a focused slider instead. The page around an embed may scroll, though.
  return moves[move] ?? (embedding && !isWithin(press.target, OPERATED) ? null : () => {});
}

/** The keys of Present. They come before those of a slider or a node that the pointer has focused. */
export function usePresentKeys(session: Session, moves: Moves): void {
  const findCommand = useEffectEvent((press: KeyboardEvent, hasTabbed: boolean) =>
    commandOf(press, session, moves, hasTabbed),
  );
  useEffect(() => {
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    let hasTabbed = false;
    const listen = (press: KeyboardEvent): void => {
      if (press.key === 'Tab') hasTabbed = true;
      const execute = findCommand(press, hasTabbed);
      if (!execute) return;
      press.preventDefault();
      press.stopPropagation();
      // Any key would bring out the focus ring of a slider that the pointer has left.
      if (!hasTabbed && press.target instanceof HTMLInputElement && press.target.type === 'range') press.target.blur();
      execute();
    };
    addEventListener('keydown', listen, options);
    addEventListener('pointerdown', () => (hasTabbed = false), options);
    return () => listening.abort();
  }, []);
}
